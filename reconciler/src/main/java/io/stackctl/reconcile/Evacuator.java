package io.stackctl.reconcile;

import io.stackctl.cluster.Change;
import io.stackctl.cluster.Desired;
import io.stackctl.cluster.Limits;
import io.stackctl.cluster.Node;
import io.stackctl.cluster.NodeId;
import io.stackctl.cluster.Phase;
import io.stackctl.cluster.Service;
import io.stackctl.cluster.Serving;
import io.stackctl.cluster.Slot;
import io.stackctl.cluster.Task;
import io.stackctl.cluster.TaskId;
import io.stackctl.schedule.Constraints;
import io.stackctl.schedule.Place;
import io.stackctl.spec.AnonymousVolumes;
import io.stackctl.spec.MountSpec;
import io.stackctl.spec.Rollout;
import io.stackctl.spec.project.Colocation;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * Replaces tasks that cannot stay on their node because it is down, is drained, no longer meets the constraints, is
 * being rebalanced, or is not the node of their group. The old task stays wanted until its replacement can take over, so a
 * task that fits nowhere else is kept.
 */
final class Evacuator implements Stage {
    /** A node is in sync again after two updates: the one that it was late with, and one in time. */
    private static final Duration STRANDED_AFTER = Limits.ACKNOWLEDGE_WITHIN.multipliedBy(2);

    @Override
    public void run(Draft draft) {
        for (var service : draft.services()) {
            for (var place : draft.roster(service).places()) {
                for (var task : place.tasks()) {
                    task.node().filter(_ -> task.alive()).ifPresent(node -> forget(draft, service, task, node));
                }
            }
            if (!service.removing()) {
                // Every tick checks every task, so compile the constraints once per service.
                var constraints = draft.spec(service).placement().constraints();
                var allowed = Constraints.all(constraints);
                boolean settled = draft.steady() && constraints.isEmpty() && !Colocation.any(draft.spec(service));
                var moves = new MoveLimiter(draft, service);
                draft.roster(service)
                        .places()
                        .forEach(place -> replace(draft, service, allowed, settled, moves, place));
            }
        }
    }

    /** Ends tasks that no agent will ever report on again. */
    private static void forget(Draft draft, Service service, Task task, NodeId id) {
        var node = draft.state().nodes().get(id);
        if (Leases.hold(draft, service, task)) {
            return;
        }
        if (node.isEmpty()) {
            orphan(draft, task, "its node was removed from the cluster");
        } else if (!task.wanted() && node.get().status().state() == Node.State.DOWN) {
            var end = node.get().updatedAt().plus(Limits.DOWN_NODE_AGE);
            if (draft.now().isBefore(end)) {
                draft.wakeAt(service, end);
            } else {
                orphan(draft, task, "its node did not come back");
            }
        }
    }

    private static void orphan(Draft draft, Task task, String why) {
        draft.put(task.reporting(task.status().moved(Phase.ORPHANED, draft.now(), why)));
    }

    /** {@code settled} is true if no node is down or drained and the service has no constraints or group. */
    private static void replace(
            Draft draft, Service service, Predicate<Node> allowed, boolean settled, MoveLimiter moves, Place place) {
        if (!(place.slot() instanceof Slot.Replica)) {
            return; // A global task is bound to its node and never moves.
        }
        var staying = place.staying();
        if (staying.size() == 1
                && (!settled || staying.getFirst().moving() || stranded(draft, service, staying.getFirst()))) {
            var old = staying.getFirst();
            if (old.alive()
                    && !Retry.elsewhere(draft.spec(service).restart(), old)
                    && !mustJoinGroup(draft, service, old)) {
                end(draft, service, allowed, old);
            } else if (old.alive() && mustMove(draft, service, allowed, old) && moves.begin(old)) {
                var notBefore = old.notBefore().isAfter(draft.now()) ? old.notBefore() : draft.now();
                draft.put(TaskFactory.again(draft, service, old, after(draft, old), notBefore, old.attempts()));
            }
        } else if (staying.size() == 2) {
            withdraw(draft, service, allowed, staying);
        }
    }

