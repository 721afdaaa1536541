package io.stackctl.reconcile;

import io.stackctl.cluster.Change;
import io.stackctl.cluster.Desired;
import io.stackctl.cluster.Node;
import io.stackctl.cluster.NodeCondition;
import io.stackctl.cluster.Progress;
import io.stackctl.cluster.Service;
import io.stackctl.cluster.Task;
import io.stackctl.cluster.reason.RolloutCause;
import io.stackctl.cluster.reason.RolloutCause.RollbackRefused;
import io.stackctl.cluster.reason.RolloutCause.TaskFailed;
import io.stackctl.cluster.reason.RolloutCause.TaskFailed.Action;
import io.stackctl.cluster.reason.TaskError;
import io.stackctl.cluster.reason.WaitReason;
import io.stackctl.plan.Refusal;
import io.stackctl.plan.ServicePlans;
import io.stackctl.reconcile.DependencyGraph.Dependency;
import io.stackctl.release.Canaries;
import io.stackctl.release.Release;
import io.stackctl.rollout.SlotHealth;
import io.stackctl.schedule.Constraints;
import io.stackctl.schedule.SlotTasks;
import io.stackctl.spec.Mode;
import io.stackctl.spec.Rollout;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/** Determines how a rollout ends. */
final class RolloutOutcome {

    private RolloutOutcome() {}

    /** Returns the changes to the service and its stack after its rollout has failed. */
    static List<Change> failed(
            TickDraft draft,
            Service service,
            Progress.Rolling rolling,
            Rollout policy,
            SlotRolloutStates slots,
            Function<Action, RolloutCause> causeFor) {
        if (rolling.isRollingBack()) {
            return pause(draft, service, rolling, slots, causeFor.apply(Action.PAUSE_ROLLBACK));
        }
        RolloutCause pauseCause = causeFor.apply(Action.PAUSE_UPDATE);
        if (policy.onFailure() != Rollout.OnFailure.ROLLBACK) {
            return pause(draft, service, rolling, slots, pauseCause);
        }

        RolloutCause rollbackCause = causeFor.apply(Action.ROLL_BACK_UPDATE);
        Optional<Release> release = RolloutMonitor.releaseToRollBack(draft, service);
        if (release.isPresent()) {
            return ReleaseTransitions.failRelease(draft, release.get(), service, rollbackCause);
        }

        // There is no release to undo, so the service rolls back alone if it can.
        if (service.previous().isEmpty() || ProjectRollout.restartsSettledSpec(draft, service)) {
            return pause(draft, service, rolling, slots, pauseCause);
        }
        List<Refusal> refusals = ServicePlans.againstRollback(draft.state(), service, draft.now());
        if (!refusals.isEmpty()) {
            return pause(draft, service, rolling, slots, rollbackRefused(pauseCause, refusals));
        }
        var rollback = new Progress.Rolling(
                Progress.Direction.BACK,
                draft.now(),
                draft.nextCreationOrder(),
                Optional.of(rollbackCause),
                rolling.slots());
        return ServicePlans.automaticRollback(draft.state(), service, rollback, draft.now());
    }

    /** Returns the changes after a dependency of the service failed. The service's old tasks keep running. */
    static List<Change> dependencyFailed(
            TickDraft draft,
            Service service,
            Progress.Rolling rolling,
            Rollout policy,
            SlotRolloutStates slots,
            Dependency unmet) {
        var cause = new RolloutCause.DependencyFailed(unmet.waitReason().text());
        Optional<Release> release = RolloutMonitor.releaseToRollBack(draft, service);
        // If the release has paused for the dependency's failure, a mere default does not overrule that.
        boolean followsPause = Release.failure(unmet.service()).isPresent()
                && release.filter(found -> found.usesDefaultAction(draft.spec(service))
                                && found.changes(unmet.service().id()))
                        .isPresent();
        if (policy.onFailure() == Rollout.OnFailure.ROLLBACK && release.isPresent() && !followsPause) {
            return ReleaseTransitions.failRelease(draft, release.get(), service, cause);
        }
        return pause(draft, service, rolling, slots, cause);
    }

    /** The cause of a failed update that stays paused, because the planner refuses its rollback. */
    static RolloutCause rollbackRefused(RolloutCause failure, List<Refusal> reasons) {
        String refusal = reasons.getFirst().message();
        if (failure instanceof RollbackRefused earlier) {
            var refusals = new ArrayList<>(earlier.refusals());
            if (!refusals.getLast().equals(refusal)) {
                refusals.add(refusal);
            }
            return new RollbackRefused(earlier.failure(), refusals);
        }
        if (failure instanceof TaskFailed(Action action, String task) && action == Action.ROLL_BACK_UPDATE) {
            return new RollbackRefused(new TaskFailed(Action.PAUSE_UPDATE, task), List.of(refusal));
        }
        return new RollbackRefused(failure, List.of(refusal));
    }

