package io.stackctl.simulation;

import io.stackctl.cluster.ClusterState;
import io.stackctl.cluster.NodeCondition;
import io.stackctl.cluster.Task;
import java.util.Optional;

/** No task is assigned to a node whose disk is full. */
final class FullDiskGetsNoTasks implements Invariant {
    @Override
    public void changed(World world, String who, ClusterState state, Optional<Task> was, Task is) {
        if (was.flatMap(Task::node).isEmpty() && is.alive()) {
            is.node()
                    .flatMap(state.nodes()::get)
                    .ifPresent(node -> Violation.unless(
                            !node.has(NodeCondition.Kind.DISK_FULL), "%s put a task on a full disk: %s", who, is));
        }
    }
}
