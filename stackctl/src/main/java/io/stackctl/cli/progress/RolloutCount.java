package io.stackctl.cli.progress;

import io.stackctl.cluster.Desired;
import io.stackctl.cluster.Node;
import io.stackctl.cluster.Phase;
import io.stackctl.cluster.Progress;
import io.stackctl.cluster.Slot;
import io.stackctl.cluster.Task;
import io.stackctl.cluster.TaskId;
import io.stackctl.plan.Effect;
import io.stackctl.plan.PlanStep;
import io.stackctl.report.Expectation;
import io.stackctl.report.Replicas;
import io.stackctl.report.ServiceState;
import io.stackctl.report.SlotView;
import io.stackctl.report.StackStatus;
import io.stackctl.schedule.Slots;
import io.stackctl.spec.Mode;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * How many replicas serve the version that an update or a rollback leads to.
 *
 * @param total the replicas that get a new task: those that the plan replaces or adds, or all if there is no plan
 */
record RolloutCount(long reached, long total, Progress.Direction direction) {
    /** Empty unless tasks are being replaced. A first start and scaling are also rollouts, but replace none. */
    static Optional<RolloutCount> of(StackStatus status, ServiceState service, Expectation expected) {
        Optional<Progress.Direction> direction = switch (service.service().progress()) {
            case Progress.Rolling rolling -> Optional.of(rolling.direction());
            case Progress.Paused paused -> Optional.of(paused.direction());
            case Progress.Settled _, Progress.RolledBack _ -> Optional.empty();
        };
        // Commands without a plan, such as promote, continue an update.
        boolean replaces = PlannedChanges.step(service, expected).orElse(null) instanceof PlanStep.Change change
                ? change.effect() instanceof Effect.TasksReplaced
                : Replicas.of(service, status.nodes()).outdated() > 0;
        return direction.filter(_ -> replaces).flatMap(toward -> of(status, service, expected, toward));
    }

    /** The final count of a planned replacement of tasks that no status showed while it ran. */
    static Optional<RolloutCount> ofUnseen(StackStatus status, ServiceState service, Expectation expected) {
        if (PlannedChanges.replacement(service, expected).isEmpty()) {
            return Optional.empty();
        }
        Progress progress = service.service().progress();
        boolean rolledBack = progress instanceof Progress.RolledBack;
        // A canceled release leaves its services settled, although it has updated none.
        boolean settled = progress instanceof Progress.Settled && status.stackRevision() == expected.stackRevision();
        var direction = rolledBack || expected.rollback() ? Progress.Direction.BACK : Progress.Direction.FORWARD;
        return rolledBack || settled ? of(status, service, expected, direction) : Optional.empty();
    }

    /** A replica counts once it serves, or has completed for good. Empty if there is nothing to count. */
    static Optional<RolloutCount> of(
            StackStatus status, ServiceState service, Expectation expected, Progress.Direction direction) {
        ReleaseStage stage = ReleaseStage.of(status, service, expected);
        if (stage == ReleaseStage.HELD || service.spec().mode().job()) {
            return Optional.empty();
        }
        var counter = new Counter(status, service, expected, direction);
        RolloutCount count = PlannedChanges.replacement(service, expected)
                .map(planned -> stage == ReleaseStage.UNDONE ? counter.ofUndo() : counter.ofPlan(planned))
                .orElseGet(counter::ofAll);
        return Optional.of(count).filter(_ -> count.total() > 0);
    }

    String text() {
        return reached + " of " + total + (direction == Progress.Direction.FORWARD ? " updated" : " rolled back");
    }

    /** Counts slots and not tasks, because a slot has two tasks during a start-first update. */
    private static final class Counter {
        private final ServiceState service;
        private final Expectation expected;
        private final Progress.Direction direction;
        private final List<Slot> slots = new ArrayList<>();
        private final long replaceable;
        private final Set<TaskId> completed;

        Counter(StackStatus status, ServiceState service, Expectation expected, Progress.Direction direction) {
            this.service = service;
            this.expected = expected;
            this.direction = direction;
            Slots all = SlotView.slots(status, service);
            Set<Slot> frozen = status.nodes().stream()
                    .filter(node -> !node.takesNewTasks())
                    .map(Node::id)
                    .map(Slot.OnNode::new)
                    .collect(Collectors.toSet());
            all.kept().forEach(place -> slots.add(place.slot()));
            slots.addAll(all.missing());
            this.replaceable =
                    all.wanted() - slots.stream().filter(frozen::contains).count();
            slots.removeAll(frozen);
            this.completed = SlotView.of(status, service, all).stream()
                    .filter(slot -> slot.stage() == SlotView.Stage.DONE)
                    .flatMap(slot -> slot.task().stream())
                    .filter(task -> task.phase() == Phase.COMPLETE)
                    .map(Task::id)
                    .collect(Collectors.toSet());
        }

        RolloutCount ofAll() {
            return count(slotsWith(this::hasReachedTarget), replaceable);
        }

        RolloutCount ofPlan(Effect.TasksReplaced planned) {
            long total = (long) planned.tasks() + addedReplicas();
            if (total >= replaceable) {
                return ofAll();
            }
            return count(slotsWith(task -> hasReachedTarget(task) && (isFinished() || isNew(task))), total);
        }

        /** A failed release that scales down keeps its surplus replicas, so scaling up again does not add those. */
        private long addedReplicas() {
            int most = PlannedChanges.maxAddedReplicas(service, expected);
            if (service.spec().mode() instanceof Mode.Global) {
                return most;
            }
            Set<Slot> existing = slotsWith(task -> !isNew(task) && task.desired() != Desired.REMOVE);
            return Math.min(
                    most,
                    slots.stream().filter(slot -> !existing.contains(slot)).count());
        }

        /** An automatic rollback has no plan that a client sees. It leaves the slots alone that the update did not reach. */
        RolloutCount ofUndo() {
            Set<Slot> untouched = slotsWith(Task::occupiesSlot);
            untouched.removeAll(slotsWith(this::isNew));
            untouched.removeAll(slotsWith(this::awaitsUndo));
            Set<Slot> restored =
                    slotsWith(task -> hasReachedTarget(task) || (isUp(task) && !isNew(task) && !awaitsUndo(task)));
            restored.removeAll(untouched);
            return count(
                    restored,
                    replaceable - slots.stream().filter(untouched::contains).count());
        }

        /** The rollback also replaces what an earlier unfinished release has left. */
        private boolean awaitsUndo(Task task) {
            return !isFinished()
                    && task.occupiesSlot()
                    && task.version().compareTo(service.service().version()) > 0;
        }

        private RolloutCount count(Set<Slot> reached, long total) {
            return new RolloutCount(
                    Math.min(slots.stream().filter(reached::contains).count(), total), total, direction);
        }

        private Set<Slot> slotsWith(Predicate<Task> condition) {
            return service.tasks().stream()
                    .filter(condition)
                    .map(Task::slot)
                    .collect(Collectors.toCollection(HashSet::new));
        }

        /** After a rollout, the tasks that it kept may still have an earlier version. */
        private boolean hasReachedTarget(Task task) {
            return isUp(task)
                    && (isFinished() || task.version().equals(service.service().version()));
        }

        private boolean isUp(Task task) {
            return (task.alive() && task.isHealthyInRotation()) || completed.contains(task.id());
        }

        private boolean isNew(Task task) {
            return task.creationOrder().revision().compareTo(expected.revision()) >= 0;
        }

        private boolean isFinished() {
            Progress progress = service.service().progress();
            return progress instanceof Progress.Settled || progress instanceof Progress.RolledBack;
        }
    }
}
