package io.stackctl.reconcile;

import io.stackctl.cluster.Progress;
import io.stackctl.cluster.Service;
import io.stackctl.cluster.Task;
import io.stackctl.reconcile.SlotRolloutState.Evidence;
import io.stackctl.reconcile.SlotRolloutState.Stage;
import io.stackctl.rollout.SlotHealth;
import io.stackctl.schedule.Place;
import io.stackctl.spec.ServiceSpec;
import java.util.Optional;

/**
 * Decides what an updated slot shows about the spec being rolled out. Unlike a rollout's failure count, this covers the
 * tasks of earlier rollouts to the same spec, so a retry does not forget that the spec fails.
 */
final class SlotEvidence {
    private SlotEvidence() {}

    static SlotRolloutState ofLiveTask(
            TickDraft draft,
            Service service,
            Progress.Rolling rolling,
            BrokenSlots broken,
            SlotRolloutState slot,
            Task task) {
        if (slot.stage() == Stage.LEFT_OUT || !SlotHealth.isLongRunning(draft.spec(service))) {
            return slot;
        }
        Place place = slot.place();
        boolean onProbation = RolloutMonitor.isOnProbation(draft, service, place, task);
        boolean blocked = slot.stage() != Stage.DONE && broken.isBlocked(place, task);
        Stage stage = slot.stage();
        boolean recovering = stage == Stage.DONE && onProbation && SlotHealth.restarts(task) > 0;
        if (recovering || (stage == Stage.IN_WORK && blocked)) {
            stage = Stage.WATCHED;
        }

        if (BrokenSlots.wasAlreadyBroken(place, task)) {
            if (onProbation && task.attempts().early() > 1) {
                stage = Stage.FAILED_FOR_GOOD;
            } else if (stage == Stage.IN_WORK && broken.isStalled(task)) {
                stage = Stage.WATCHED;
            }
            return new SlotRolloutState(place, stage, Optional.empty(), Evidence.UNRELATED);
        }
        if (onProbation && LateCrashes.isPersistent(draft, service, rolling, place, task)) {
            stage = Stage.FAILED_FOR_GOOD;
        }
        boolean unavailable = stage != Stage.DONE && !blocked && !Replacement.isServing(draft, task);
        boolean hadItsChance =
                stage == Stage.FAILED_FOR_GOOD || !RolloutMonitor.createdByRollout(draft, service, rolling, task);
        boolean suspect = onProbation || (unavailable && hadItsChance);
        return new SlotRolloutState(place, stage, slot.failure(), suspect ? Evidence.SUSPECT : Evidence.NONE);
    }

    static SlotRolloutState ofEndedTask(ServiceSpec spec, SlotRolloutState slot, Task task) {
        if (BrokenSlots.wasAlreadyBroken(slot.place(), task)) {
            return new SlotRolloutState(slot.place(), slot.stage(), Optional.empty(), Evidence.UNRELATED);
        }
        if (slot.stage() == Stage.FAILED_FOR_GOOD && SlotHealth.isLongRunning(spec) && SlotHealth.crashed(spec, task)) {
            return new SlotRolloutState(slot.place(), slot.stage(), slot.failure(), Evidence.SUSPECT);
        }
        return slot;
    }
}
