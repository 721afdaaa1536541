package io.stackctl.reconcile;

import io.stackctl.cluster.Desired;
import io.stackctl.cluster.Phase;
import io.stackctl.cluster.Progress;
import io.stackctl.cluster.Service;
import io.stackctl.cluster.Serving;
import io.stackctl.cluster.Slot;
import io.stackctl.cluster.Task;
import io.stackctl.rollout.IgnoredFailures;
import io.stackctl.rollout.ProgressDeadline;
import io.stackctl.rollout.ReplacementBudget;
import io.stackctl.rollout.SlotAvailability;
import io.stackctl.rollout.SlotHealth;
import io.stackctl.rollout.SlotUpdates;
import io.stackctl.rollout.WorkerExits;
import io.stackctl.schedule.SlotTasks;
import io.stackctl.spec.Restart;
import io.stackctl.spec.Rollout;
import io.stackctl.spec.project.ProjectLifecycle;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** The rollout states of a service's slots, in slot order. */
record SlotRolloutStates(List<SlotRolloutState> all) {
    static SlotRolloutStates of(TickDraft draft, Service service, Progress.Rolling rolling) {
        return of(
                draft,
                service,
                rolling,
                RolloutMonitor.policy(draft, service, rolling).delay());
    }

    /** A slot stays in progress for {@code delay} after its new task has come up. */
    static SlotRolloutStates of(TickDraft draft, Service service, Progress.Rolling rolling, Duration delay) {
        var all = new ArrayList<SlotRolloutState>();
        var broken = new BrokenSlots(draft, service);
        for (var slotTasks : SurplusReplicas.otherSlots(draft, service)) {
            if (slotTasks.inUse() && !Replacement.isOnExcludedNode(draft, service, slotTasks)) {
                all.add(of(draft, service, rolling, delay, broken, slotTasks));
            }
        }
        return new SlotRolloutStates(UnplacedSlots.classify(draft, service, rolling, all));
    }

    /** During a canary, the failure ratio applies to the canary's slots only. */
    ReplacementBudget budget(TickDraft draft, Service service, Progress.Rolling rolling) {
        return new ReplacementBudget(
                draft.spec(service),
                RolloutMonitor.policy(draft, service, rolling),
                Math.min(rolling.slots(), service.canary().orElse(Integer.MAX_VALUE)),
                all.stream().map(SlotRolloutState::availability).toList(),
                draft.now());
    }

    int count(SlotRolloutState.Stage stage) {
        int count = 0;
        for (var slotState : all) {
            count += slotState.stage() == stage ? 1 : 0;
        }
        return count;
    }

    int failedCount() {
        int count = 0;
        for (var slotState : all) {
            count += slotState.failure().isPresent() ? 1 : 0;
        }
        return count;
    }

    List<SlotRolloutState> suspects() {
        return all.stream()
                .filter(slot -> slot.availability().countsAsFailure())
                .toList();
    }

    /** There must be a failed or a suspect slot. */
    Task firstFailedTask() {
        return all.stream()
                .flatMap(slot -> slot.failure().stream())
                .findFirst()
                .orElseGet(() -> suspects().getFirst().slotTasks().newest());
    }

    List<SlotTasks> inStage(SlotRolloutState.Stage stage) {
        return all.stream()
                .filter(slotState -> slotState.stage() == stage)
                .map(SlotRolloutState::slotTasks)
                .toList();
    }

    private static SlotRolloutState of(
            TickDraft draft,
            Service service,
            Progress.Rolling rolling,
            Duration delay,
            BrokenSlots broken,
            SlotTasks slotTasks) {
        Optional<Task> current = Optional.empty();
        boolean hasOutdatedTask = false;
        for (var task : slotTasks.tasks()) {
            if (task.occupiesSlot()) {
                boolean outdated = OutdatedTasks.isOutdated(draft, service, task);
                hasOutdatedTask |= outdated;
                current = outdated ? current : Optional.of(task);
            }
        }
        if (current.isPresent()) {
            SlotRolloutState slot =
                    classifyCurrent(draft, service, rolling, delay, slotTasks, current.get(), hasOutdatedTask);
            return SlotEvidence.ofLiveTask(draft, service, rolling, broken, slot, current.get());
        }
        return lastAttempt(draft, service, rolling, slotTasks)
                .map(task -> classifyEnded(draft, service, rolling, slotTasks, task))
                .orElseGet(() -> classifyOutdated(draft, slotTasks));
    }

