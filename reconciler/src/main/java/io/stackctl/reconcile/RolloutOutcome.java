package io.stackctl.reconcile;

import io.stackctl.cluster.Change;
import io.stackctl.cluster.Desired;
import io.stackctl.cluster.Node;
import io.stackctl.cluster.NodeCondition;
import io.stackctl.cluster.Progress;
import io.stackctl.cluster.Service;
import io.stackctl.cluster.SpecVersion;
import io.stackctl.cluster.Task;
import io.stackctl.plan.Refusal;
import io.stackctl.plan.ServicePlans;
import io.stackctl.schedule.Constraints;
import io.stackctl.spec.Mode;
import io.stackctl.spec.Rollout;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Determines how a rollout ends. The status messages match Docker's. */
final class RolloutOutcome {
    private static final String ROLLED_BACK = "update rolled back";

    private RolloutOutcome() {}

    /** Returns the changes to the service and its stack after too many of its slots failed. */
    static List<Change> failed(
            Draft draft, Service service, Progress.Rolling rolling, Rollout policy, SlotRolloutStates slots) {
        var failed = slots.all().stream()
                .flatMap(slotState -> slotState.failure().stream())
                .map(task -> task.id().value())
                .findFirst()
                .orElseThrow();
        var cause = " due to failure or early termination of task " + failed;
        if (rolling.direction() == Progress.Direction.BACK) {
            return pause(draft, service, rolling, slots, "rollback paused" + cause);
        }
        var message = ROLLED_BACK + cause;
        if (policy.onFailure() == Rollout.OnFailure.ROLLBACK) {
            var release = RolloutMonitor.releaseToRollBack(draft, service);
            if (release.isPresent()) {
                return ReleaseTransitions.failRelease(draft, release.get(), service, message);
            }
            if (service.previous().isPresent() && !ProjectRollout.restartsSettledSpec(draft, service)) {
                var refusals = ServicePlans.againstRollback(draft.state(), service, draft.now());
                return refusals.isEmpty()
                        ? List.of(new Change.PutService(
                                startRollback(draft, service, service.previous().get(), rolling.slots(), message)))
                        : pause(draft, service, rolling, slots, cannotRollBack(message, refusals));
            }
        }
        return pause(draft, service, rolling, slots, "update paused" + cause);
    }

    /** Returns the changes after a dependency of a project's service failed. The service's old tasks keep running. */
    static List<Change> dependencyFailed(
            Draft draft,
            Service service,
            Progress.Rolling rolling,
            Rollout policy,
            SlotRolloutStates slots,
            StartOrder.UnmetDependency unmet) {
        var message = "held back by " + unmet.describe();
        return RolloutMonitor.releaseToRollBack(draft, service)
                .filter(_ -> policy.onFailure() == Rollout.OnFailure.ROLLBACK)
                .map(release -> ReleaseTransitions.failRelease(draft, release, service, message))
                .orElseGet(() -> pause(draft, service, rolling, slots, message));
    }

    /** The status message of a failed update whose rollback the planner refuses. */
    static String cannotRollBack(String message, List<Refusal> reasons) {
        var refusal = "; cannot roll back: " + reasons.getFirst().sentence();
        var failure =
                message.startsWith(ROLLED_BACK) ? "update paused" + message.substring(ROLLED_BACK.length()) : message;
        return failure.endsWith(refusal) ? failure : failure + refusal;
    }

    /**
     * Pauses the rollout. Working tasks are left alone, and new tasks that have not yet taken over from them are
     * stopped.
     */
    private static List<Change> pause(
            Draft draft, Service service, Progress.Rolling rolling, SlotRolloutStates slots, String message) {
        var changes = new ArrayList<Change>();
        changes.add(
                new Change.PutService(service.with(new Progress.Paused(rolling.direction(), message, draft.now()))));
        for (var slotState : slots.all()) {
            if (slotState.stage() == SlotRolloutState.Stage.IN_WORK
                    && slotState.failure().isEmpty()) {
                Replacement.pendingReplacements(draft, service, slotState.place())
                        .forEach(task ->
                                changes.add(new Change.PutTask(TaskShutdown.begin(draft, task, Desired.SHUTDOWN))));
            }
        }
        return changes;
    }

