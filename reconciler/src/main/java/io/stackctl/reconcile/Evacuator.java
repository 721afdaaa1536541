package io.stackctl.reconcile;

import io.stackctl.cluster.Desired;
import io.stackctl.cluster.Limits;
import io.stackctl.cluster.Node;
import io.stackctl.cluster.NodeId;
import io.stackctl.cluster.Phase;
import io.stackctl.cluster.Progress;
import io.stackctl.cluster.Service;
import io.stackctl.cluster.Serving;
import io.stackctl.cluster.Slot;
import io.stackctl.cluster.Task;
import io.stackctl.cluster.TaskId;
import io.stackctl.cluster.reason.TaskActivity;
import io.stackctl.mount.Mount;
import io.stackctl.mount.Mounts;
import io.stackctl.rollout.DrainedServers;
import io.stackctl.rollout.RestartRules;
import io.stackctl.rollout.SlotHealth;
import io.stackctl.schedule.Constraints;
import io.stackctl.schedule.SlotTasks;
import io.stackctl.spec.Rollout;
import io.stackctl.spec.project.Colocation;
import io.stackctl.standby.NodeShutdown;
import io.stackctl.volume.VolumeMount;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * Replaces tasks that cannot stay on their node because it is down, is drained, no longer meets the constraints, is
 * being rebalanced, or is not the node of their colocation group. The old task is not shut down until its replacement
 * can take over, so a task that fits on no other node keeps running.
 */
final class Evacuator implements Stage {
    /**
     * How long a task waits for its out-of-sync node before it is replaced. This allows for the two updates that a node
     * needs to be in sync again: the update that it applied late, and the next one, applied in time.
     */
    private static final Duration OUT_OF_SYNC_TIMEOUT = Limits.ACKNOWLEDGE_WITHIN.multipliedBy(2);

    @Override
    public void run(TickDraft draft) {
        for (var service : draft.services()) {
            for (var slotTasks : draft.slotIndex(service).tasksBySlot()) {
                for (var task : slotTasks.tasks()) {
                    task.node().filter(_ -> task.alive()).ifPresent(node -> orphanIfLost(draft, service, task, node));
                }
            }
            if (!service.removing()) {
                // Every tick checks every task, so compile the constraints once per service.
                var constraints = draft.spec(service).placement().constraints();
                var allowed = Constraints.all(constraints);
                boolean placementStable =
                        draft.allNodesKeepTasks() && constraints.isEmpty() && !Colocation.hasPeers(draft.spec(service));
                var gate = new ReplacementGate(draft, service);
                draft.slotIndex(service)
                        .tasksBySlot()
                        .forEach(slotTasks -> replace(draft, service, allowed, placementStable, gate, slotTasks));
            }
        }
    }

    /** Ends tasks that no agent will ever report on again. */
    private static void orphanIfLost(TickDraft draft, Service service, Task task, NodeId id) {
        var node = draft.state().nodes().get(id);
        if (Leases.holdsLeaseOnLostNode(draft, task)) {
            Leases.wakeAtExpiry(draft, service, task);
            return;
        }
        if (node.isEmpty()) {
            orphan(draft, task, "its node was removed from the cluster");
        } else if (node.get().status().state() == Node.State.DOWN && VolumeTransfers.isUnrepeatableRun(draft, task)) {
            orphan(draft, task, "its volume is failing over to another node");
        } else if (!task.shouldRun() && node.get().status().state() == Node.State.DOWN) {
            var deadline = node.get().updatedAt().plus(Limits.DOWN_NODE_AGE);
            if (draft.now().isBefore(deadline)) {
                draft.wakeAt(service, deadline);
            } else {
                orphan(draft, task, "its node did not come back");
            }
        }
    }

    private static void orphan(TickDraft draft, Task task, String reason) {
        draft.put(task.reporting(task.status().withPhase(Phase.ORPHANED, draft.now(), TaskActivity.waiting(reason))));
    }

