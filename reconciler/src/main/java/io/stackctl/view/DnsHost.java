package io.stackctl.view;

import io.stackctl.cluster.ServiceId;
import io.stackctl.spec.Ipv4Address;
import java.util.List;
import java.util.Optional;

/**
 * A container on a network, as DNS knows it.
 *
 * @param name the container name, which a reverse lookup returns; lower case
 * @param aliases its short ID, its hostname, and in a project the name that Compose generates; lower case
 * @param service empty for a container that is not a task
 * @param stack lower case; empty outside a stack
 * @param virtualIp the service's virtual IP, through which tasks of the same stack reach this task while no task of the
 *     service is healthy
 */
public record DnsHost(
        String name,
        List<String> aliases,
        Optional<ServiceId> service,
        Optional<String> stack,
        State state,
        Optional<Ipv4Address> virtualIp) {
    public DnsHost {
        aliases = List.copyOf(aliases);
    }

    /**
     * In order of preference: a name that several containers share resolves to the containers in the most preferred
     * state.
     */
    public enum State {
        SERVING,
        /** Its process runs, but it is not in the load balancers yet. */
        STARTING,
        /** It has a node and an address, but has not been started. */
        ASSIGNED,
        STOPPING
    }

    /** Whether a task of that service and stack reaches this container even while it is not healthy. */
    public boolean isPeerOf(ServiceId otherService, Optional<String> otherStack) {
        return service.equals(Optional.of(otherService)) || (stack.isPresent() && stack.equals(otherStack));
    }
}
