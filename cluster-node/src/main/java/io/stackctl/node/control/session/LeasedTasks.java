package io.stackctl.node.control.session;

import io.stackctl.cluster.NodeId;
import io.stackctl.cluster.Table;
import io.stackctl.cluster.TaskKey;
import io.stackctl.view.DesiredNodeStates;
import io.stackctl.view.TaskAssignment;
import java.util.HashSet;
import java.util.Set;

/** Follows the tasks of one node that have a lease ({@code x-lease}). Its session asks in every round. Not thread-safe. */
final class LeasedTasks {
    private final NodeId node;
    private final Set<TaskKey> leased = new HashSet<>();
    private Table<TaskKey, TaskAssignment> known = Table.empty();

    LeasedTasks(NodeId node) {
        this.node = node;
    }

    boolean anyIn(DesiredNodeStates nodeStates) {
        var current = nodeStates.byNode().get(node).orElse(Table.empty());
        known.forEachChange(current, this::put, leased::remove);
        known = current;
        return !leased.isEmpty();
    }

    private void put(TaskKey key, TaskAssignment task) {
        if (task.spec().timings().lease().isPresent()) {
            leased.add(key);
        } else {
            leased.remove(key);
        }
    }
}
