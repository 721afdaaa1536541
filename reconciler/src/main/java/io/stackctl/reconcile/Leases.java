package io.stackctl.reconcile;

import io.stackctl.cluster.Desired;
import io.stackctl.cluster.NodeId;
import io.stackctl.cluster.Service;
import io.stackctl.cluster.Task;
import io.stackctl.cluster.reason.WaitReason;
import io.stackctl.schedule.SlotTasks;
import io.stackctl.spec.Lease;
import java.time.Instant;
import java.util.Optional;

/**
 * Enforces leases, for tasks that must never run twice at the same time. A task that was told to run is assumed to be
 * running until its agent reports that it ended or, on a lost node, until its lease expires.
 */
final class Leases {
    private Leases() {}

    /** Returns the slot's older leased task that must end before the given task starts, if any. */
    static Optional<Task> blockingTask(TickDraft draft, SlotTasks slotTasks, Task task) {
        for (Task other : slotTasks.tasks()) {
            boolean older = other.creationOrder().compareTo(task.creationOrder()) < 0;
            if (older && holdsLease(draft, other)) {
                return Optional.of(other);
            }
        }
        return Optional.empty();
    }

    static boolean holdsLeaseOnLostNode(TickDraft draft, Task task) {
        return holdsLease(draft, task) && draft.isLost(task.node());
    }

    /** If the holder's lease will expire, examines the service at that time and in every tick until then. */
    static void wakeAtExpiry(TickDraft draft, Service service, Task holder) {
        Optional<Instant> expiry = expiry(draft, holder);
        if (expiry.isPresent()) {
            draft.wakeAt(service, expiry.get());
            draft.keepAwake(service);
        }
    }

    static WaitReason waitReason(TickDraft draft, Task holder) {
        NodeId node = holder.node().orElseThrow();
        return new WaitReason.LeaseHolder(holder.id().value(), node.value(), isUnstoppable(draft, holder));
    }

    private static boolean holdsLease(TickDraft draft, Task task) {
        boolean mayRun = task.alive() && task.node().isPresent() && task.desired() != Desired.READY;
        if (!mayRun || draft.spec(task).timings().lease().isEmpty()) {
            return false;
        }
        Optional<Instant> expiry = expiry(draft, task);
        return expiry.isEmpty() || draft.now().isBefore(expiry.get());
    }

    /** Empty if the lease does not expire, because its node keeps renewing it or cannot enforce it. */
    static Optional<Instant> expiry(TickDraft draft, Task holder) {
        if (!draft.isLost(holder.node()) || isUnstoppable(draft, holder)) {
            return Optional.empty();
        }
        Lease lease = draft.spec(holder).timings().lease().orElseThrow();
        Instant lastContact = draft.lastContact(holder.node().orElseThrow());
        return Optional.of(lastContact.plus(lease.replacedAfter()));
    }

    /** Whether the node has failed to kill the container. False once the node is removed from the cluster. */
    private static boolean isUnstoppable(TickDraft draft, Task holder) {
        return holder.stopFailure().isPresent()
                && draft.state().nodes().contains(holder.node().orElseThrow());
    }
}
