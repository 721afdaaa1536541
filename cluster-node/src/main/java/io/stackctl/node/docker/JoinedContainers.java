package io.stackctl.node.docker;

import io.stackctl.cluster.AttachedContainer;
import io.stackctl.cluster.Limits;
import io.stackctl.cluster.NetworkId;
import io.stackctl.spec.Ipv4Address;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Function;
import java.util.regex.Pattern;
import tools.jackson.databind.JsonNode;

/** Reads in the engine's words which containers have joined networks of ours by themselves. */
final class JoinedContainers {
    /** What a program can ask for; other names are left out. */
    private static final Pattern NAME = Pattern.compile("[a-z0-9_]([a-z0-9_.-]{0,61}[a-z0-9_])?");

    private JoinedContainers() {}

    /**
     * The places of one container.
     *
     * @param container as the engine describes it alone
     * @param networks ours, by the names that the engine has for them; nothing for another
     */
    static List<JoinedContainer> read(JsonNode container, Function<String, Optional<NetworkId>> networks) {
        var found = new ArrayList<JoinedContainer>();
        for (var network : container.path("NetworkSettings").path("Networks").properties()) {
            var place = network.getValue();
            var id = networks.apply(network.getKey());
            var address = Ipv4Address.parse(place.path("IPAddress").asString(""));
            if (id.isPresent() && address.isPresent()) {
                found.add(new JoinedContainer(
                        new AttachedContainer(id.get(), address.get(), names(container, place)),
                        place.path("MacAddress").asString("")));
            }
        }
        return found;
    }

    /** Its own, and those that it was given on the network: the service's, for one of a compose project. */
    private static List<String> names(JsonNode container, JsonNode place) {
        var names = new ArrayList<String>();
        names.add(container.path("Name").asString("").replaceFirst("^/", ""));
        place.path("Aliases").forEach(alias -> names.add(alias.asString("")));
        names.add(container.path("Config").path("Hostname").asString(""));
        // The container name stays first: reverse lookups return it.
        return names.stream()
                .map(name -> name.toLowerCase(Locale.ROOT))
                .filter(name -> NAME.matcher(name).matches())
                .distinct()
                .limit(Limits.ATTACHED_NAMES)
                .toList();
    }
}
