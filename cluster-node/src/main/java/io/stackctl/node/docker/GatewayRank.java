package io.stackctl.node.docker;

import io.stackctl.view.NetworkAssignment;
import java.util.Comparator;
import tools.jackson.databind.JsonNode;

/**
 * What an engine looks at when it gives a container on several networks its default route: the least of them gets it.
 *
 * @param name the engine's for the network
 */
public record GatewayRank(boolean internal, boolean ipv6, String name) implements Comparable<GatewayRank> {
    private static final Comparator<GatewayRank> ORDER = Comparator.comparing(GatewayRank::internal)
            .thenComparing(rank -> !rank.ipv6())
            .thenComparing(GatewayRank::name);

    /** Of one that the engine has as it is wanted. */
    public static GatewayRank expected(NetworkAssignment network) {
        return new GatewayRank(
                network.spec().internal(), network.ipv6().isPresent(), EngineNetworks.wantedName(network));
    }

    /** {@code network}: in the engine's words. */
    static GatewayRank read(JsonNode network) {
        return new GatewayRank(
                network.path("Internal").asBoolean(false),
                network.path("EnableIPv6").asBoolean(false),
                network.path("Name").asString(""));
    }

    @Override
    public int compareTo(GatewayRank other) {
        return ORDER.compare(this, other);
    }
}
