package io.stackctl.node.docker;

import io.stackctl.view.NetworkAssignment;
import java.util.Comparator;
import tools.jackson.databind.JsonNode;

/**
 * The order in which the engine picks the default route for a container on several networks. The lowest rank wins.
 *
 * @param name the network's name in the engine
 */
public record GatewayRank(boolean internal, boolean ipv6, String name) implements Comparable<GatewayRank> {
    private static final Comparator<GatewayRank> ORDER = Comparator.comparing(GatewayRank::internal)
            .thenComparing(rank -> !rank.ipv6())
            .thenComparing(GatewayRank::name);

    /** Returns the rank that the network has if it is created as specified. */
    public static GatewayRank expected(NetworkAssignment network) {
        return new GatewayRank(network.spec().internal(), network.ipv6().isPresent(), wantedName(network));
    }

    /** The name that the network gets in the engine, unless another network has it. */
    public static String wantedName(NetworkAssignment network) {
        return network.range().isPresent()
                ? network.spec().name()
                : network.id().value();
    }

    /** {@code network} is the engine's JSON for the network. */
    public static GatewayRank read(JsonNode network) {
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