    /** Starts a rollback of the service to the given version. */
    private static Service startRollback(Draft draft, Service service, SpecVersion version, int slots, String message) {
        var rollback = new Progress.Rolling(
                Progress.Direction.BACK, draft.now(), draft.nextBirth(), slots, Optional.of(message));
        return service.back(version, rollback, draft.now());
    }

    /** Completes a rollout that replaces no tasks. Empty if no rollout is in progress. */
    static Optional<Change> completeImmediately(Draft draft, Service service) {
        return service.progress() instanceof Progress.Rolling rolling
                ? Optional.of(new Change.PutService(service.with(finalProgress(draft, rolling))))
                : Optional.empty();
    }

    /**
     * Returns the outcome of a rollout that has no slot in progress, or empty while it still monitors or waits for a
     * slot.
     */
    static Optional<Progress> finalOutcome(
            Draft draft, Service service, Progress.Rolling rolling, SlotRolloutStates slots) {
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
                    new Progress.Paused(rolling.direction(), describe(permanentFailures, slots), draft.now()));
        }
        int outdated = slots.count(SlotRolloutState.Stage.OUTDATED);
        if (outdated > 0) {
            int total = slots.all().size();
            var message = (total - outdated) + " of " + total + " tasks have the new version, as requested";
            return Optional.of(new Progress.Paused(rolling.direction(), message, draft.now(), true));
        }
        return Optional.of(finalProgress(draft, rolling));
    }

    /**
     * Whether all eligible nodes of a global service are out of sync or have a full disk. Skipping them would complete a
     * rollout that did nothing.
     */
    private static boolean onlyOnUnusableNodes(Draft draft, Service service) {
        var spec = draft.spec(service);
        if (service.stopped() || !(spec.mode() instanceof Mode.Global || spec.mode() instanceof Mode.GlobalJob)) {
            return false;
        }
        var nodes = draft.state()
                .nodes()
                .values()
                .filter(node -> node.availability() == Node.Availability.ACTIVE)
                .filter(Constraints.all(spec.placement().constraints()))
                .toList();
        return nodes.stream().anyMatch(node -> node.behind() || node.has(NodeCondition.Kind.DISK_FULL))
                && nodes.stream().noneMatch(Node::takesNewTasks);
    }

    private static Progress finalProgress(Draft draft, Progress.Rolling rolling) {
        return switch (rolling.direction()) {
            case FORWARD -> Progress.SETTLED;
            case BACK ->
                new Progress.RolledBack(
                        rolling.why().orElse("rolled back" + Progress.RolledBack.ON_REQUEST), draft.now());
        };
    }

    /** The number of slots that the spec requires, regardless of the available nodes. */
    static int expectedSlots(Draft draft, Service service) {
        if (service.stopped() || draft.spec(service).schedule().isPresent()) {
            return 0;
        }
        return switch (draft.spec(service).mode()) {
            case Mode.Replicated(int replicas) -> replicas;
            case Mode.ReplicatedJob(int _, int completions) -> completions;
            case Mode.Global _, Mode.GlobalJob _ -> 0;
        };
    }

    private static String describe(int permanentFailures, SlotRolloutStates slots) {
        var example = slots.all().stream()
                .filter(slotState -> slotState.stage() == SlotRolloutState.Stage.FAILED_FOR_GOOD)
                .findFirst()
                .orElseThrow();
        var count = permanentFailures == 1 ? "1 task failed to start" : permanentFailures + " tasks failed to start";
        // The newest task may just be waiting to restart, so prefer the failed task's error.
        return count
                + example.failure()
                        .flatMap(RolloutOutcome::reason)
                        .or(() -> reason(example.place().newest()))
                        .map(message -> ": " + message)
                        .orElse("");
    }

    private static Optional<String> reason(Task task) {
        return task.status().error().or(task::waiting);
    }
}
