package io.stackctl.node.docker;

import io.stackctl.cluster.Status;
import io.stackctl.spec.Immutable;
import io.stackctl.spec.Ipv4Address;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;

/**
 * What the engine knows of one container.
 *
 * @param container the engine's id
 * @param pid of the main process while it runs, as the engine numbers it; else 0
 * @param exitCode of the main process; meaningful once it is {@link Condition#EXITED}
 * @param error what the engine says went wrong, such as a failed start
 * @param lastProbe output of the health check's latest run
 * @param networks names of those that it is attached to
 * @param image the id of the image that it was made from
 * @param paused its processes are frozen; the condition is still {@link Condition#RUNNING}
 * @param addresses its addresses on all networks; absent unless it has a process
 */
public record ContainerState(
        String container,
        String name,
        SortedMap<String, String> labels,
        Condition condition,
        long pid,
        int exitCode,
        boolean outOfMemory,
        Optional<String> error,
        Health health,
        Optional<String> lastProbe,
        boolean terminal,
        List<Status.HostPort> hostPorts,
        List<String> networks,
        String image,
        boolean paused,
        Optional<Set<Ipv4Address>> addresses) {
    /** Where a container is in its life. */
    public enum Condition {
        CREATED,
        RUNNING,
        EXITED,
        /** The engine is removing it, or failed to. */
        DEAD
    }

    /** What the health check says. */
    public enum Health {
        /** There is no check. */
        NONE,
        STARTING,
        HEALTHY,
        /** The container is or was paused, and the check has no new result yet. The engine may send no event when it has one. */
        SUSPENDED,
        UNHEALTHY
    }

    public ContainerState {
        labels = Immutable.sorted((Map<String, String>) labels);
        hostPorts = List.copyOf(hostPorts);
        networks = List.copyOf(networks);
    }

    /** Of a container whose image and addresses do not matter. */
    public ContainerState(
            String container,
            String name,
            SortedMap<String, String> labels,
            Condition condition,
            long pid,
            int exitCode,
            boolean outOfMemory,
            Optional<String> error,
            Health health,
            Optional<String> lastProbe,
            boolean terminal,
            List<Status.HostPort> hostPorts,
            List<String> networks) {
        this(
                container,
                name,
                labels,
                condition,
                pid,
                exitCode,
                outOfMemory,
                error,
                health,
                lastProbe,
                terminal,
                hostPorts,
                networks,
                "",
                false,
                Optional.empty());
    }

    public Optional<String> label(String key) {
        return Optional.ofNullable(labels.get(key));
    }
}
