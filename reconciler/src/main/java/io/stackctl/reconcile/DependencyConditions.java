package io.stackctl.reconcile;

import io.stackctl.cluster.Desired;
import io.stackctl.cluster.NodeId;
import io.stackctl.cluster.Phase;
import io.stackctl.cluster.Progress;
import io.stackctl.cluster.Service;
import io.stackctl.cluster.Slot;
import io.stackctl.cluster.Task;
import io.stackctl.cluster.reason.RolloutCause;
import io.stackctl.reconcile.DependencyGraph.Dependency;
import io.stackctl.release.Release;
import io.stackctl.rollout.IgnoredFailures;
import io.stackctl.rollout.SlotUpdates;
import io.stackctl.schedule.SlotTasks;
import io.stackctl.schedule.Slots;
import io.stackctl.spec.Restart;
import io.stackctl.spec.ServiceSpec;
import io.stackctl.spec.ServiceSpec.Dependencies.Condition;
import io.stackctl.spec.project.ProjectLifecycle;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Decides whether a service meets a {@code depends_on} condition. A service with a cron schedule always does. */
final class DependencyConditions {
    /** Ends the wait for a service that is awaited as a migration but never exits. */
    private static final Duration LONGEST_MIGRATION = Duration.ofHours(24);

    private DependencyConditions() {}

    /** One task of any spec is enough to be started or healthy. A project's service is judged as in a project. */
    static boolean isMetInStack(TickDraft draft, Dependency dependency) {
        Service service = dependency.service();
        if (draft.spec(service).schedule().isPresent()) {
            return true;
        }
        if (ProjectLifecycle.applies(draft.spec(service))) {
            return isMetByCurrentSpec(draft, dependency);
        }
        List<SlotTasks> tasksBySlot = draft.slotIndex(service).tasksBySlot().stream()
                .filter(SlotTasks::inUse)
                .toList();
        if (tasksBySlot.isEmpty()) {
            // Its tasks may be missing only because this tick has reached its change limit.
            return !draft.reachedChangeLimit() && RolloutOutcome.expectedSlots(draft, service) == 0;
        }
        return switch (dependency.condition()) {
            case STARTED -> anyTask(tasksBySlot, DependencyConditions::hasStarted);
            case HEALTHY -> anyTask(tasksBySlot, task -> isHealthy(task) || hasSucceeded(task));
            case COMPLETED ->
                tasksBySlot.size() >= RolloutOutcome.expectedSlots(draft, service)
                        && tasksBySlot.stream()
                                .allMatch(slotTasks -> hasSucceededWithCurrentSpec(draft, service, slotTasks));
        };
    }

    private static boolean anyTask(List<SlotTasks> tasksBySlot, Predicate<Task> matches) {
        return tasksBySlot.stream()
                .anyMatch(slotTasks -> slotTasks.tasks().stream().anyMatch(matches));
    }

    /** The success of an older migration says nothing about the one that was deployed with the waiting service. */
    private static boolean hasSucceededWithCurrentSpec(TickDraft draft, Service service, SlotTasks slotTasks) {
        return slotTasks.tasks().stream()
                .anyMatch(task -> hasSucceeded(task) && !OutdatedTasks.isOutdated(draft, service, task));
    }

    /**
     * Only tasks of the current spec count. During an update, and for {@code COMPLETED}, every slot must meet the
     * condition; otherwise one slot is enough.
     */
    static boolean isMetByCurrentSpec(TickDraft draft, Dependency dependency) {
        Service service = dependency.service();
        if (draft.spec(service).schedule().isPresent()) {
            return true;
        }
        Slots slots = slots(draft, service);
        List<SlotTasks> tasksBySlot = slots.kept().stream()
                .filter(slotTasks ->
                        !isBoundToUnavailableNode(draft, slotTasks) && !awaitsPromotion(draft, service, slotTasks))
                .toList();
        Predicate<SlotTasks> meetsCondition = slotTasks -> slotMeets(draft, service, slotTasks, dependency.condition());
        if (isUpdating(service) || tasksBySlot.isEmpty() || dependency.condition() == Condition.COMPLETED) {
            return slots.missing().isEmpty() && tasksBySlot.stream().allMatch(meetsCondition);
        }
        return tasksBySlot.stream().anyMatch(meetsCondition);
    }

    private static boolean awaitsPromotion(TickDraft draft, Service service, SlotTasks slotTasks) {
        return service.progress() instanceof Progress.Paused paused
                && paused.cause() instanceof RolloutCause.CanaryReady
                && !SlotUpdates.hasSpec(draft.state(), draft.spec(service), slotTasks);
    }

