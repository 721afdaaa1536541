package io.stackctl.node.docker.network;

import io.stackctl.cluster.NetworkId;
import io.stackctl.node.docker.Labels;
import io.stackctl.spec.Ipv4Address;
import java.util.Optional;
import tools.jackson.databind.JsonNode;

/**
 * The engine network that implements a cluster network on this node. It has an ID of its own, and often another name.
 *
 * @param gateway the IPv4 address of the node's DNS server on this network
 */
public record BackingNetwork(NetworkId network, String engineId, String engineName, Optional<String> gateway) {
    /** Reads the engine's description of a network. Returns empty if it backs no cluster network. */
    public static Optional<BackingNetwork> of(JsonNode description) {
        return description
                .path("Labels")
                .path(Labels.NETWORK)
                .stringValueOpt()
                .filter(id -> !id.isEmpty())
                .map(id -> new BackingNetwork(
                        new NetworkId(id),
                        description.path("Id").asString(""),
                        description.path("Name").asString(""),
                        description
                                .path("IPAM")
                                .path("Config")
                                .valueStream()
                                .map(pool -> pool.path("Gateway").asString(""))
                                .filter(gateway -> Ipv4Address.parse(gateway).isPresent())
                                .findFirst()));
    }
}
