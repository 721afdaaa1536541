package io.stackctl.view;

import io.stackctl.cluster.ServiceId;
import io.stackctl.cluster.TaskKey;
import io.stackctl.spec.Ipv4Address;
import io.stackctl.spec.PortSpec;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * One published port and its serving tasks, in key order.
 *
 * @param hostAddress the address to listen on; empty for all addresses
 * @param leaving tasks that get no new connections locally but still accept forwarded connections: tasks that are
 *     shutting down, which other nodes may learn about late, and tasks that are about to serve
 * @param transit the port on a node's {@link Transit} address that accepts forwarded traffic for this port; empty until
 *     the managers allocate it
 * @param parkTimeout how long a new connection waits for a backend while there is none; empty for the node's default
 * @param proxyProtocol whether each connection starts with a PROXY protocol header that carries the client's address
 * @param parkedServicePort the virtual IPs and port at which connections from containers also wait for a serving task,
 *     if the user configured {@code x-park}
 */
public record Frontend(
        int port,
        PortSpec.Protocol protocol,
        Optional<String> hostAddress,
        ServiceId service,
        String serviceName,
        List<Backend> backends,
        List<Backend> leaving,
        Optional<Integer> transit,
        Optional<Duration> parkTimeout,
        boolean proxyProtocol,
        Optional<ServicePort> parkedServicePort) {
    /** A port on the service's virtual IPs. */
    public record ServicePort(List<Ipv4Address> addresses, int number) {
        public ServicePort {
            addresses = List.copyOf(addresses);
        }
    }

    /**
     * A task that can receive connections.
     *
     * @param node the address at which other nodes reach the task's node; empty if they cannot
     */
    public record Backend(TaskKey task, Ipv4Address address, int port, Optional<Ipv4Address> node) {}

    public Frontend {
        backends = List.copyOf(backends);
        leaving = List.copyOf(leaving);
    }

    /** Returns a copy with different serving tasks. */
    public Frontend with(List<Backend> serving) {
        return with(serving, leaving);
    }

    Frontend with(List<Backend> serving, List<Backend> nowLeaving) {
        return new Frontend(
                port,
                protocol,
                hostAddress,
                service,
                serviceName,
                serving,
                nowLeaving,
                transit,
                parkTimeout,
                proxyProtocol,
                parkedServicePort);
    }

    /** Returns a copy with the given tasks and no forwarding between nodes. */
    public Frontend alone(List<Backend> serving) {
        return new Frontend(
                port,
                protocol,
                hostAddress,
                service,
                serviceName,
                serving,
                List.of(),
                Optional.empty(),
                parkTimeout,
                proxyProtocol,
                parkedServicePort);
    }
}
