package io.stackctl.node.dataplane.rules;

import io.stackctl.spec.Ipv4Address;
import java.util.List;
import java.util.Optional;

/**
 * The firewall rules for one published port.
 *
 * @param protocol {@code tcp} or {@code udp}
 * @param host the only local address on which the port is open; empty means all addresses
 * @param bound whether the daemon has bound the port; if another process has, its traffic is left alone
 * @param destinations the targets for client connections to this node: local tasks, and each other node listed once for
 *     each of its tasks. If empty, connections reach the daemon's socket
 * @param transitPort the port on this node's transit address to which other nodes forward connections
 * @param transitTargets the targets for connections that other nodes forward: local tasks, or other nodes as in {@code
 *     destinations}
 * @param vipsThatHoldConnections virtual IPs, each with a port, whose connections the daemon's socket holds while the service has
 *     no serving task
 */
public record PortRules(
        String protocol,
        Optional<Ipv4Address> host,
        int number,
        boolean bound,
        List<Target> destinations,
        int transitPort,
        List<Target> transitTargets,
        List<Target> vipsThatHoldConnections) {
    public PortRules {
        destinations = bound ? List.copyOf(destinations) : List.of();
        transitTargets = List.copyOf(transitTargets);
        vipsThatHoldConnections = bound ? List.copyOf(vipsThatHoldConnections) : List.of();
    }

    /** Creates rules for a service whose virtual IPs reject connections while no task is serving. */
    public PortRules(
            String protocol,
            Optional<Ipv4Address> host,
            int number,
            boolean bound,
            List<Target> destinations,
            int transitPort,
            List<Target> transitTargets) {
        this(protocol, host, number, bound, destinations, transitPort, transitTargets, List.of());
    }
}
