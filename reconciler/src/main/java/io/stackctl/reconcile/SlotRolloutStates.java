package io.stackctl.reconcile;

import io.stackctl.cluster.Limits;
import io.stackctl.cluster.Node;
import io.stackctl.cluster.Phase;
import io.stackctl.cluster.Progress;
import io.stackctl.cluster.Service;
import io.stackctl.cluster.Serving;
import io.stackctl.cluster.Slot;
import io.stackctl.cluster.Task;
import io.stackctl.schedule.Place;
import io.stackctl.spec.Defaults;
import io.stackctl.spec.project.ProjectLifecycle;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** The rollout states of a service's slots, in slot order. */
record SlotRolloutStates(List<SlotRolloutState> all) {
    static SlotRolloutStates of(Draft draft, Service service, Progress.Rolling rolling) {
        var all = new ArrayList<SlotRolloutState>();
        for (var place : draft.roster(service).places()) {
            if (place.inUse()) {
                all.add(of(draft, service, rolling, place));
            }
        }
        return new SlotRolloutStates(all);
    }

    int count(SlotRolloutState.Stage stage) {
        int count = 0;
        for (var slotState : all) {
            count += slotState.stage() == stage ? 1 : 0;
        }
        return count;
    }

    int failed() {
        int count = 0;
        for (var slotState : all) {
            count += slotState.failure().isPresent() ? 1 : 0;
        }
        return count;
    }

    List<Place> at(SlotRolloutState.Stage stage) {
        return all.stream()
                .filter(slotState -> slotState.stage() == stage)
                .map(SlotRolloutState::place)
                .toList();
    }

    private static SlotRolloutState of(Draft draft, Service service, Progress.Rolling rolling, Place place) {
        Optional<Task> current = Optional.empty();
        boolean mixed = false;
        for (var task : place.tasks()) {
            if (task.staying()) {
                boolean outdated = OutdatedTasks.is(draft, service, task);
                mixed |= outdated;
                current = outdated ? current : Optional.of(task);
            }
        }
        if (current.isPresent()) {
            return current(draft, service, rolling, place, current.get(), mixed);
        }
        return tried(draft, service, rolling, place)
                .map(task -> ended(draft, service, rolling, place, task))
                .orElseGet(() -> untouched(draft, place));
    }

    /** Classifies a slot that has an up-to-date task. {@code mixed} is true if it also has an outdated task. */
    private static SlotRolloutState current(
            Draft draft, Service service, Progress.Rolling rolling, Place place, Task task, boolean mixed) {
        boolean created = RolloutMonitor.createdByRollout(draft, service, rolling, task);
        boolean serves = serves(draft, service, task);
        if (!serves && waitsForItsNode(draft, service, place)) {
            return new SlotRolloutState(place, SlotRolloutState.Stage.LEFT_OUT, Optional.empty());
        }
        boolean overdue = !serves && overdue(draft, service, rolling, task);
        // A one-shot service may need several attempts, as its restart policy allows.
        boolean oneShot = ProjectLifecycle.isOneShot(draft.spec(service));
        boolean failed = created && ((task.attempts().early() > 0 && !oneShot) || overdue);
        var failure =
                failed ? tried(draft, service, rolling, place).or(() -> Optional.of(task)) : Optional.<Task>empty();
        if (Jobs.succeeded(task)) {
            return new SlotRolloutState(place, SlotRolloutState.Stage.DONE, Optional.empty());
        }
        if (overdue) {
            return new SlotRolloutState(place, SlotRolloutState.Stage.FAILED_FOR_GOOD, failure);
        }
        if (!mixed && task.rests(draft.now())) {
            // The task was created when the previous run ended, so the update delay for the next slot counts from
            // then.
            var next = task.createdAt()
                    .plus(RolloutMonitor.policy(draft, service, rolling).delay());
            boolean over = !created || passed(draft, service, next);
            return new SlotRolloutState(
                    place, over ? SlotRolloutState.Stage.DONE : SlotRolloutState.Stage.IN_WORK, failure);
        }
        boolean job = draft.spec(service).mode().job();
        if (serves && !mixed && !job && !oneShot) {
            return new SlotRolloutState(
                    place,
                    created ? afterService(draft, service, rolling, task) : SlotRolloutState.Stage.DONE,
                    failure);
        }
        return new SlotRolloutState(
                place,
                failed || (!created && !mixed) ? SlotRolloutState.Stage.WATCHED : SlotRolloutState.Stage.IN_WORK,
                failure);
    }

    /**
     * A global slot cannot move, and must not block the update of other nodes. Jobs are exempt because they need no
     * traffic.
     */
    private static boolean waitsForItsNode(Draft draft, Service service, Place place) {
        return place.slot() instanceof Slot.OnNode(var node)
                && draft.outOfSync(node)
                && !draft.spec(service).mode().job();
    }

