package io.stackctl.node.docker.network;

import io.stackctl.cluster.Vxlan;
import io.stackctl.node.docker.Labels;
import io.stackctl.node.docker.Owner;
import io.stackctl.node.docker.container.ContainerRequest;
import io.stackctl.spec.Ipv6Subnet;
import io.stackctl.spec.Subnet;
import io.stackctl.view.NetworkAssignment;
import java.util.Map;
import java.util.TreeMap;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Builds the body of a network create request. A cluster network is a bridge on each node, with a shared subnet and a
 * per-node gateway.
 */
final class NetworkRequest {
    private static final String BRIDGE_NAME = "com.docker.network.bridge.name";
    private static final String MTU = "com.docker.network.driver.mtu";

    /** The MTU inside the tunnel between nodes, given the usual 1500 bytes outside. */
    private static final int TUNNEL_MTU = 1450;

    private NetworkRequest() {}

    /** {@code name} is the network's name in the engine. */
    static ObjectNode of(NetworkAssignment network, String name, Owner owner) {
        var spec = network.spec();
        var body = ContainerRequest.object();
        body.put("Name", name);
        body.put("CheckDuplicate", true);
        body.put("Driver", isBridge(network) ? "bridge" : spec.driver());
        body.put("Internal", spec.internal());
        var pools = body.putObject("IPAM").put("Driver", "default").putArray("Config");
        var config = pools.addObject()
                .put("Subnet", network.subnet().toString())
                .put("Gateway", network.gateway().toString());
        network.range().ifPresent(range -> config.put("IPRange", range.toString()));
        body.put("EnableIPv6", network.ipv6().isPresent());
        network.ipv6().ifPresent(subnet -> {
            var ipv6 = pools.addObject()
                    .put("Subnet", subnet.toString())
                    .put("Gateway", subnet.deriveFrom(network.gateway()).toString());
            network.range()
                    .ifPresent(range ->
                            ipv6.put("IPRange", subnet.deriveFrom(range).toString()));
        });
        body.set("Options", ContainerRequest.map(options(network)));
        body.set("Labels", ContainerRequest.map(Labels.of(network, owner)));
        return body;
    }

    /**
     * Returns whether the network is implemented as a local bridge. Other networks are defined by their driver and may
     * be the host's LAN.
     */
    static boolean isBridge(NetworkAssignment network) {
        return switch (network.spec().driver()) {
            case "", "overlay", "bridge" -> true;
            default -> false;
        };
    }

    /** The user's options take precedence, except for the bridge name, which other parts of the daemon rely on. */
    private static Map<String, String> options(NetworkAssignment network) {
        var options = new TreeMap<String, String>();
        if (!isBridge(network)) {
            options.putAll(network.spec().driverOptions());
            return options;
        }
        options.put(
                MTU,
                network.tunnel()
                        .map(tunnel -> tunnel.vxlan().mtu())
                        .orElse(network.spec().encrypted() ? TUNNEL_MTU - Vxlan.WIREGUARD_OVERHEAD : TUNNEL_MTU)
                        .toString());
        network.spec().driverOptions().forEach((name, value) -> {
            // An MTU of 0 selects the engine's default, which is too large for the tunnel.
            if (!name.equals(MTU) || !value.equals("0")) {
                options.put(name, value);
            }
        });
        options.put(BRIDGE_NAME, Bridge.name(network.id()));
        return options;
    }

    /** Returns whether an existing network matches the assignment. */
    static boolean matches(JsonNode existing, NetworkAssignment network) {
        var range = existing.path("IPAM").path("Config").path(0).path("IPRange").asString("");
        return isUsableByTasks(existing, network)
                && hasIpv6(existing, network)
                && range.equals(network.range().map(Subnet::toString).orElse(""));
    }

    /** Returns whether the existing network has the assigned IPv6 subnet, or none if none is assigned. */
    static boolean hasIpv6(JsonNode existing, NetworkAssignment network) {
        var config = existing.path("IPAM").path("Config").path(1);
        return existing.path("EnableIPv6").asBoolean(false)
                ? Ipv6Subnet.parse(config.path("Subnet").asString("")).equals(network.ipv6())
                : network.ipv6().isEmpty();
    }

    /** Returns whether tasks can use the existing network. */
    static boolean isUsableByTasks(JsonNode existing, NetworkAssignment network) {
        var config = existing.path("IPAM").path("Config").path(0);
        return config.path("Subnet").asString("").equals(network.subnet().toString())
                && config.path("Gateway").asString("").equals(network.gateway().toString())
                && existing.path("Internal").asBoolean(false) == network.spec().internal();
    }
}
