package io.stackctl.reconcile;

import io.stackctl.cluster.Desired;
import io.stackctl.cluster.Service;
import io.stackctl.cluster.Task;
import io.stackctl.cluster.reason.WaitReason;
import io.stackctl.schedule.Place;
import java.util.Optional;

/**
 * Enforces leases, for tasks that must never run twice at the same time. A task that was told to run is assumed to be
 * running until its agent reports that it ended or, on a lost node, until its lease expires.
 */
final class Leases {
    private Leases() {}

    /**
     * Whether the task is on a lost node and its lease has not expired. If so, the service is examined in every tick
     * until the lease expires.
     */
    static boolean holdsLeaseOnLostNode(Draft draft, Service service, Task task) {
        var lease = draft.spec(task).pace().lease();
        if (lease.isEmpty() || !mayRun(task) || !draft.isLost(task.node())) {
            return false;
        }
        if (outlivesLease(draft, task)) {
            return true;
        }
        var expiry =
                draft.lastContact(task.node().orElseThrow()).plus(lease.get().replacedAfter());
        if (!draft.now().isBefore(expiry)) {
            return false;
        }
        draft.wakeAt(service, expiry);
        draft.keepAwake(service);
        return true;
    }

    /** Returns the slot's older leased task that must end before the given task starts, if any. */
    static Optional<Task> blockingTask(Draft draft, Service service, Place place, Task task) {
        for (var other : place.tasks()) {
            boolean older = other.born().compareTo(task.born()) < 0;
            boolean leased = draft.spec(other).pace().lease().isPresent();
            if (older
                    && leased
                    && mayRun(other)
                    && (!draft.isLost(other.node()) || holdsLeaseOnLostNode(draft, service, other))) {
                return Optional.of(other);
            }
        }
        return Optional.empty();
    }

    static WaitReason waitReason(Draft draft, Task holder) { return new WaitReason.LeaseHolder(holder.id().value(), holder.node().orElseThrow().value(), outlivesLease(draft, holder)); }

    /**
     * Whether the task may keep running after its lease expires, because its node has failed to kill the container and
     * so cannot enforce the lease. False once the node is removed from the cluster.
     */
    private static boolean outlivesLease(Draft draft, Task task) {
        return task.stopFailure().isPresent()
                && task.node().flatMap(id -> draft.state().nodes().get(id)).isPresent();
    }

    private static boolean mayRun(Task task) {
        return task.alive() && task.node().isPresent() && task.desired() != Desired.READY;
    }
}