    /** Classifies a slot that has an up-to-date task. {@code hasOutdatedTask} is true if it also has an outdated task. */
    private static SlotRolloutState classifyCurrent(
            TickDraft draft,
            Service service,
            Progress.Rolling rolling,
            Duration delay,
            SlotTasks slotTasks,
            Task task,
            boolean hasOutdatedTask) {
        boolean created = RolloutMonitor.createdByRollout(draft, service, rolling, task);
        boolean serves = serves(draft, service, task);
        if ((!serves && waitsForNodeSync(draft, service, slotTasks))
                || (!LostSlots.hasDoneItsPart(draft, service, task)
                        && LostSlots.isSkipped(draft, service, slotTasks))) {
            return new SlotRolloutState(
                    SlotAvailability.outdated(slotTasks), SlotRolloutState.Stage.LEFT_OUT, Optional.empty());
        }
        var availability = SlotAvailability.ofTask(draft.spec(service), slotTasks, task, draft.now());
        boolean overdue = !serves && isOverdue(draft, service, rolling, slotTasks, task);
        // A one-shot service may need several attempts, as its restart policy allows.
        boolean oneShot = ProjectLifecycle.isOneShot(draft.spec(service));
        boolean failed = created && ((task.attempts().early() > 0 && !oneShot) || overdue);
        var failure = failed
                ? lastAttempt(draft, service, rolling, slotTasks).or(() -> Optional.of(task))
                : Optional.<Task>empty();
        if (Jobs.succeeded(task)) {
            return new SlotRolloutState(availability, SlotRolloutState.Stage.DONE, Optional.empty());
        }
        if (overdue) {
            return new SlotRolloutState(availability, SlotRolloutState.Stage.FAILED_FOR_GOOD, failure);
        }
        Rollout policy = RolloutMonitor.policy(draft, service, rolling);
        boolean betweenRuns = task.awaitsNextRun(draft.now())
                || SlotHealth.followsCompletedRun(draft.spec(service), slotTasks, task, policy.monitor());
        if (!hasOutdatedTask
                && betweenRuns
                && !(created && WorkerExits.isSecondTrial(draft.spec(service), slotTasks, task, policy.monitor()))) {
            // The update delay counts from the end of the first run, because it may be longer than any run.
            List<Instant> ends = task.attempts().recent();
            boolean delayElapsed = !created
                    || ends.size() < task.attempts().total()
                    || hasPassed(draft, service, ends.getFirst().plus(delay));
            return new SlotRolloutState(
                    availability, delayElapsed ? SlotRolloutState.Stage.DONE : SlotRolloutState.Stage.IN_WORK, failure);
        }
        boolean job = draft.spec(service).mode().job();
        if (serves && !hasOutdatedTask && !job && !oneShot) {
            return new SlotRolloutState(
                    availability,
                    created ? stageOnceServing(draft, service, rolling, delay, task) : SlotRolloutState.Stage.DONE,
                    failure);
        }
        return new SlotRolloutState(
                availability,
                failed || (!created && !hasOutdatedTask)
                        ? SlotRolloutState.Stage.WATCHED
                        : SlotRolloutState.Stage.IN_WORK,
                failure);
    }

    /**
     * Whether this is a global service's slot on an out-of-sync node. The rollout skips such a slot, because it cannot
     * move to another node and must not block the others. Jobs are exempt because they need no traffic.
     */
    private static boolean waitsForNodeSync(TickDraft draft, Service service, SlotTasks slotTasks) {
        return slotTasks.slot() instanceof Slot.OnNode(var node)
                && draft.outOfSync(node)
                && !draft.spec(service).mode().job();
    }

    private static SlotRolloutState.Stage stageOnceServing(
            TickDraft draft, Service service, Progress.Rolling rolling, Duration delay, Task task) {
        var policy = RolloutMonitor.policy(draft, service, rolling);
        var since = task.status().runningSince().orElse(draft.now());
        if (!hasPassed(draft, service, since.plus(delay))) {
            return task.attempts().early() > 0 ? SlotRolloutState.Stage.WATCHED : SlotRolloutState.Stage.IN_WORK;
        }
        return hasPassed(draft, service, since.plus(policy.monitor()))
                ? SlotRolloutState.Stage.DONE
                : SlotRolloutState.Stage.WATCHED;
    }

