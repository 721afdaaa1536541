package io.stackctl.view;

import io.stackctl.cluster.ClusterState;
import io.stackctl.cluster.ContentIndex;
import io.stackctl.cluster.Network;
import io.stackctl.cluster.NetworkId;
import io.stackctl.cluster.NodeId;
import io.stackctl.cluster.StoredConfig;
import io.stackctl.cluster.StoredSecret;
import io.stackctl.cluster.Task;
import io.stackctl.identity.SharedNames;
import io.stackctl.spec.FileReference;
import io.stackctl.spec.ServiceSpec;
import io.stackctl.spec.TaskTimings;
import io.stackctl.spec.project.ProjectLifecycle;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/** Builds the task and network assignments that are sent to nodes. */
final class Assignments {
    private Assignments() {}

    static TaskAssignment of(ClusterState state, Task task) {
        var taskSpec = state.spec(task.spec());
        var spec = state.services()
                .get(task.service())
                .filter(service -> !service.version().equals(task.version()))
                .flatMap(service -> state.specs().get(service.spec()))
                .map(current -> withCurrentSettings(taskSpec, current))
                .orElse(taskSpec);
        var files = new ArrayList<AssignedFile>();
        for (var reference : spec.container().secrets()) {
            secret(state, reference, task)
                    .ifPresent(secret ->
                            files.add(file(AssignedFile.Kind.SECRET, secret.id().value(), reference)));
        }
        for (var reference : spec.container().configs()) {
            config(state, reference, task)
                    .ifPresent(config ->
                            files.add(file(AssignedFile.Kind.CONFIG, config.id().value(), reference)));
        }
        return new TaskAssignment(
                task.key(),
                task.version(),
                task.slot(),
                task.desired(),
                SharedNames.marked(state, spec),
                task.addresses(),
                files,
                task.predecessorPorts(),
                task.origin());
    }

    /** Applies the settings that agents read and that change in place. A task keeps the lease that it started with. */
    private static ServiceSpec withCurrentSettings(ServiceSpec task, ServiceSpec current) {
        ServiceSpec spec = ProjectLifecycle.withCurrentLifecycle(task, current);
        if (!task.ports().equals(current.ports()) && current.keepsTasksOf(task)) {
            spec = spec.withPorts(current.ports());
        }
        if (haveSameSettings(spec, current)) {
            return spec;
        }
        return spec.withRestart(current.restart())
                .withTimings(new TaskTimings(
                        task.timings().drain(),
                        current.timings().progressDeadline(),
                        task.timings().lease()));
    }

    /** Whether this change of a service's spec can change the assignments of its existing tasks. */
    static boolean areAffected(ServiceSpec before, ServiceSpec after) {
        return !haveSameSettings(before, after) || !before.ports().equals(after.ports()) || !after.keepsTasksOf(before);
    }

    /** Whether the specs agree on the in-place settings that agents read for every service. */
    private static boolean haveSameSettings(ServiceSpec one, ServiceSpec other) {
        return one.restart().equals(other.restart())
                && one.timings().progressDeadline().equals(other.timings().progressDeadline());
    }

    /** Returns empty until the network has a subnet and this node has a gateway on it. */
    static Optional<NetworkAssignment> of(ClusterState state, NetworkId id, NodeId node) {
        return state.networks()
                .get(id)
                .filter(network ->
                        network.subnet().isPresent() && network.gateways().containsKey(node))
                .map(network -> new NetworkAssignment(
                        id,
                        network.spec(),
                        network.subnet().orElseThrow(),
                        gateway(network, node),
                        tunnel(state, network, node),
                        Optional.ofNullable(network.ranges().get(node)),
                        network.ipv6()));
    }

    /** A node that cannot encrypt gets no tunnel for an encrypted network. */
    private static Optional<Tunnel> tunnel(ClusterState state, Network network, NodeId node) {
        return Endpoints.address(state, node)
                .flatMap(_ -> network.vxlan())
                .filter(vxlan ->
                        !vxlan.encrypted() || !TransitNodes.key(state, node).isEmpty())
                .map(id -> new Tunnel(id, state.settings().dataPathPort()));
    }

    private static io.stackctl.spec.Ipv4Address gateway(Network network, NodeId node) {
        return Optional.ofNullable(network.gateways().get(node)).orElseThrow();
    }

    private static AssignedFile file(AssignedFile.Kind kind, String id, FileReference reference) {
        return new AssignedFile(new AssignedFile.ContentKey(kind, id), reference);
    }

    private static Optional<StoredSecret> secret(ClusterState state, FileReference reference, Task task) {
        return matchingVersion(
                sortedByPreference(task, ContentIndex.secrets(state, reference.name()), StoredSecret::createdAt),
                secret -> secret.version().value(),
                reference);
    }

    private static Optional<StoredConfig> config(ClusterState state, FileReference reference, Task task) {
        return matchingVersion(
                sortedByPreference(task, ContentIndex.configs(state, reference.name()), StoredConfig::createdAt),
                config -> config.version().value(),
                reference);
    }

    /**
     * Sorts the candidates by preference. A stack that is deployed while an earlier stack of the same name is being
     * removed has secrets and configs with the same names and versions. Each task must use those of its own stack,
     * because the others will be deleted. Objects that existed when the task was created therefore sort first, newest
     * first.
     */
    private static <T> List<T> sortedByPreference(Task task, Stream<T> candidates, Function<T, Instant> createdAt) {
        return candidates
                .sorted(Comparator.comparing((T item) -> createdAt.apply(item).isAfter(task.createdAt()))
                        .thenComparing(createdAt, Comparator.reverseOrder()))
                .toList();
    }

    private static <T> Optional<T> matchingVersion(
            List<T> stored, Function<T, String> version, FileReference reference) {
        return stored.stream()
                .filter(item -> reference
                        .version()
                        .map(v -> v.value().equals(version.apply(item)))
                        .orElse(true))
                .findFirst();
    }
}
