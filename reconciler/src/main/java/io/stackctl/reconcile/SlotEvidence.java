package io.stackctl.reconcile;

import io.stackctl.cluster.Progress;
import io.stackctl.cluster.Service;
import io.stackctl.cluster.Task;
import io.stackctl.reconcile.SlotRolloutState.Stage;
import io.stackctl.release.Rollbacks;
import io.stackctl.rollout.SlotAvailability.State;
import io.stackctl.rollout.SlotHealth;
import io.stackctl.schedule.SlotTasks;
import java.time.Instant;
import java.util.Optional;

/**
 * Adds what only a rollout knows to the availability of an updated slot. Unlike the failure count, this covers the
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
        SlotTasks slotTasks = slot.slotTasks();
        boolean onProbation = RolloutMonitor.isOnProbation(draft, service, slotTasks, task);
        boolean blocked = slot.stage() != Stage.DONE && broken.isBlocked(slotTasks, task);
        Stage stage = slot.stage();
        boolean recovering = stage == Stage.DONE && onProbation && SlotHealth.restarts(task) > 0;
        if (recovering || (stage == Stage.IN_WORK && blocked)) {
            stage = Stage.WATCHED;
        }

        if (slot.wasAlreadyBroken()) {
            if (onProbation && task.attempts().early() > 1) {
                stage = Stage.FAILED_FOR_GOOD;
            } else if (stage == Stage.IN_WORK && broken.isStalled(task)) {
                stage = Stage.WATCHED;
            }
        } else if (onProbation && LateCrashes.isPersistent(draft, service, rolling, slotTasks, task)) {
            stage = Stage.FAILED_FOR_GOOD;
        }
        State state =
                onProbation ? State.FAILING : blocked ? State.ABSENT : stateIn(stage, draft, service, rolling, slot);
        return new SlotRolloutState(slot.availability().with(state), stage, slot.failure());
    }

    private static State stateIn(
            Stage stage, TickDraft draft, Service service, Progress.Rolling rolling, SlotRolloutState slot) {
        Task task = slot.availability().task();
        boolean serves = Replacement.isServing(draft, task);
        if (serves && mayRepeatCrash(draft, service, slot.slotTasks())) {
            return State.ON_TRIAL;
        }
        if (stage == Stage.DONE || serves) {
            return stage == Stage.DONE ? State.PROVEN : State.MONITORED;
        }
        boolean hadItsChance = stage == Stage.FAILED_FOR_GOOD
                || (stage == Stage.WATCHED && slot.wasAlreadyBroken())
                || !RolloutMonitor.createdByRollout(draft, service, rolling, task);
        return hadItsChance ? State.FAILING : State.STARTING;
    }

    private static boolean mayRepeatCrash(TickDraft draft, Service service, SlotTasks slotTasks) {
        Optional<Instant> trialEnd = SlotHealth.inheritedProbation(draft.spec(service), slotTasks)
                .flatMap(probation -> slotTasks.newest().status().runningSince().map(since -> since.plus(probation)));
        return trialEnd.isPresent()
                && !Rollbacks.restoresConvergedSpec(draft.state(), service)
                && !SlotRolloutStates.hasPassed(draft, service, trialEnd.get());
    }
}
