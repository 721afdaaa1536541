package io.stackctl.view;

import io.stackctl.cluster.ClusterState;
import io.stackctl.cluster.NodeId;
import io.stackctl.cluster.Service;
import io.stackctl.cluster.Table;
import io.stackctl.cluster.Task;
import io.stackctl.cluster.TaskKey;
import java.util.Optional;

/**
 * The steps of {@link DesiredNodeStates} that concern one task or service, each with a fallback result in case a bug makes the
 * step throw.
 */
final class GuardedViews {
    private GuardedViews() {}

    static Table<NodeId, Table<TaskKey, TaskAssignment>> withAssignment(
            ViewGuard guard, Table<NodeId, Table<TaskKey, TaskAssignment>> byNode, ClusterState state, Task task) {
        if (task.node().isEmpty()) {
            return byNode;
        }
        var node = task.node().get();
        var onNode = byNode.get(node).orElse(Table.empty());
        return guard.<Optional<TaskAssignment>>attempt(
                        task.service(),
                        () -> FallbackAssignments.needed(state, task),
                        () -> Optional.of(Assignments.of(state, task)),
                        () -> FallbackAssignments.of(state, task, onNode.get(task.key())).stream()
                                .findFirst())
                // Most changes of a task are status reports, which leave its assignment as it is.
                .filter(assignment -> !onNode.get(task.key()).equals(Optional.of(assignment)))
                .map(assignment -> byNode.with(node, onNode.with(task.key(), assignment)))
                .orElse(byNode);
    }

    static Endpoints with(ViewGuard guard, Endpoints endpoints, ClusterState state, Task task) {
        return guard.attempt(
                task.service(),
                () -> FallbackAssignments.needed(state, task),
                () -> endpoints.with(state, task),
                () -> endpoints);
    }

    static ServiceAddresses with(ViewGuard guard, ServiceAddresses addresses, ClusterState state, Service service) {
        return guard.attempt(service.id(), () -> true, () -> addresses.with(state, service), () -> addresses);
    }
}
