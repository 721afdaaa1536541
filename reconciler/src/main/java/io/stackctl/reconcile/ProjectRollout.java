package io.stackctl.reconcile;

import io.stackctl.cluster.Change;
import io.stackctl.cluster.Desired;
import io.stackctl.cluster.Phase;
import io.stackctl.cluster.Progress;
import io.stackctl.cluster.Service;
import io.stackctl.cluster.StackRevision;
import io.stackctl.cluster.Task;
import io.stackctl.cluster.TaskId;
import io.stackctl.release.Release;
import io.stackctl.release.Scaling;
import io.stackctl.rollout.DrainedServers;
import io.stackctl.rollout.RestartRules;
import io.stackctl.rollout.ScaleUps;
import io.stackctl.rollout.SlotUpdates;
import io.stackctl.schedule.SlotTasks;
import io.stackctl.spec.Restart;
import io.stackctl.spec.ServiceSpec;
import io.stackctl.spec.project.ProjectLifecycle;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * The steps that the rollout of a project's service adds to a rolling update. {@link RolloutOrder} decides when the
 * rollout may proceed.
 */
final class ProjectRollout {
    private ProjectRollout() {}

    /**
     * The release that deployed the current spec of a project's service. Empty for any other service, and after a
     * manual update.
     */
    static Optional<Release> release(TickDraft draft, Service service) {
        ServiceSpec spec = draft.spec(service);
        if (!ProjectLifecycle.applies(spec)) {
            return Optional.empty();
        }
        return Release.of(draft.state(), service).filter(release -> hasDeployedCurrentSpec(draft, release, service));
    }

    /** A later change of only the number of replicas does not matter. */
    private static boolean hasDeployedCurrentSpec(TickDraft draft, Release release, Service service) {
        Optional<ServiceSpec> deployed =
                release.key(service.id()).flatMap(draft.state().specs()::get);
        return deployed.isPresent() && Scaling.only(deployed.get(), draft.spec(service));
    }

    /**
     * Whether the rollout only restarts tasks of a settled revision. A failure is then no reason to roll back to the
     * previous spec.
     */
    static boolean restartsSettledSpec(TickDraft draft, Service service) {
        Optional<Release> release = release(draft, service);
        return release.isPresent()
                && release.get().revision().result() == StackRevision.Result.SETTLED
                && !ScaleUps.canUndo(draft.state(), service);
    }

    /** When the deploy that this rollout belongs to times out. A rollback, or a rollout begun later, has no deadline. */
    static Optional<Instant> deadline(TickDraft draft, Service service, Progress.Rolling rolling) {
        if (rolling.isRollingBack()) {
            return Optional.empty();
        }
        Optional<Instant> deadline =
                release(draft, service).flatMap(release -> release.revision().deadline());
        return deadline.filter(rolling.startedAt()::isBefore);
    }

    /**
     * Gives a new task to each slot for which {@link #needsRestart} is true, and returns whether there was such a slot.
     */
    static boolean restartEndedTasks(TickDraft draft, Service service) {
        boolean restarted = false;
        for (SlotTasks slotTasks : draft.slotIndex(service).tasksBySlot()) {
            if (needsRestart(draft, service, slotTasks)) {
                restarted = true;
                restart(draft, service, slotTasks);
            }
        }
        return restarted;
    }

    /**
     * Whether the slot's up-to-date task ended before the rollout began. An outdated task is left to the rolling
     * update.
     */
    static boolean needsRestart(TickDraft draft, Service service, SlotTasks slotTasks) {
        if (!(service.progress() instanceof Progress.Rolling rolling)) {
            return false;
        }
        boolean createdBeforeRollout = slotTasks.newest().creationOrder().compareTo(rolling.startPosition()) < 0;
        if (!createdBeforeRollout || !RestartRules.isIdleSince(slotTasks, rolling.startedAt())) {
            return false;
        }
        Task ended = slotTasks.finalAttempt().orElse(slotTasks.newest());
        return !OutdatedTasks.isOutdated(draft, service, ended) && SlotUpdates.isReplaceable(draft.state(), slotTasks);
    }

    private static void restart(TickDraft draft, Service service, SlotTasks slotTasks) {
        List<Change> changes = new ArrayList<>();
        if (draft.spec(service).mode().job()) {
            // Completed tasks count toward a job's completions, so remove the tasks of the previous run.
            for (Task task : slotTasks.tasks()) {
                changes.add(new Change.PutTask(TaskShutdown.begin(draft, task, Desired.REMOVE)));
            }
        }
        if (RestartRules.isStoppedByClient(slotTasks.newest())) {
            changes.add(new Change.PutTask(TaskShutdown.begin(draft, slotTasks.newest(), Desired.SHUTDOWN)));
        }
        Optional<TaskId> after = Optional.of(slotTasks.newest().id());
        changes.add(new Change.PutTask(TaskFactory.create(draft, service, slotTasks.slot(), after)));
        draft.put(changes);
    }

    /** Whether nothing runs in the slot or is about to run again, so that replacing its task interrupts nothing. */
    static boolean isIdle(TickDraft draft, Service service, SlotTasks slotTasks) {
        return slotTasks.occupants().stream()
                .allMatch(task -> !task.alive() || awaitsStart(draft, service, slotTasks, task));
    }

    /**
     * Whether the task is not yet allowed to run, and is not merely the replacement for a task that crashed or had to
     * leave its node.
     */
    static boolean awaitsStart(TickDraft draft, Service service, SlotTasks slotTasks, Task task) {
        if (task.desired() != Desired.READY || !task.alive() || task.attempts().total() > 0) {
            return false;
        }
        for (Task other : slotTasks.tasks()) {
            if (isEarlierRun(draft, other, task) && wasInterrupted(draft.spec(service), other, task)) {
                return false;
            }
        }
        return true;
    }

    /** Whether {@code other} ran an equivalent spec before {@code task}, and was not deliberately taken out of service. */
    private static boolean isEarlierRun(TickDraft draft, Task other, Task task) {
        boolean older = other.creationOrder().compareTo(task.creationOrder()) < 0;
        boolean retired = other.desired() == Desired.REMOVE || (!other.alive() && other.isTerminating());
        return older
                && !retired
                && DependencyConditions.mayHaveStarted(other)
                && draft.spec(task).keepsTasksOf(draft.spec(other));
    }

    /** Whether the earlier run had not ended when its successor was created. */
    private static boolean wasInterrupted(ServiceSpec spec, Task earlier, Task successor) {
        Instant lastChange = earlier.status().at();
        if (earlier.alive() || lastChange.isAfter(successor.createdAt())) {
            return true;
        }
        // A task on a lost node is orphaned and replaced in the same tick, if its restart policy allows a replacement.
        boolean restarts = spec.restart().condition() != Restart.Condition.NONE || DrainedServers.appliesTo(spec);
        return restarts && earlier.phase() == Phase.ORPHANED && lastChange.equals(successor.createdAt());
    }
}
