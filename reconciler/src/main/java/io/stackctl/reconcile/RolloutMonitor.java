package io.stackctl.reconcile;

import io.stackctl.cluster.Phase;
import io.stackctl.cluster.Progress;
import io.stackctl.cluster.Service;
import io.stackctl.cluster.StackRevision;
import io.stackctl.cluster.Task;
import io.stackctl.release.Release;
import io.stackctl.rollout.SlotHealth;
import io.stackctl.rollout.WorkerExits;
import io.stackctl.schedule.SlotTasks;
import io.stackctl.spec.Restart;
import io.stackctl.spec.Rollout;
import io.stackctl.spec.ServiceSpec;
import io.stackctl.spec.project.ProjectLifecycle;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;

/** Monitors the tasks that a rollout created. */
final class RolloutMonitor {
    private RolloutMonitor() {}

    /** The update or rollback configuration that applies to this rollout. */
    static Rollout policy(TickDraft draft, Service service, Progress.Rolling rolling) {
        return switch (rolling.direction()) {
            case FORWARD ->
                withDeployOverride(draft, service, draft.spec(service).update());
            case BACK -> draft.spec(service).rollback();
        };
    }

    /** For rollouts that a deploy started, {@code deploy --on-failure} or a deploy's default overrides the service's spec. */
    private static Rollout withDeployOverride(TickDraft draft, Service service, Rollout update) {
        return Release.of(draft.state(), service)
                // Check the cheap conditions first: a stack may have a thousand services to scan.
                .filter(release -> (update.onFailureUnset()
                                || release.revision().onFailure().isPresent()
                                || release.revision().restores().isPresent()
                                || release.revision().awaitsPreDeploy())
                        && release.controlsRolloutOf(service))
                .map(release -> update.with(release.onFailure(draft.spec(service))))
                .orElse(update);
    }

    /**
     * The release that a failure of this service rolls back. Empty if the rollout is not part of a release, or the
     * stack never settled.
     */
    static Optional<Release> releaseToRollBack(TickDraft draft, Service service) {
        return Release.of(draft.state(), service)
                .filter(release -> release.rollbackTarget().isPresent()
                        && (release.controlsRolloutOf(service) || isInFailedRelease(release, service)));
    }

    /**
     * Whether another service has made this service's release fail in this tick. The release's rollback covers this
     * service too, so it must not roll back on its own.
     */
    private static boolean isInFailedRelease(Release release, Service service) {
        return release.revision().result() == StackRevision.Result.FAILED
                && release.key(service.id()).isPresent()
                && release.changes(service.id());
    }

    /**
     * Whether a deploy began this rollout only to give failed replicas of an unchanged service another attempt. There is then
     * nothing to pause or roll back.
     */
    static boolean onlyRetries(TickDraft draft, Service service, Progress.Rolling rolling) {
        ServiceSpec spec = draft.spec(service);
        if (rolling.isRollingBack()
                || !service.updatedAt().isBefore(rolling.startedAt())
                || ProjectLifecycle.applies(spec)
                || !SlotHealth.isKeptRunning(spec)) {
            return false;
        }
        return Release.of(draft.state(), service)
                        .filter(release -> hasConverged(release, service))
                        .isPresent()
                && draft.slotIndex(service).tasksBySlot().stream()
                        .flatMap(slotTasks -> slotTasks.occupants().stream())
                        .noneMatch(task -> OutdatedTasks.isOutdated(draft, service, task));
    }

    private static boolean hasConverged(Release release, Service service) {
        boolean unchanged = release.revision().result() == StackRevision.Result.SETTLED
                || (!release.changes(service.id())
                        && service.updatedAt().isBefore(release.revision().at())
                        && !release.revision().awaitsPreDeploy());
        return unchanged
                && release.key(service.id())
                        .map(release.cluster()::spec)
                        .filter(release.cluster().spec(service)::equals)
                        .isPresent();
    }

    /** Whether the rollout created this task. */
    static boolean createdByRollout(TickDraft draft, Service service, Progress.Rolling rolling, Task task) {
        return task.creationOrder().compareTo(rolling.startPosition()) >= 0
                && !OutdatedTasks.isOutdated(draft, service, task);
    }

    /** Whether the task follows a crash and has not recovered yet. Schedules a tick for when it will have. */
    static boolean isOnProbation(TickDraft draft, Service service, SlotTasks slotTasks, Task task) {
        Optional<Duration> probation = SlotHealth.probation(draft.spec(service), slotTasks, task);
        if (probation.isEmpty()) {
            return false;
        }
        Optional<Instant> since = task.status().runningSince();
        return since.isEmpty()
                || !SlotRolloutStates.hasPassed(draft, service, since.get().plus(probation.get()));
    }

    /**
     * Whether the task ended on its own before it served, within the monitor period, or before it had recovered from an
     * earlier crash. A successful exit also counts, unless the restart policy lets tasks complete or runs them periodically,
     * or a project's worker has made it on purpose.
     */
    static boolean endedEarly(
            TickDraft draft, Service service, Progress.Rolling rolling, SlotTasks slotTasks, Task task) {
        if (!countsAsFailure(draft.spec(service), slotTasks, task)
                || !isJudgedByRollout(draft, service, rolling, task)) {
            return false;
        }
        if (task.phase().failure()
                && SlotHealth.isOnProbation(
                        draft.spec(service), slotTasks, task, task.status().at())) {
            return true;
        }
        var monitor = policy(draft, service, rolling).monitor();
        return task.status()
                .runningSince()
                .map(since -> !task.status().at().isAfter(since.plus(monitor)))
                .orElse(true);
    }

    /** A retry also judges the restarts that it found waiting or running. */
    private static boolean isJudgedByRollout(TickDraft draft, Service service, Progress.Rolling rolling, Task task) {
        return createdByRollout(draft, service, rolling, task)
                || (SlotHealth.restarts(task) > 0 && onlyRetries(draft, service, rolling));
    }

    private static boolean countsAsFailure(ServiceSpec spec, SlotTasks slotTasks, Task task) {
        return task.phase().failure()
                || (task.phase() == Phase.COMPLETE
                        && !spec.mode().job()
                        && spec.restart().condition() == Restart.Condition.ANY
                        && !spec.restart().periodic()
                        && !WorkerExits.isIntended(spec, slotTasks, task));
    }
}
