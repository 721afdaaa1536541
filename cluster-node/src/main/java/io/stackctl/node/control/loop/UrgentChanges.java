package io.stackctl.node.control.loop;

import io.stackctl.cluster.Change;
import io.stackctl.cluster.ClusterState;
import io.stackctl.cluster.Desired;
import io.stackctl.cluster.Network;
import io.stackctl.cluster.Phase;
import io.stackctl.cluster.Serving;
import io.stackctl.cluster.Task;
import java.util.List;

/**
 * Decides which changes all nodes must learn at once. While a task is being prepared, and after it has left the load
 * balancers, no traffic and no rollout depends on what other nodes know of it. Those steps can go with a later update.
 */
final class UrgentChanges {
    private UrgentChanges() {}

    static boolean anyIn(ClusterState before, ClusterState after, List<Change> changes) {
        return changes.stream().anyMatch(change -> !canWait(before, after, change));
    }

    private static boolean canWait(ClusterState before, ClusterState after, Change change) {
        return switch (change) {
            case Change.PutTask(var task) ->
                isBeingPrepared(task)
                        || before.tasks()
                                .get(task.key())
                                .filter(old -> canWait(old, task) || isAboutToServe(old, after))
                                .isPresent();
            case Change.RemoveTask(var key) ->
                before.tasks().get(key).filter(Task::alive).isEmpty();
            case Change.PutNetwork(var network) ->
                before.networks()
                        .get(network.id())
                        .filter(old -> differsOnlyInAddresses(old, network))
                        .isPresent();
            default -> false;
        };
    }

    private static boolean canWait(Task before, Task after) {
        boolean hasDrained = before.serving() instanceof Serving.OutOfRotation;
        boolean isDraining = before.isTerminating() && after.alive();
        boolean isToldToStart = before.phase() == Phase.READY && after.phase() == Phase.READY;
        return hasDrained || isDraining || isToldToStart;
    }

    /** Only its own node must learn this at once; see {@link Publisher#mayDefer}. The others follow when it serves. */
    private static boolean isAboutToServe(Task before, ClusterState after) {
        return before.serving() instanceof Serving.Pending
                && after.tasks()
                        .get(before.key())
                        .filter(task -> task.serving() instanceof Serving.Pending pending && pending.entering())
                        .isPresent();
    }

    /** Once it is prepared, it waits until the other nodes know where it is. */
    private static boolean isBeingPrepared(Task task) {
        return task.desired() == Desired.READY && task.phase().compareTo(Phase.READY) < 0;
    }

    private static boolean differsOnlyInAddresses(Network before, Network after) {
        return before.with(after.gateways(), after.lastGiven()).equals(after);
    }
}
