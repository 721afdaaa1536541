package io.stackctl.node.docker;

import io.stackctl.cluster.Status;
import io.stackctl.spec.Immutable;
import io.stackctl.spec.Ipv4Address;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.stream.Stream;

/**
 * A container's state as the engine reports it.
 *
 * @param container the container ID
 * @param pid the main process's PID in the engine's namespace, or 0 if it is not running
 * @param exitCode the main process's exit code; valid once the container is {@link Condition#EXITED}
 * @param error the engine's error, such as a failed start
 * @param lastProbe the output of the latest health check, which may be blank, if that check failed
 * @param networks the names of the attached networks
 * @param image the ID of the container's image
 * @param paused whether its processes are frozen; the condition is still {@link Condition#RUNNING}
 * @param addresses its addresses on all networks; absent unless it has a process
 * @param anonymousVolumes the names of its anonymous volumes by path, including those that the next task of the service
 *     reuses
 * @param stopSignal the signal that stops it, from its spec or its image
 * @param runtime the name of its OCI runtime, which may be the engine's default; empty if unknown
 * @param finishedAt when its process last ended; absent if it never has, or if that is unknown
 * @param probe its health check, from its spec or its image
 * @param startedAt when its process last started; absent if it never has, or if that is unknown
 * @param namespaceOwners the IDs of the containers whose network, PID or IPC namespace it joins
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
        Optional<Set<Ipv4Address>> addresses,
        SortedMap<String, String> anonymousVolumes,
        Optional<String> stopSignal,
        String runtime,
        Optional<Instant> finishedAt,
        Optional<HealthProbe> probe,
        Optional<Instant> startedAt,
        List<String> namespaceOwners) {
    /** A container's lifecycle state. */
    public enum Condition {
        CREATED,
        RUNNING,
        EXITED,
        /** The engine is removing it, or failed to. */
        DEAD
    }

    /** The health check status. */
    public enum Health {
        /** The container has no health check. */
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
        namespaceOwners = List.copyOf(namespaceOwners);
        anonymousVolumes = Immutable.sorted((Map<String, String>) anonymousVolumes);
    }

    /** This container as it is for a task that has not started it yet. */
    public ContainerState asUnstarted() {
        return new ContainerState(
                container,
                name,
                labels,
                Condition.CREATED,
                0,
                0,
                false,
                Optional.empty(),
                Health.NONE,
                Optional.empty(),
                terminal,
                List.of(),
                networks,
                image,
                false,
                Optional.empty(),
                anonymousVolumes,
                stopSignal,
                runtime,
                Optional.empty(),
                probe,
                Optional.empty(),
                namespaceOwners);
    }

    public Optional<String> label(String key) {
        return Optional.ofNullable(labels.get(key));
    }

    /** Returns the containers that the engine's namespace modes, such as {@code container:ID}, refer to. */
    public static List<String> ownersIn(Stream<String> modes) {
        String prefix = "container:";
        return modes.filter(mode -> mode.startsWith(prefix))
                .map(mode -> mode.substring(prefix.length()))
                .distinct()
                .toList();
    }
}
