package io.stackctl.reconcile;

import io.stackctl.cluster.Change;
import io.stackctl.cluster.Progress;
import io.stackctl.cluster.Service;
import io.stackctl.cluster.Task;
import io.stackctl.cluster.reason.RolloutCause;
import io.stackctl.plan.TaskCounts;
import io.stackctl.release.Release;
import io.stackctl.rollout.SlotHealth;
import io.stackctl.rollout.SlotUpdates;
import io.stackctl.schedule.Place;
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
            List<Place> crashed = crashedSlots(draft, release, service);
            if (crashed.isEmpty() || !isChangedBy(release, service)) {
                continue;
            }
            // A rollout retries the slots that exhausted their restarts before it began, which only an operator may ask
            // for.
            Instant start = crashed.stream().allMatch(Place::isOccupied)
                    ? draft.now()
                    : release.revision().at();
            changes.add(new Change.PutService(service.with(reopened(draft, service, start))));
        }
        return changes;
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

    private static List<Place> crashedSlots(TickDraft draft, Release release, Service service) {
        ServiceSpec spec = draft.spec(service);
        if (service.stopped() || !SlotHealth.isKeptRunning(spec)) {
            return List.of();
        }
        List<Place> crashed = new ArrayList<>();
        for (Place place : draft.slotIndex(service).places()) {
            Task task = place.isOccupied() ? place.occupants().getLast() : place.newest();
            if (!place.inUse()
                    || OutdatedTasks.isOutdated(draft, service, task)
                    || !SlotUpdates.isReplaceable(draft.state(), place)) {
                continue;
            }
            boolean recovering = task.occupiesSlot()
                    && SlotHealth.restarts(task) > 0
                    && SlotHealth.isOnProbation(spec, place, task, draft.now());
            boolean gaveUp = task.phase().failure()
                    && task.status().at().isAfter(release.revision().at());
            if (recovering || gaveUp) {
                crashed.add(place);
            }
        }
        return crashed;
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