    /** Whether the first attempt of an awaited migration is running. */
    static boolean isRunningToCompletion(TickDraft draft, Dependency dependency) {
        return runningMigration(draft, dependency)
                .anyMatch(task -> task.attempts().total() == 0);
    }

    /** Until when a running migration suspends its dependents' deadlines. Empty if it is not running. */
    static Optional<Instant> migrationLimit(TickDraft draft, Dependency dependency) {
        return runningMigration(draft, dependency)
                .map(task -> task.status().runningSince().orElse(task.notBefore()))
                .min(Comparator.naturalOrder())
                .map(since -> since.plus(LONGEST_MIGRATION));
    }

    /** In a stack, a migration can outlast its own rollout unless it is a job. */
    private static Stream<Task> runningMigration(TickDraft draft, Dependency dependency) {
        Service service = dependency.service();
        if (dependency.condition() != Condition.COMPLETED
                || ProjectLifecycle.applies(draft.spec(service))
                || Release.failure(service).isPresent()) {
            return Stream.empty();
        }
        return draft.state().tasks().of(service.id()).values().filter(DependencyConditions::isHealthy);
    }

    private static boolean isBoundToUnavailableNode(TickDraft draft, SlotTasks slotTasks) {
        return slotTasks.slot() instanceof Slot.OnNode(NodeId node)
                && (!SlotUpdates.isReplaceable(draft.state(), slotTasks) || draft.outOfSync(node));
    }

    /** A paused update counts, except for a canary that waits to be promoted. */
    private static boolean isUpdating(Service service) {
        return switch (service.progress()) {
            case Progress.Rolling _ -> true;
            case Progress.Paused paused ->
                !paused.userRequested() || service.canary().isEmpty();
            case Progress.Settled _, Progress.RolledBack _ -> false;
        };
    }

    private static boolean slotMeets(TickDraft draft, Service service, SlotTasks slotTasks, Condition condition) {
        if (ProjectLifecycle.applies(draft.spec(service)) && ProjectRollout.needsRestart(draft, service, slotTasks)) {
            return false; // Its task ended before this rollout, and has to run again.
        }
        for (Task task : decidingTasks(draft.spec(service), slotTasks, condition)) {
            if (!OutdatedTasks.isOutdated(draft, service, task) && taskMeets(task, condition, draft.now())) {
                return true;
            }
        }
        return false;
    }

    private static List<Task> decidingTasks(ServiceSpec spec, SlotTasks slotTasks, Condition condition) {
        boolean alwaysRestarts = spec.restart().condition() == Restart.Condition.ANY
                && !spec.mode().job();
        if (alwaysRestarts && condition == Condition.COMPLETED) {
            return slotTasks.tasks(); // A completed task is replaced at once, so the slot's history counts too.
        }
        return slotTasks.finalAttempt().map(List::of).orElseGet(slotTasks::occupants);
    }

    private static boolean taskMeets(Task task, Condition condition, Instant now) {
        if (IgnoredFailures.isFinished(task)) {
            return true;
        }
        return switch (condition) {
            case STARTED -> hasStarted(task) || task.phase() == Phase.FAILED || task.awaitsNextRun(now);
            case HEALTHY -> isHealthy(task);
            case COMPLETED -> false;
        };
    }

    /** Whether the service has all of its slots, and no live task fills any of them. */
    static boolean hasEndedInAllSlots(TickDraft draft, Service service) {
        Slots slots = slots(draft, service);
        return slots.missing().isEmpty()
                && slots.kept().stream()
                        .allMatch(slotTasks -> slotTasks.occupants().stream().noneMatch(Task::alive));
    }

    private static Slots slots(TickDraft draft, Service service) {
        return Slots.of(
                service,
                draft.spec(service),
                draft.slotIndex(service).tasksBySlot(),
                draft.state().nodes());
    }

    /** Whether the task's process is known to have started. It does not have to be healthy. */
    private static boolean hasStarted(Task task) {
        if (task.phase() == Phase.STARTING) {
            return task.status().activity().isProcessStarted();
        }
        return mayHaveStarted(task);
    }

    static boolean mayHaveStarted(Task task) {
        return task.phase() == Phase.STARTING || task.status().runningSince().isPresent() || hasSucceeded(task);
    }

    private static boolean isHealthy(Task task) {
        return task.alive() && task.isHealthyInRotation();
    }

    /** A task that is being removed does not count: it ended because it was stopped. */
    private static boolean hasSucceeded(Task task) {
        return IgnoredFailures.isFinished(task) && task.desired() != Desired.REMOVE;
    }
}
