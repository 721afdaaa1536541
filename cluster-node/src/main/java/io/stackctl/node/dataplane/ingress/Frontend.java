package io.stackctl.node.dataplane.ingress;

import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * A published port and its backends.
 *
 * @param port where to listen
 * @param service the service's name, for messages
 * @param backends the tasks currently in the load balancer, used in round-robin order. If empty, new TCP connections
 *     are held for a while
 * @param localBackends the local tasks, for connections that other nodes forward
 * @param holdTimeout how long a connection waits for a first backend; empty for the proxy's default
 * @param proxyProtocol whether backends receive the client's address in a {@link ProxyHeader}
 */
public record Frontend(
        PublishedPort port,
        String service,
        List<Backend> backends,
        List<Backend> localBackends,
        Optional<Duration> holdTimeout,
        boolean proxyProtocol) {
    public Frontend {
        backends = List.copyOf(backends);
        localBackends = List.copyOf(localBackends);
    }

    /**
     * Returns the stack name, which is the key for the port's share of the connection limits. It is taken from the
     * service's name, {@code STACK_SERVICE}, because nodes know only that name.
     */
    String fairShareKey() {
        return service.split("_", 2)[0];
    }
}
