package io.stackctl.cluster;

import java.util.Optional;

/**
 * Describes how a node takes part in overlay networks.
 *
 * @param address where other nodes send traffic for this node's containers; empty to use the node's own address
 * @param mtu the MTU at that address
 * @param ports how the node routes published ports to tasks, {@code nftables} or {@code proxy}; empty if the daemon
 *     does not report it
 * @param filter where the host's own firewall rules reject incoming traffic; empty if they do not
 * @param wireguardKey the public key, in base64, with which other nodes encrypt traffic to this node; empty if the
 *     kernel lacks WireGuard
 * @param ipv6 whether this node's containers get IPv6 addresses on IPv6-enabled networks
 * @param ipv6Obstacle why the containers get no IPv6 addresses; empty if the daemon does not report it
 * @param bypassChosen whether the operator chose {@code nftables} while the host had a filter
 */
public record DataPath(
        String address,
        int mtu,
        String ports,
        String filter,
        String wireguardKey,
        boolean ipv6,
        String ipv6Obstacle,
        boolean bypassChosen) {

    public DataPath(String address, int mtu) {
        this(address, mtu, "", "", "", false, "", false);
    }

    public DataPath with(String newPorts, String newFilter) {
        return new DataPath(address, mtu, newPorts, newFilter, wireguardKey, ipv6, ipv6Obstacle, bypassChosen);
    }

    public DataPath withBypassChosen(boolean chosen) {
        return new DataPath(address, mtu, ports, filter, wireguardKey, ipv6, ipv6Obstacle, chosen);
    }

    public DataPath withWireguardKey(String key) {
        return new DataPath(address, mtu, ports, filter, key, ipv6, ipv6Obstacle, bypassChosen);
    }

    /**
     * Sets IPv6 support. {@code obstacle} is the reason that containers cannot have IPv6 addresses, or empty if they
     * can.
     */
    public DataPath withIpv6(Optional<String> obstacle) {
        return new DataPath(
                address, mtu, ports, filter, wireguardKey, obstacle.isEmpty(), obstacle.orElse(""), bypassChosen);
    }
}