    /** Classifies a slot whose task from this rollout ended without a replacement. */
    private static SlotRolloutState classifyEnded(
            TickDraft draft, Service service, Progress.Rolling rolling, SlotTasks slotTasks, Task task) {
        var availability = SlotAvailability.ofTask(draft.spec(service), slotTasks, task, draft.now());
        if (IgnoredFailures.isMarked(task)) {
            return new SlotRolloutState(
                    availability.with(SlotAvailability.State.PROVEN), SlotRolloutState.Stage.DONE, Optional.empty());
        }
        // A one-shot service is monitored until it ends.
        boolean failedEarly = ProjectLifecycle.isOneShot(draft.spec(service))
                ? task.phase().failure() && RolloutMonitor.createdByRollout(draft, service, rolling, task)
                : task.attempts().early() > 0 || RolloutMonitor.endedEarly(draft, service, rolling, slotTasks, task);
        boolean succeeded = task.phase() == Phase.COMPLETE && !failedEarly;
        return new SlotRolloutState(
                succeeded ? availability.with(SlotAvailability.State.PROVEN) : availability,
                succeeded ? SlotRolloutState.Stage.DONE : SlotRolloutState.Stage.FAILED_FOR_GOOD,
                failedEarly ? Optional.of(task) : Optional.empty());
    }

    private static SlotRolloutState classifyOutdated(TickDraft draft, SlotTasks slotTasks) {
        return new SlotRolloutState(
                SlotAvailability.outdated(slotTasks),
                SlotUpdates.isReplaceable(draft.state(), slotTasks)
                        ? SlotRolloutState.Stage.OUTDATED
                        : SlotRolloutState.Stage.LEFT_OUT,
                Optional.empty());
    }

    /**
     * The newest ended task that this rollout created in the slot, and that was not removed. A withdrawn task that must
     * not run twice counts while it is still stopping.
     */
    private static Optional<Task> lastAttempt(
            TickDraft draft, Service service, Progress.Rolling rolling, SlotTasks slotTasks) {
        Optional<Task> lastAttempt = Optional.empty();
        for (var task : slotTasks.tasks()) {
            boolean stopsForGood = !task.occupiesSlot()
                    && draft.spec(service).restart().condition() == Restart.Condition.NONE
                    && slotTasks.isOccupied();
            if ((!task.alive() || stopsForGood)
                    && task.desired() != Desired.REMOVE
                    && RolloutMonitor.createdByRollout(draft, service, rolling, task)) {
                lastAttempt = Optional.of(task);
            }
        }
        return lastAttempt.or(
                () -> slotTasks.finalAttempt().filter(task -> !OutdatedTasks.isOutdated(draft, service, task)));
    }

    /** Whether the task is healthy, and every node sends traffic to it. */
    static boolean serves(TickDraft draft, Service service, Task task) {
        return task.alive()
                && !task.status().unhealthy()
                && task.serving() instanceof Serving.InRotation(var since)
                && draft.isAppliedEverywhere(service, since);
    }

    /**
     * Whether the task has missed its progress deadline. If the
     * next attempt after a failure is due only after the deadline, as with periodic tasks, the slot is overdue
     * immediately.
     */
    private static boolean isOverdue(
            TickDraft draft, Service service, Progress.Rolling rolling, SlotTasks slotTasks, Task task) {

        var progressDeadline = draft.spec(service).timings().progressDeadline();
        boolean nextTooLate = SlotHealth.restarts(task) > 0
                && draft.now().isBefore(task.notBefore())
                && !task.notBefore().isBefore(task.createdAt().plus(progressDeadline));
        Instant limit = ProgressDeadline.of(
                draft.spec(service), rolling, task, ProjectRollout.deadline(draft, service, rolling));
        return !task.isHealthyInRotation()
                && (nextTooLate || hasPassed(draft, service, limit))
                && !new StartWaits(draft, service).suspendsDeadline(slotTasks, task);
    }

    /** Schedules a tick for that time if it has not passed. */
    static boolean hasPassed(TickDraft draft, Service service, Instant when) {
        if (draft.now().isBefore(when)) {
            draft.wakeAt(service, when);
            return false;
        }
        return true;
    }
}
