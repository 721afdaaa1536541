package io.stackctl.node.dataplane.rules;

import io.stackctl.spec.Ipv6Address;
import java.util.List;

/**
 * A published port whose IPv6 connections the kernel routes to tasks. Connections to other ports reach the daemon's
 * socket.
 *
 * @param protocol {@code tcp} or {@code udp}
 * @param tasks at least one
 * @param remote whether the tasks are on other nodes, and so respond to this node instead of the client
 */
public record Ipv6Port(String protocol, int number, List<Target> tasks, boolean remote) {
    /** The destination of a connection. */
    public record Target(Ipv6Address address, int port) {
        @Override
        public String toString() {
            return address + " . " + port;
        }
    }

    public Ipv6Port {
        tasks = List.copyOf(tasks);
    }
}