    private static SlotRolloutState.Stage afterService(
            Draft draft, Service service, Progress.Rolling rolling, Task task) {
        var policy = RolloutMonitor.policy(draft, service, rolling);
        var since = task.status().runningSince().orElse(draft.now());
        if (!passed(draft, service, since.plus(policy.delay()))) {
            return task.attempts().early() > 0 ? SlotRolloutState.Stage.WATCHED : SlotRolloutState.Stage.IN_WORK;
        }
        return passed(draft, service, since.plus(policy.monitor()))
                ? SlotRolloutState.Stage.DONE
                : SlotRolloutState.Stage.WATCHED;
    }

    /** Classifies a slot whose task from this rollout ended without a replacement. */
    private static SlotRolloutState ended(
            Draft draft, Service service, Progress.Rolling rolling, Place place, Task task) {
        // A one-shot service is monitored until it ends.
        boolean early = ProjectLifecycle.isOneShot(draft.spec(service))
                ? task.phase().failure() && RolloutMonitor.createdByRollout(draft, service, rolling, task)
                : task.attempts().early() > 0 || RolloutMonitor.endedEarly(draft, service, rolling, task);
        boolean well = task.phase() == Phase.COMPLETE && !early;
        return new SlotRolloutState(
                place,
                well ? SlotRolloutState.Stage.DONE : SlotRolloutState.Stage.FAILED_FOR_GOOD,
                early ? Optional.of(task) : Optional.empty());
    }

    private static SlotRolloutState untouched(Draft draft, Place place) {
        return new SlotRolloutState(
                place,
                replaceable(draft, place) ? SlotRolloutState.Stage.OUTDATED : SlotRolloutState.Stage.LEFT_OUT,
                Optional.empty());
    }

    /** The newest ended task that this rollout created in the slot. */
    private static Optional<Task> tried(Draft draft, Service service, Progress.Rolling rolling, Place place) {
        Optional<Task> tried = Optional.empty();
        for (var task : place.tasks()) {
            if (!task.alive() && RolloutMonitor.createdByRollout(draft, service, rolling, task)) {
                tried = Optional.of(task);
            }
        }
        return tried.or(() -> place.givenUp().filter(task -> !OutdatedTasks.is(draft, service, task)));
    }

    /** Whether a new task for the slot could be scheduled at all. */
    static boolean replaceable(Draft draft, Place place) {
        return switch (place.slot()) {
            case Slot.Replica _ -> true;
            case Slot.OnNode(var id) ->
                draft.state().nodes().get(id).map(Node::takesNewTasks).orElse(false);
        };
    }

    private static boolean serves(Draft draft, Service service, Task task) {
        return task.alive()
                && task.serving() instanceof Serving.In(var since)
                && since.compareTo(draft.appliedEverywhere(service)) <= 0;
    }

    /**
     * The progress deadline counts from the start of the rollout for a slot that keeps failing, and from the task's own
     * start otherwise. A crash-looping slot is abandoned after half the deadline but no sooner, because it may be
     * waiting for another service whose image is still being pulled. If the next attempt after a failure is due only
     * after the deadline, as with periodic tasks, the slot is overdue immediately.
     */
    private static boolean overdue(Draft draft, Service service, Progress.Rolling rolling, Task task) {
        boolean fails = task.attempts().consecutive() >= Limits.RESTARTS_AT_POLICY_DELAY;
        boolean loops = task.attempts().early() >= Limits.CRASH_LOOP;
        var own = later(task.createdAt(), task.notBefore());
        var from = fails ? rolling.startedAt() : later(rolling.startedAt(), own);
        var time = draft.spec(service).pace().progressDeadline();
        boolean nextTooLate = task.attempts().consecutive() > 0
                && !task.notBefore().isBefore(task.createdAt().plus(time));
        var limit = from.plus(loops ? time.dividedBy(2) : time);
        // In a project, the deploy's timeout takes the place of the default deadline.
        var timeout = ProjectRollout.deadline(draft, service, rolling);
        if (timeout.isPresent() && !loops && time.equals(Defaults.PROGRESS_DEADLINE)) {
            limit = task.status().unhealthy() ? timeout.get() : later(limit, timeout.get());
        }
        return !(task.serving() instanceof Serving.In)
                && (nextTooLate || passed(draft, service, limit))
                && !new StartOrder(draft).waitsForStartingDependency(service, task);
    }

    private static Instant later(Instant a, Instant b) {
        return a.isAfter(b) ? a : b;
    }

    private static boolean passed(Draft draft, Service service, Instant when) {
        if (draft.now().isBefore(when)) {
            draft.wakeAt(service, when);
            return false;
        }
        return true;
    }
}
