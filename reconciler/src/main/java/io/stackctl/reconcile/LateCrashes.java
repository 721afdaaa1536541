package io.stackctl.reconcile;

import io.stackctl.cluster.Change;
import io.stackctl.cluster.Progress;
import io.stackctl.cluster.Service;
import io.stackctl.cluster.Task;
import io.stackctl.cluster.reason.RolloutCause;
import io.stackctl.cluster.reason.WaitReason;
import io.stackctl.plan.TaskCounts;
import io.stackctl.release.Release;
import io.stackctl.rollout.IgnoredFailures;
import io.stackctl.rollout.ProgressDeadline;
import io.stackctl.rollout.SlotHealth;
import io.stackctl.rollout.SlotUpdates;
import io.stackctl.rollout.Thresholds;
import io.stackctl.schedule.SlotTasks;
import io.stackctl.spec.ServiceSpec;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Checks a release that is about to succeed. A service can finish its rollout and then crash while others are still being
 * updated. Its rollout is then reopened, and either sees the tasks recover or applies the failure action.
 */
final class LateCrashes {

    private LateCrashes() {}

    /** The changes that reopen rollouts; empty if the release may end. */
    static List<Change> reopenRollouts(TickDraft draft, Release release) {
        List<Service> services = ReleaseTransitions.awaitedServices(release);
        if (!services.stream().allMatch(LateCrashes::hasSucceeded)) {
            return List.of();
        }
        List<Change> changes = new ArrayList<>();
        for (Service before : services) {
            Service service = draft.state().services().get(before.id()).orElseThrow();
            List<SlotTasks> crashed = crashedSlots(draft, release, service);
            if (crashed.isEmpty() || !isChangedBy(release, service)) {
                continue;
            }
            // A rollout retries the slots that exhausted their restarts before it began, which only an operator may ask
            // for.
            Instant start = crashed.stream().allMatch(SlotTasks::isOccupied)
                    ? draft.now()
                    : release.revision().at();
            changes.add(new Change.PutService(service.with(reopened(draft, service, start))));
        }
        return List.copyOf(changes);
    }

    /**
     * Whether the slot keeps crashing after its monitor period, and no service that it might be waiting for is still
     * starting. A rollout that tolerates failures then gives up before the progress deadline.
     */
    static boolean isPersistent(
            TickDraft draft, Service service, Progress.Rolling rolling, SlotTasks slotTasks, Task task) {
        ServiceSpec spec = draft.spec(service);
        if (task.attempts().early() < Thresholds.CRASH_LOOP) {
            return false;
        }
        Task crash = SlotHealth.previousExit(slotTasks, task).orElse(null);
        if (crash == null || SlotHealth.lifetime(crash).compareTo(spec.update().monitor()) <= 0) {
            return false;
        }
        Instant graceStart = crash.status().at().minus(ProgressDeadline.forLateCrashes(spec));
        if (rolling.startedAt().isAfter(graceStart)) {
            return false;
        }
        draft.keepAwake(service); // A change to another service does not trigger an examination.
        return draft.state()
                .services()
                .values()
                .filter(other ->
                        other.stack().equals(service.stack()) && !other.id().equals(service.id()))
                .filter(other -> draft.spec(other).schedule().isEmpty())
                .flatMap(other -> draft.state().tasks().of(other.id()).values())
                .noneMatch(other -> wasStartingAfter(draft, other, graceStart));
    }

    /** A task that crashes too or waits for a dependency does not count, or two services would wait for each other. */
    private static boolean wasStartingAfter(TickDraft draft, Task task, Instant time) {
        if (SlotHealth.restarts(task) > 1 || task.waitsFor(WaitReason.Dependency.class)) {
            return false;
        }
        if (!SlotHealth.isLongRunning(draft.spec(task))) {
            return task.alive() || task.status().at().isAfter(time);
        }
        Instant startedBy = task.status().runningSince().orElseGet(() -> ProgressDeadline.of(draft.spec(task), task));
        return task.occupiesSlot() && time.isBefore(startedBy);
    }

    private static boolean hasSucceeded(Service service) {
        return switch (service.progress()) {
            case Progress.Settled _, Progress.RolledBack _ -> true;
            case Progress.Paused paused -> paused.cause() instanceof RolloutCause.CanaryReady;
            case Progress.Rolling _ -> false;
        };
    }

    private static boolean isChangedBy(Release release, Service service) {
        boolean changed = release.changes(service.id())
                || !service.updatedAt().isBefore(release.revision().at());
        return changed && release.controlsRolloutOf(service);
    }

    private static List<SlotTasks> crashedSlots(TickDraft draft, Release release, Service service) {
        ServiceSpec spec = draft.spec(service);
        if (service.stopped() || !SlotHealth.isKeptRunning(spec)) {
            return List.of();
        }
        List<SlotTasks> crashed = new ArrayList<>();
        for (SlotTasks slotTasks : draft.slotIndex(service).tasksBySlot()) {
            Task task = slotTasks.isOccupied() ? slotTasks.occupants().getLast() : slotTasks.newest();
            if (!slotTasks.inUse()
                    || OutdatedTasks.isOutdated(draft, service, task)
                    || !SlotUpdates.isReplaceable(draft.state(), slotTasks)) {
                continue;
            }
            boolean recovering = task.occupiesSlot()
                    && SlotHealth.restarts(task) > 0
                    && SlotHealth.isOnProbation(spec, slotTasks, task, draft.now());
            boolean gaveUp = task.phase().failure()
                    && !IgnoredFailures.isMarked(task)
                    && task.status().at().isAfter(release.revision().at());
            if (recovering || gaveUp) {
                crashed.add(slotTasks);
            }
        }
        return List.copyOf(crashed);
    }

    private static Progress reopened(TickDraft draft, Service service, Instant start) {
        Optional<RolloutCause> rollbackCause = service.progress() instanceof Progress.RolledBack rolledBack
                ? Optional.of(rolledBack.cause())
                : Optional.empty();
        return new Progress.Rolling(
                rollbackCause.isPresent() ? Progress.Direction.BACK : Progress.Direction.FORWARD,
                start,
                ReleaseTransitions.afterThisTick(draft),
                rollbackCause,
                TaskCounts.wanted(draft.state(), draft.spec(service)));
    }
}
