package io.stackctl.simulation.invariant;

import io.stackctl.cluster.ClusterState;
import io.stackctl.cluster.NodeCondition;
import io.stackctl.cluster.Task;
import io.stackctl.simulation.engine.World;
import java.util.Optional;

/** No task is assigned to a node whose disk is full. */
public final class FullDiskGetsNoTasks implements Invariant {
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
