package io.stackctl.node.engineapi.swarm;

import io.stackctl.inspect.Fields;
import io.stackctl.template.Json;
import io.stackctl.template.Value;
import io.stackctl.wire.Nanos;
import java.time.Instant;
import java.util.List;
import java.util.SortedMap;

/**
 * A Docker event for a change in the cluster.
 *
 * @param type the object type, such as {@code service}
 * @param action {@code create}, {@code update} or {@code remove}
 * @param attributes the object's name, and each change as {@code x.old} and {@code x.new}
 */
record SwarmEvent(String type, String action, String id, SortedMap<String, String> attributes, Instant at) {
    /** The filter keys that select events by their object. */
    private static final List<String> OBJECTS =
            List.of("service", "node", "secret", "config", "network", "container", "volume", "plugin", "daemon");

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

    /** Whether the event matches. Docker ignores unknown filter keys here. */
    boolean matches(Filters filters) {
        return filters.anyMatch("type", type, String::equals)
                && filters.anyMatch("scope", "swarm", String::equals)
                && filters.anyMatch("event", action, String::equals)
                && filters.anyMatch("image", id, String::equals)
                && filters.matchesExactLabels(Filters.LABEL, attributes)
                && OBJECTS.stream()
                        .allMatch(key -> matchesObject(filters, key, id, attributes.getOrDefault("name", "")));
    }

    /** Docker matches an object filter against a prefix of the ID or the name, whatever the event's type. */
    static boolean matchesObject(Filters filters, String key, String id, String name) {
        return filters.anyMatch(key, wanted -> id.startsWith(wanted) || name.startsWith(wanted));
    }
}