    /**
     * Pauses the rollout. Working tasks are left alone, and new tasks that have not yet taken over from them are
     * stopped.
     */
    private static List<Change> pause(
            TickDraft draft, Service service, Progress.Rolling rolling, SlotRolloutStates slots, RolloutCause cause) {
        var changes = new ArrayList<Change>();
        changes.add(new Change.PutService(service.with(new Progress.Paused(rolling.direction(), cause, draft.now()))));
        for (var slotState : slots.all()) {
            if (slotState.stage() == SlotRolloutState.Stage.IN_WORK
                    && slotState.failure().isEmpty()) {
                Replacement.pendingReplacements(draft, service, slotState.slotTasks())
                        .forEach(task ->
                                changes.add(new Change.PutTask(TaskShutdown.begin(draft, task, Desired.SHUTDOWN))));
            }
        }
        return changes;
    }

    /** Completes a rollout that replaces no tasks. Empty if no rollout is in progress. */
    static Optional<Change> completeImmediately(TickDraft draft, Service service) {
        return service.progress() instanceof Progress.Rolling rolling
                ? Optional.of(new Change.PutService(service.with(finalProgress(draft, rolling))))
                : Optional.empty();
    }

    /**
     * Returns the outcome of a rollout that has no slot in progress, or empty while it still monitors or waits for a
     * slot.
     */
    static Optional<Progress> finalOutcome(
            TickDraft draft, Service service, Progress.Rolling rolling, SlotRolloutStates slots) {
        boolean monitoring = slots.count(SlotRolloutState.Stage.WATCHED) > 0;
        int permanentFailures = slots.count(SlotRolloutState.Stage.FAILED_FOR_GOOD);
        // A job starts its last slots only when others have completed, so the last slots never appear if earlier ones
        // are stuck.
        boolean slotsMissing = permanentFailures == 0 && slots.all().size() < expectedSlots(draft, service);
        if (monitoring || slotsMissing || onlyOnUnusableNodes(draft, service)) {
            return Optional.empty();
        }
        if (permanentFailures > 0) {
            return Optional.of(
                    new Progress.Paused(rolling.direction(), tasksNotStarted(permanentFailures, slots), draft.now()));
        }
        int outdated = slots.count(SlotRolloutState.Stage.OUTDATED);
        if (outdated > 0 || Canaries.limitsReleasedReplicas(draft.state(), service)) {
            int total = slots.all().size();
            var cause = new RolloutCause.CanaryReady(total - outdated, total);
            return Optional.of(new Progress.Paused(rolling.direction(), cause, draft.now(), true));
        }
        return Optional.of(finalProgress(draft, rolling));
    }

    /**
     * Whether all eligible nodes of a global service are out of sync or have a full disk. Skipping them would complete a
     * rollout that did nothing.
     */
    private static boolean onlyOnUnusableNodes(TickDraft draft, Service service) {
        var spec = draft.spec(service);
        if (service.stopped() || !(spec.mode() instanceof Mode.Global || spec.mode() instanceof Mode.GlobalJob)) {
            return false;
        }
        List<Node> nodes = draft.state()
                .nodes()
                .values()
                .filter(node -> node.availability() == Node.Availability.ACTIVE)
                .filter(Constraints.all(spec.placement().constraints()))
                .toList();
        return nodes.stream().anyMatch(node -> node.isOutOfSync() || node.has(NodeCondition.Kind.DISK_FULL))
                && nodes.stream().noneMatch(Node::takesNewTasks);
    }

    private static Progress finalProgress(TickDraft draft, Progress.Rolling rolling) {
        return switch (rolling.direction()) {
            case FORWARD -> Progress.SETTLED;
            case BACK ->
                new Progress.RolledBack(
                        rolling.cause().orElse(new RolloutCause.RollbackRequested(Optional.empty())), draft.now());
        };
    }

    /** The number of slots that the spec requires, regardless of the available nodes. */
    static int expectedSlots(TickDraft draft, Service service) {
        if (service.stopped() || draft.spec(service).schedule().isPresent()) {
            return 0;
        }
        return switch (draft.spec(service).mode()) {
            case Mode.Replicated(int replicas) -> replicas;
            case Mode.ReplicatedJob(int _, int completions) -> completions;
            case Mode.Global _, Mode.GlobalJob _ -> 0;
        };
    }

    private static RolloutCause tasksNotStarted(int count, SlotRolloutStates slots) {
        SlotRolloutState example = slots.all().stream()
                .filter(slotState -> slotState.stage() == SlotRolloutState.Stage.FAILED_FOR_GOOD)
                .findFirst()
                .orElseThrow();
        // The newest task may just be waiting to restart, so prefer the failed task's error.
        Optional<TaskError> error = example.failure()
                .or(() -> lastExit(example.slotTasks()))
                .flatMap(RolloutOutcome::reason)
                .or(() -> reason(example.slotTasks().newest()));
        return new RolloutCause.TasksNotStarted(count, error);
    }

    private static Optional<Task> lastExit(SlotTasks slotTasks) {
        Task newest = slotTasks.newest();
        boolean restarting = newest.alive()
                && SlotHealth.restarts(newest) > 0
                && (newest.waitReason().isEmpty() || newest.waitsFor(WaitReason.RestartDelay.class));
        return restarting ? SlotHealth.previousExit(slotTasks, newest) : Optional.empty();
    }

    private static Optional<TaskError> reason(Task task) {
        return task.status().typedError().or(() -> task.waiting().map(TaskError.Other::new));
    }
}