    /**
     * {@code placementStable} is true if every node keeps its tasks and the service has no constraints or colocation
     * group.
     */
    private static void replace(
            TickDraft draft,
            Service service,
            Predicate<Node> allowed,
            boolean placementStable,
            ReplacementGate gate,
            SlotTasks slotTasks) {
        if (!(slotTasks.slot() instanceof Slot.Replica)) {
            // A global task is bound to its node and never moves.
            postponeUpdateOnLostNode(draft, service, slotTasks);
            return;
        }
        var staying = slotTasks.occupants();
        if (staying.size() == 1
                && (!placementStable
                        || staying.getFirst().moving()
                        || isStuckOnOutOfSyncNode(draft, service, staying.getFirst()))) {
            var old = staying.getFirst();
            if (old.alive()
                    && !RestartRules.canReschedule(draft.spec(service).restart(), old)
                    && !mustJoinGroup(draft, service, old)
                    && !isDrainedServer(draft, service, old)) {
                if (!isLeftToHostShutdown(draft, service, slotTasks, old)) {
                    stopIfEvicted(draft, service, allowed, old);
                }
            } else if (old.alive()
                    && mustMove(draft, service, allowed, old)
                    && !LateWrites.isReturning(draft, slotTasks, old)
                    && !isLeftToRollout(draft, gate, old)
                    && gate.admits(slotTasks)) {
                gate.begin(slotTasks);
                var notBefore = old.notBefore().isAfter(draft.now()) ? old.notBefore() : draft.now();
                draft.put(TaskFactory.nextAttempt(
                        draft,
                        service,
                        old,
                        predecessor(draft, service, gate, old),
                        notBefore,
                        Restarter.carriedOver(draft, slotTasks, old)));
            }
        } else if (staying.size() == 2) {
            if (hasExitedBeforeItsMove(draft, service, staying.getFirst(), staying.getLast())) {
                // Removing the replacement would free the slot, which would then be filled again.
                draft.put(TaskShutdown.begin(draft, staying.getLast(), Desired.SHUTDOWN));
            } else if (mustCancel(draft, service, allowed, staying) || mustBeRecreated(draft, service, gate, staying)) {
                draft.put(TaskShutdown.begin(draft, staying.getLast(), Desired.REMOVE));
            }
        }
    }

    /** The old task may still be serving, so it stays, and the slot takes its turn again once the node is back. */
    private static void postponeUpdateOnLostNode(TickDraft draft, Service service, SlotTasks slotTasks) {
        if (draft.allNodesKeepTasks() || slotTasks.occupants().size() != 2) {
            return;
        }
        Task next = slotTasks.occupants().getLast();
        if (slotTasks.occupants().stream().allMatch(Task::alive)
                && RestartRules.canReschedule(draft.spec(service).restart(), next)
                && SlotHealth.isLongRunning(draft.spec(service))
                && LostSlots.canWaitForNode(draft, service, slotTasks)) {
            draft.put(TaskShutdown.begin(draft, next, Desired.REMOVE));
        }
    }

    /**
     * Stops a task that cannot stay on its node and whose restart policy allows no replacement. A task on a lost node
     * is left alone: it may still finish, and report its result when the node returns.
     */
    private static void stopIfEvicted(TickDraft draft, Service service, Predicate<Node> allowed, Task task) {
        if (!draft.isLost(task.node()) && mustMove(draft, service, allowed, task) && !awaitsSwitchover(draft, task)) {
            draft.put(TaskShutdown.begin(draft, task, Desired.SHUTDOWN));
        }
    }

    /** {@link HostShutdowns} gives such a server its successor. */
    private static boolean isLeftToHostShutdown(TickDraft draft, Service service, SlotTasks slotTasks, Task task) {
        return task.node()
                        .flatMap(draft.state().nodes()::get)
                        .filter(NodeShutdown::isInProgress)
                        .isPresent()
                && Restarter.isInterruptedServer(draft, draft.spec(service), slotTasks, task);
    }

    /** A lost node or a reboot is no drain, and a standby has its own way to move the task. */
    private static boolean isDrainedServer(TickDraft draft, Service service, Task task) {
        return DrainedServers.appliesTo(draft.spec(service))
                && DrainedServers.isServer(draft.spec(task), task)
                && isOnDrainedNode(draft, task)
                && !draft.isLost(task.node())
                && !awaitsSwitchover(draft, task);
    }

    /** The replacement of a drained server must not become a restart, nor run finished work again. */
    private static boolean hasExitedBeforeItsMove(TickDraft draft, Service service, Task old, Task next) {
        return DrainedServers.appliesTo(draft.spec(service))
                && (old.phase() == Phase.COMPLETE || old.phase() == Phase.FAILED)
                && next.desired() == Desired.READY
                && isOnDrainedNode(draft, old)
                && draft.spec(next).keepsTasksOf(draft.spec(old))
                && !awaitsSwitchover(draft, old);
    }

    private static boolean isOnDrainedNode(TickDraft draft, Task task) {
        return task.node()
                .flatMap(draft.state().nodes()::get)
                .filter(node -> node.availability() == Node.Availability.DRAIN)
                .isPresent();
    }

    /** The move from a drained node to the standby replaces the task, whatever its restart policy. */
    private static boolean awaitsSwitchover(TickDraft draft, Task task) {
        Optional<Node> node = task.node().flatMap(draft.state().nodes()::get);
        return node.isPresent()
                && node.get().isVacating()
                && !VolumeMount.isOneOff(draft.spec(task))
                && StandbyRecords.mountsStandbyVolume(draft, draft.spec(task), task.slot());
    }

    /**
     * Returns the task that must end before the replacement starts, if any. A drained node still serves traffic, so a
     * start-first service runs the new task alongside the old task.
     */
    private static Optional<TaskId> predecessor(TickDraft draft, Service service, ReplacementGate gate, Task old) {
        // The replacement may keep the old task's spec, whose volumes can rule out start-first.
        boolean startFirst = Replacement.startsFirst(draft, service, old, gate.policy())
                && (gate.policy().orderUnset()
                        || draft.spec(old).order(draft.spec(service).update()) == Rollout.Order.START_FIRST)
                && !draft.isLost(old.node());
        return startFirst ? Optional.empty() : Optional.of(old.id());
    }

