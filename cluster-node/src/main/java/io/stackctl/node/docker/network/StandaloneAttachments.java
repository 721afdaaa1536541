package io.stackctl.node.docker.network;

import io.stackctl.cluster.AttachedContainer;
import io.stackctl.cluster.Limits;
import io.stackctl.cluster.NetworkId;
import io.stackctl.node.docker.StandaloneAttachment;
import io.stackctl.spec.Ipv4Address;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Function;
import java.util.regex.Pattern;
import tools.jackson.databind.JsonNode;

/** Parses which cluster networks a standalone container is attached to. */
final class StandaloneAttachments {
    /** Matches valid DNS names. Other names are omitted. */
    private static final Pattern NAME = Pattern.compile("[a-z0-9_]([a-z0-9_.-]{0,61}[a-z0-9_])?");

    private StandaloneAttachments() {}

    /**
     * Returns the attachments of one container.
     *
     * @param container the engine's inspect response
     * @param networks maps an engine network name to the cluster network; empty for other networks
     */
    static List<StandaloneAttachment> read(JsonNode container, Function<String, Optional<NetworkId>> networks) {
        var found = new ArrayList<StandaloneAttachment>();
        for (var network : container.path("NetworkSettings").path("Networks").properties()) {
            var endpoint = network.getValue();
            var id = networks.apply(network.getKey());
            var address = Ipv4Address.parse(endpoint.path("IPAddress").asString(""));
            if (id.isPresent() && address.isPresent()) {
                found.add(new StandaloneAttachment(
                        new AttachedContainer(id.get(), address.get(), names(container, endpoint)),
                        endpoint.path("MacAddress").asString("")));
            }
        }
        return found;
    }

    /** Returns the container's name, its network aliases (such as its Compose service name) and its hostname. */
    private static List<String> names(JsonNode container, JsonNode endpoint) {
        var names = new ArrayList<String>();
        names.add(container.path("Name").asString("").replaceFirst("^/", ""));
        endpoint.path("Aliases").forEach(alias -> names.add(alias.asString("")));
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
