package io.stackctl.node.engineapi.swarm;

import io.stackctl.inspect.Fields;
import io.stackctl.template.Json;
import io.stackctl.template.Value;
import io.stackctl.wire.Nanos;
import java.time.Instant;
import java.util.SortedMap;

/**
 * A Docker event for a change in the cluster.
 *
 * @param type the object type, such as {@code service}
 * @param action {@code create}, {@code update} or {@code remove}
 * @param attributes the object's name, and each change as {@code x.old} and {@code x.new}
 */
record SwarmEvent(String type, String action, String id, SortedMap<String, String> attributes, Instant at) {
    /** Returns the event as one line of the stream. */
    String json() {
        return Json.compact(new Fields()
                        .text("Type", type)
                        .text("Action", action)
                        .object("Actor", new Fields().text("ID", id).put("Attributes", Value.of(attributes)))
                        .text("scope", "swarm")
                        .put("time", Value.of(at.getEpochSecond()))
                        .put("timeNano", Value.of(Nanos.of(at)))
                        .value())
                + "\n";
    }

    /** Whether the event matches. A filter on an engine-only key excludes all cluster events. */
    boolean fits(Filters filters) {
        for (var key : filters.keys()) {
            boolean fits = switch (key) {
                case "type" -> filters.any(key, type, String::equals);
                case "scope" -> filters.any(key, "swarm", String::equals);
                case "event" -> filters.any(key, action, String::equals);
                case "service", "node", "secret", "config", "network" ->
                    type.equals(key)
                            && filters.any(key, wanted -> wanted.equals(id) || wanted.equals(attributes.get("name")));
                default -> false;
            };
            if (!fits) {
                return false;
            }
        }
        return true;
    }
}