    /**
     * Whether to cancel a replacement. If the old task's node recovered before the replacement started, the old task continues.
     * If the replacement's node was lost before it took over, it is removed so that the stage that created it creates
     * another, unless it may be running there and its restart policy allows no second run.
     */
    private static boolean mustCancel(TickDraft draft, Service service, Predicate<Node> allowed, List<Task> staying) {
        var old = staying.getFirst();
        var next = staying.getLast();
        if (next.alive()
                && (draft.isLost(next.node()) || isStuckOnOutOfSyncNode(draft, service, next))
                && (RestartRules.canReschedule(draft.spec(service).restart(), next)
                        || isDrainedServer(draft, service, old))) {
            return true;
        }
        boolean stays = old.alive() && old.node().isPresent() && !mustMove(draft, service, allowed, old);
        boolean replacementNotStarted =
                next.alive() && next.desired() == Desired.READY && next.after().isPresent();
        return stays
                && replacementNotStarted
                && !OutdatedTasks.isOutdated(draft, service, old)
                && !OutdatedTasks.isOutdated(draft, service, next);
    }

    /** Whether a move that has not started was created with another order or placement than the service has now. */
    private static boolean mustBeRecreated(TickDraft draft, Service service, ReplacementGate gate, List<Task> staying) {
        Task old = staying.getFirst();
        Task next = staying.getLast();
        if (next.alive()
                && next.node().isEmpty()
                && OutdatedTasks.isOutdated(draft, service, next)
                && !OutdatedTasks.isOutdated(draft, service, old)
                && draft.spec(next).keepsTasksOf(draft.spec(old))) {
            return true;
        }
        if (service.progress() instanceof Progress.Rolling
                || !next.alive()
                || next.node().isPresent()
                || !draft.spec(next).keepsTasksOf(draft.spec(old))
                || !Replacement.isServing(draft, old)) {
            return false;
        }
        if (predecessor(draft, service, gate, old).isPresent()) {
            return next.after().isEmpty();
        }
        // Only once for each version, because the scheduler chooses stop-first if both tasks do not fit.
        return next.after().isPresent()
                && !next.version().equals(service.version())
                && !(service.progress() instanceof Progress.Paused);
    }

    /** Updating the slot also moves it. */
    private static boolean isLeftToRollout(TickDraft draft, ReplacementGate gate, Task task) {
        return gate.isReplacedByRollout(task) && !draft.isLost(task.node());
    }

    private static boolean mustMove(TickDraft draft, Service service, Predicate<Node> allowed, Task task) {
        var node = task.node().flatMap(id -> draft.state().nodes().get(id));
        if (node.isEmpty()) {
            return false;
        }
        return task.moving()
                || isStuckOnOutOfSyncNode(draft, service, task)
                || !node.get().keepsTasks()
                || mustJoinGroup(draft, service, task)
                || (node.get().availability() == Node.Availability.ACTIVE
                        && !allowed.test(node.get())
                        && !OutdatedTasks.isOutdated(draft, service, task));
    }

    /**
     * Whether the task must move to the node of its colocation group. It is replaced regardless of its restart policy,
     * as in an update. An outdated task is left to its update.
     */
    private static boolean mustJoinGroup(TickDraft draft, Service service, Task task) {
        return draft.volumes().isSeparatedFromGroup(draft.state(), task)
                && !OutdatedTasks.isOutdated(draft, service, task);
    }

    /**
     * Whether the task is running but cannot get traffic because its node is out of sync. A task with a writable mount
     * waits instead of moving, since its data may be on that node. So does a task whose restart policy allows no
     * replacement.
     */
    private static boolean isStuckOnOutOfSyncNode(TickDraft draft, Service service, Task task) {
        return task.serving() instanceof Serving.Pending pending
                && pending.entering()
                && task.node().filter(draft::outOfSync).isPresent()
                && Mounts.of(draft.spec(task), task).stream().noneMatch(Mount::isShareable)
                && RestartRules.canReschedule(draft.spec(service).restart(), task)
                && hasWaitedForNode(draft, service, task);
    }

    /**
     * Whether the task has waited {@link #OUT_OF_SYNC_TIMEOUT} for its node. A node that is merely busy will catch up, and
     * replacing its tasks immediately would start them twice and add to the load.
     */
    private static boolean hasWaitedForNode(TickDraft draft, Service service, Task task) {
        var until = task.status().runningSince().orElse(task.createdAt()).plus(OUT_OF_SYNC_TIMEOUT);
        if (draft.now().isBefore(until)) {
            draft.wakeAt(service, until);
            return false;
        }
        return true;
    }
}
