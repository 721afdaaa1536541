package io.stackctl.reconcile;

import io.stackctl.cluster.Desired;
import io.stackctl.cluster.Service;
import io.stackctl.cluster.Task;
import io.stackctl.cluster.reason.WaitReason;
import io.stackctl.reconcile.DependencyGraph.Dependency;
import io.stackctl.rollout.ServedPorts;
import io.stackctl.schedule.SlotTasks;

/**
 * Starts a prepared task once its slot and its storage are free, its delay has elapsed and its service's dependencies
 * are up. Stops the old task when it is replaced.
 */
final class Starter implements Stage {
    @Override
    public void run(TickDraft draft) {
        var order = new StartOrder(draft);
        var writers = new Writers(draft);
        var gate = new ReachabilityGate(draft);
        for (var service : draft.services()) {
            if (service.removing()) {
                continue;
            }
            var replacements = new ReplacementGate(draft, service);
            boolean heldBack = FailedWriters.holdBack(draft, service);
            for (var slotTasks : draft.slotIndex(service).tasksBySlot()) {
                if (!heldBack && !keepsOldTask(order, service, slotTasks)) {
                    Handover.run(draft, service, replacements, slotTasks);
                }
            }
            var served = new ServedPorts(draft.slotIndex(service).tasksBySlot());
            for (var slotTasks : draft.slotIndex(service).tasksBySlot()) {
                for (var task : slotTasks.tasks()) {
                    if (LostSlots.recordWait(draft, service, task)
                            || (heldBack && task.version().equals(service.version()))) {
                        continue;
                    }
                    if (task.desired() == Desired.READY && task.occupiesSlot() && task.alive()) {
                        if (draft.spec(service).dependencies().isPresent()) {
                            // Examine this service in every tick: whether the task must still wait, and whether the
                            // wait can succeed, depends on other services.
                            draft.keepAwake(service);
                        }
                        start(draft, order, writers, gate, served, service, slotTasks, task);
                    }
                }
            }
        }
    }

    /** The old task serves for as long as its replacement waits for a dependency. */
    private static boolean keepsOldTask(StartOrder order, Service service, SlotTasks slotTasks) {
        var staying = slotTasks.occupants();
        return staying.size() > 1
                && staying.getFirst().desired() != Desired.READY
                && order.rolloutOrder(service).isPresent()
                && order.blockingDependency(service, slotTasks, staying.getLast())
                        .isPresent();
    }

    private static void start(
            TickDraft draft,
            StartOrder order,
            Writers writers,
            ReachabilityGate gate,
            ServedPorts served,
            Service service,
            SlotTasks slotTasks,
            Task task) {
        var leaseHolder = Leases.blockingTask(draft, slotTasks, task);
        leaseHolder.ifPresent(holder -> Leases.wakeAtExpiry(draft, service, holder));
        if (draft.now().isBefore(task.notBefore())) {
            draft.wakeAt(service, task.notBefore());
            return;
        }
        if (leaseHolder.isPresent() && draft.isLost(leaseHolder.get().node())) {
            markWaiting(draft, service, task, Leases.waitReason(draft, leaseHolder.get()));
            return;
        }
        boolean startsAfterOldTask = task.after().isPresent();
        boolean slotAllowsStart =
                startsAfterOldTask ? isSlotFree(draft, slotTasks, task) : isScheduledOrOnlyTask(slotTasks, task);
        if (leaseHolder.isPresent() || !slotAllowsStart) {
            explainWaitForOldTask(draft, order, service, slotTasks, task);
            return;
        }
        var obstacle = order.blockingDependency(service, slotTasks, task)
                .map(Dependency::waitReason)
                .or(() -> writers.waitReason(task))
                .or(() -> ProjectMoves.waitReason(draft, task))
                .or(() -> NamespaceJoins.waitReason(draft, task));
        if (obstacle.isPresent()) {
            markWaiting(draft, service, task, obstacle.get());
        } else if (gate.mayStart(service, task)) {
            var job = draft.spec(task).mode().job();
            draft.put(clearWaiting(draft, task)
                    .withPredecessorPorts(served.before(slotTasks, task))
                    .withDesiredState(job ? Desired.COMPLETE : Desired.RUNNING));
        }
    }

    /** An old task that is stopping explains the wait by itself. One that is kept for a dependency does not. */
    private static void explainWaitForOldTask(
            TickDraft draft, StartOrder order, Service service, SlotTasks slotTasks, Task task) {
        if (keepsOldTask(order, service, slotTasks)) {
            order.blockingDependency(service, slotTasks, task)
                    .ifPresent(dependency -> markWaiting(draft, service, task, dependency.waitReason()));
        } else if (StartOrder.isBlocked(task)) {
            draft.put(clearWaiting(draft, task));
        }
    }

    /**
     * Records why the task waits; it is still scheduled and prepared meanwhile. While it has no node, the scheduling
     * reason takes precedence.
     */
    private static void markWaiting(TickDraft draft, Service service, Task task, WaitReason reason) {
        if (task.node().isPresent()) {
            // The previous writer is told to stop only now, however long the task has waited for something else.
            boolean beginsStorageWait =
                    reason instanceof WaitReason.Storage && !task.waitsFor(WaitReason.Storage.class);
            draft.putWaitReason(beginsStorageWait ? task.dueFrom(draft.now()) : task, reason);
        }
        draft.keepAwake(service);
    }

    /** Clears the waiting reason. If the task had to wait, its progress deadline starts now. */
    private static Task clearWaiting(TickDraft draft, Task task) {
        if (StartOrder.isBlocked(task)) {
            return task.withoutWaitReason().dueFrom(draft.now());
        }
        return task.after().isPresent() ? task.dueFrom(draft.now()) : task;
    }

    /**
     * Whether no older task fills the slot or may still be running. An older task on a different, lost node is ignored.
     * An unscheduled task still waits for it, because it could be assigned to that same node when the node returns.
     */
    private static boolean isSlotFree(TickDraft draft, SlotTasks slotTasks, Task task) {
        for (var other : slotTasks.tasks()) {
            boolean older = other.creationOrder().compareTo(task.creationOrder()) < 0;
            boolean mayRun = other.alive() && other.node().isPresent() && other.desired() != Desired.READY;
            boolean occupiesSlot = other.alive() && other.occupiesSlot();
            boolean elsewhere = task.node().isPresent() && !task.node().equals(other.node());
            if (older && (occupiesSlot || (mayRun && !(elsewhere && draft.isLost(other.node()))))) {
                return false;
            }
        }
        return true;
    }

    /**
     * Whether the task has a node or is the only active task of its slot. A start-first replacement must be scheduled
     * before it may start: if there is no room for both tasks, it must wait for the old task to stop.
     */
    private static boolean isScheduledOrOnlyTask(SlotTasks slotTasks, Task task) {
        return task.node().isPresent() || slotTasks.occupants().size() == 1;
    }
}
