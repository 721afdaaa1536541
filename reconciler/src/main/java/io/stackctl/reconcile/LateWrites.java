package io.stackctl.reconcile;

import io.stackctl.cluster.Desired;
import io.stackctl.cluster.Node;
import io.stackctl.cluster.NodeId;
import io.stackctl.cluster.Phase;
import io.stackctl.cluster.Service;
import io.stackctl.cluster.Task;
import io.stackctl.rollout.ExclusiveResources;
import io.stackctl.rollout.UpdateOrder;
import io.stackctl.schedule.SlotTasks;
import io.stackctl.spec.ServiceSpec;
import java.util.Optional;

/**
 * Withdraws a replacement that was planned before the old task's first write was known. A task may first write as it stops, and
 * its last report comes before the replacement may start, so the replica never starts without that data.
 */
final class LateWrites implements Stage {
    @Override
    public void run(TickDraft draft) {
        for (Service service : draft.services()) {
            if (service.removing()) {
                continue;
            }
            for (SlotTasks slotTasks : draft.slotIndex(service).tasksBySlot()) {
                Task next = slotTasks.newest();
                if (slotTasks.tasks().size() > 1
                        && next.alive()
                        && next.occupiesSlot()
                        && next.phase().compareTo(Phase.RUNNING) < 0) {
                    check(draft, service, slotTasks, next);
                }
            }
        }
    }

    private static void check(TickDraft draft, Service service, SlotTasks slotTasks, Task next) {
        Task old = lastToRun(slotTasks, next).orElse(null);
        if (old == null
                || (old.status().anonymousVolumes().isEmpty()
                        && old.status().writtenStorage().isEmpty())) {
            return;
        }
        boolean oldStays = old.alive() && old.occupiesSlot();
        if (oldStays && next.after().isEmpty() && mustNotOverlap(draft.spec(service), draft.spec(old), old)) {
            draft.put(TaskShutdown.begin(draft, next, Desired.REMOVE));
        } else if (next.desired() == Desired.READY
                && next.node().isPresent()
                && !next.node().equals(old.node())
                && new SlotHomes(draft).requiredNode(service, slotTasks, next).equals(old.node())) {
            if (oldStays) {
                draft.put(TaskShutdown.begin(draft, next, Desired.REMOVE));
            } else {
                Replacement.suspend(draft, service, slotTasks, next::equals);
            }
        }
    }

    /** The node of the replacement waits for this decision, because it has seen the same data. */
    private static boolean mustNotOverlap(ServiceSpec next, ServiceSpec outgoing, Task old) {
        return UpdateOrder.hasAnonymousData(next, outgoing, old)
                || (next.update().orderUnset()
                        && next.rollback().orderUnset()
                        && ExclusiveResources.mounts(next, outgoing, old).stream()
                                .anyMatch(mount -> mount.hasDataOf(old)));
    }

    /**
     * The drained node on which the task may run nevertheless, because the drain has stopped its predecessor for a move that its
     * data then ruled out. The replica is then where it would be if the data had been known.
     */
    static Optional<NodeId> nodeToReturnTo(TickDraft draft, SlotTasks slotTasks, Task task) {
        return lastToRun(slotTasks, task)
                .filter(old -> !old.shouldRun()
                        && (old.alive() || old.phase() == Phase.SHUTDOWN)
                        && slotTasks.tasks().stream()
                                .anyMatch(withdrawn -> withdrawn.after().equals(Optional.of(old.id()))
                                        && !withdrawn.shouldRun()
                                        && withdrawn.node().isPresent()
                                        && !withdrawn.node().equals(old.node())))
                .flatMap(Task::node)
                .flatMap(draft.state().nodes()::get)
                .filter(node -> node.availability() == Node.Availability.DRAIN
                        && node.with(Node.Availability.ACTIVE, draft.now()).takesNewTasks())
                .map(Node::id);
    }

    /** Whether the task is starting on its {@linkplain #nodeToReturnTo drained node}, which it must not leave before it runs. */
    static boolean isReturning(TickDraft draft, SlotTasks slotTasks, Task task) {
        return task.phase() != Phase.RUNNING
                && nodeToReturnTo(draft, slotTasks, task).equals(task.node());
    }

    private static Optional<Task> lastToRun(SlotTasks slotTasks, Task except) {
        for (Task task : slotTasks.tasks().reversed()) {
            if (task.hasRun() && !task.equals(except)) {
                return Optional.of(task);
            }
        }
        return Optional.empty();
    }
}
