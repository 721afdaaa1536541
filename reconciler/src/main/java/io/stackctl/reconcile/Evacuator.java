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
import io.stackctl.spec.MountSpec;
import io.stackctl.spec.Rollout;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * Has tasks replaced that cannot stay where they are: their node is down, drained, does not meet the constraints any
 * more, or has more than others and somebody asked for balance. The old task stays wanted until the other can take over; what fits nowhere else is simply kept.
 */
final class Evacuator implements Stage {
    @Override
    public void run(Draft draft) {
        for (var service : draft.services()) {
            for (var place : draft.roster(service).places()) {
                for (var task : place.tasks()) {
                    task.node().filter(_ -> task.alive()).ifPresent(node -> forget(draft, service, task, node));
                }
            }
            if (!service.removing()) {
                // Every task of every tick comes by here: the constraints are made ready once for all of them.
                var constraints = draft.spec(service).placement().constraints();
                var allowed = Constraints.all(constraints);
                boolean settled = draft.steady() && constraints.isEmpty();
                var moves = new Moves(draft, service);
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

    /** {@code settled}: no node gives anything away, and the service may be on any. */
    private static void replace(
            Draft draft, Service service, Predicate<Node> allowed, boolean settled, Moves moves, Place place) {
        if (!(place.slot() instanceof Slot.Replica)) {
            return; // It belongs to its node, and goes or stays with it.
        }
        var staying = place.staying();
        if (staying.size() == 1
                && (!settled || staying.getFirst().moving() || stranded(draft, service, staying.getFirst()))) {
            var old = staying.getFirst();
            if (old.alive() && !Retry.elsewhere(draft.spec(service).restart(), old)) {
                end(draft, service, allowed, old);
            } else if (old.alive() && mustMove(draft, service, allowed, old) && moves.begin(old)) {
                var notBefore = old.notBefore().isAfter(draft.now()) ? old.notBefore() : draft.now();
                draft.put(TaskFactory.again(draft, service, old, after(draft, old), notBefore, old.attempts()));
            }
        } else if (staying.size() == 2) {
            withdraw(draft, service, allowed, staying);
        }
    }

    /** A task that runs once. One on a lost node may still do its work, and tell how it ended when the node is back. */
    private static void end(Draft draft, Service service, Predicate<Node> allowed, Task task) {
        if (!draft.lost(task.node()) && mustMove(draft, service, allowed, task)) {
            draft.put(Leave.of(draft, task, Desired.SHUTDOWN));
        }
    }

    /** A drained node still serves, so a service that asks for it gets its new task beside the old one. */
    private static Optional<TaskId> after(Draft draft, Task old) {
        var spec = draft.spec(old);
        boolean beside = spec.order(spec.update()) == Rollout.Order.START_FIRST && !draft.lost(old.node());
        return beside ? Optional.empty() : Optional.of(old.id());
    }

    /**
     * The node came back before the other task was started: the old one goes on. And a new one whose node is lost before it took over is
     * none: whoever wanted the slot to have one finds it without, and gives it another. But one that runs once may do so there.
     */
    private static void withdraw(Draft draft, Service service, Predicate<Node> allowed, List<Task> staying) {
        var old = staying.getFirst();
        var next = staying.getLast();
        if (next.alive()
                && (draft.lost(next.node()) || stranded(draft, service, next))
                && Retry.elsewhere(draft.spec(service).restart(), next)) {
            draft.put(Leave.of(draft, next, Desired.REMOVE));
            return;
        }
        boolean stays = old.alive() && old.node().isPresent() && !mustMove(draft, service, allowed, old);
        boolean waits =
                next.alive() && next.desired() == Desired.READY && next.after().isPresent();
        if (stays && waits && !Outdated.is(draft, service, old) && !Outdated.is(draft, service, next)) {
            draft.put(new Change.PutTask(Leave.of(draft, next, Desired.REMOVE)));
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
                || (node.get().availability() == Node.Availability.ACTIVE
                        && !allowed.test(node.get())
                        && !Outdated.is(draft, service, task));
    }

    /**
     * It runs, and gets no clients before its node takes them, which is behind. One that writes to a mount waits for that: its data may be there. So
     * does one that runs once.
     */
    private static boolean stranded(Draft draft, Service service, Task task) {
        return task.serving() instanceof Serving.Pending pending
                && pending.entering()
                && task.node().filter(draft::behind).isPresent()
                && draft.spec(task).container().mounts().stream()
                        .allMatch(mount -> mount.readOnly() || mount instanceof MountSpec.Tmpfs)
                && Retry.elsewhere(draft.spec(service).restart(), task);
    }
}