    /**
     * Stops a run-once task that cannot stay. A task on a lost node is left alone: it may still finish, and report its
     * result when the node returns.
     */
    private static void end(Draft draft, Service service, Predicate<Node> allowed, Task task) {
        if (!draft.lost(task.node()) && mustMove(draft, service, allowed, task)) {
            draft.put(TaskShutdown.of(draft, task, Desired.SHUTDOWN));
        }
    }

    /** A drained node still serves traffic, so a start-first service runs the new task alongside the old task. */
    private static Optional<TaskId> after(Draft draft, Task old) {
        var spec = draft.spec(old);
        boolean beside = spec.order(spec.update()) == Rollout.Order.START_FIRST && !draft.lost(old.node());
        return beside ? Optional.empty() : Optional.of(old.id());
    }

    /**
     * Cancels a replacement. If the old task's node recovered before the replacement started, the old task continues.
     * If the replacement's node was lost before it took over, it is removed so that the stage that wanted it creates
     * another, unless it is a run-once task that may be running there.
     */
    private static void withdraw(Draft draft, Service service, Predicate<Node> allowed, List<Task> staying) {
        var old = staying.getFirst();
        var next = staying.getLast();
        if (next.alive()
                && (draft.lost(next.node()) || stranded(draft, service, next))
                && Retry.elsewhere(draft.spec(service).restart(), next)) {
            draft.put(TaskShutdown.of(draft, next, Desired.REMOVE));
            return;
        }
        boolean stays = old.alive() && old.node().isPresent() && !mustMove(draft, service, allowed, old);
        boolean waits =
                next.alive() && next.desired() == Desired.READY && next.after().isPresent();
        if (stays && waits && !OutdatedTasks.is(draft, service, old) && !OutdatedTasks.is(draft, service, next)) {
            draft.put(new Change.PutTask(TaskShutdown.of(draft, next, Desired.REMOVE)));
        }
    }

    private static boolean mustMove(Draft draft, Service service, Predicate<Node> allowed, Task task) {
        var node = task.node().flatMap(id -> draft.state().nodes().get(id));
        if (node.isEmpty()) {
            return false;
        }
        return task.moving()
                || stranded(draft, service, task)
                || !node.get().keepsTasks()
                || mustJoinGroup(draft, service, task)
                || (node.get().availability() == Node.Availability.ACTIVE
                        && !allowed.test(node.get())
                        && !OutdatedTasks.is(draft, service, task));
    }

    /** Such a task is replaced whatever its restart policy, as in an update. An outdated task is left to its update. */
    private static boolean mustJoinGroup(Draft draft, Service service, Task task) {
        return draft.volumes().isSeparatedFromGroup(draft.state(), task) && !OutdatedTasks.is(draft, service, task);
    }

    /**
     * Whether the task is running but cannot get traffic because its node is out of sync. A task with a writable mount
     * waits instead of moving, since its data may be on that node. A run-once task also waits.
     */
    private static boolean stranded(Draft draft, Service service, Task task) {
        return task.serving() instanceof Serving.Pending pending
                && pending.entering()
                && task.node().filter(draft::outOfSync).isPresent()
                && AnonymousVolumes.mounts(draft.spec(task)).stream()
                        .allMatch(mount -> mount.readOnly() || mount instanceof MountSpec.Tmpfs)
                && Retry.elsewhere(draft.spec(service).restart(), task)
                && hasWaitedForNode(draft, service, task);
    }

    /** A node that is only busy catches up, and replacing its tasks at once would start them twice and add to the load. */
    private static boolean hasWaitedForNode(Draft draft, Service service, Task task) {
        var until = task.status().runningSince().orElse(task.createdAt()).plus(STRANDED_AFTER);
        if (draft.now().isBefore(until)) {
            draft.wakeAt(service, until);
            return false;
        }
        return true;
    }
}
