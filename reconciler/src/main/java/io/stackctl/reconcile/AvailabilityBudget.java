package io.stackctl.reconcile;

import io.stackctl.cluster.Phase;
import io.stackctl.cluster.Progress;
import io.stackctl.cluster.Service;
import io.stackctl.cluster.Task;
import io.stackctl.reconcile.SlotRolloutState.Evidence;
import io.stackctl.reconcile.SlotRolloutState.Stage;
import io.stackctl.release.rollback.Rollbacks;
import io.stackctl.rollout.SlotHealth;
import io.stackctl.spec.Rollout;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * How many serving tasks one step of a rollout may begin to replace.
 *
 * @param withdraws whether the replacements that have already begun exceed the budget
 * @param failure the task that fails the rollout if only serving slots are left; empty while the spec may still recover
 */
record AvailabilityBudget(int servingSlots, boolean withdraws, Optional<Task> failure) {
    private static final AvailabilityBudget UNLIMITED =
            new AvailabilityBudget(Integer.MAX_VALUE, false, Optional.empty());
    private static final AvailabilityBudget WAIT = new AvailabilityBudget(0, false, Optional.empty());

    /** How many slots may fail. During a canary, the failure ratio applies to the canary's slots only. */
    static double maxFailures(Service service, Progress.Rolling rolling, Rollout policy) {
        int coveredSlots = Math.min(rolling.slots(), service.canary().orElse(Integer.MAX_VALUE));
        return policy.maxFailureRatio() * Math.max(1, coveredSlots);
    }

    static AvailabilityBudget of(TickDraft draft, Service service, Progress.Rolling rolling, SlotRolloutStates slots) {
        Rollout policy = RolloutMonitor.policy(draft, service, rolling);
        double maxFailures = maxFailures(service, rolling, policy);
        if (policy.onFailure() == Rollout.OnFailure.CONTINUE || !SlotHealth.isLongRunning(draft.spec(service))) {
            return UNLIMITED;
        }
        List<SlotRolloutState> suspects = slots.suspects();
        if (suspects.size() > maxFailures) {
            long lost = suspects.stream()
                    .filter(slot -> slot.stage() == Stage.FAILED_FOR_GOOD)
                    .count();
            return new AvailabilityBudget(
                    0, true, lost > maxFailures ? Optional.of(slots.firstFailedTask()) : Optional.empty());
        }
        boolean proven = slots.all().stream()
                .anyMatch(slot -> slot.stage() == Stage.DONE && !mayRepeatCrash(draft, service, slot));
        return proven ? UNLIMITED : ofUnprovenSpec(draft, service, slots, maxFailures);
    }

    /**
     * The spec has not worked in any slot yet. Its failures may be tolerated, or be those of a slot that was already
     * broken, but they never justify stopping the last serving task.
     */
    private static AvailabilityBudget ofUnprovenSpec(
            TickDraft draft, Service service, SlotRolloutStates slots, double maxFailures) {
        Optional<Task> removed = RemovedFailure.of(draft, service);
        Optional<Task> failed = removed;
        int untouched = 0;
        int trials = 0;
        boolean failsInBrokenSlot = false;
        boolean mayRepeatCrash = false;
        boolean undecided = false;
        for (SlotRolloutState slot : slots.all()) {
            boolean serving = Replacement.hasServingTask(draft, slot.place());
            if (!slot.isUpdated()) {
                untouched += serving ? 1 : 0;
                continue;
            }
            Optional<Task> failedHere = failedAfterStart(draft, service, slot);
            boolean open = slot.stage() != Stage.FAILED_FOR_GOOD;
            failed = failed.or(() -> failedHere);
            failsInBrokenSlot |= failedHere.isPresent() && slot.evidence() == Evidence.UNRELATED;
            trials += open && failedHere.isEmpty() && (serving || slot.stage() == Stage.IN_WORK) ? 1 : 0;
            mayRepeatCrash |= mayRepeatCrash(draft, service, slot);
            undecided |= open;
        }
        if (failed.isEmpty()) {
            return mayRepeatCrash ? WAIT : UNLIMITED;
        }
        Optional<Task> failure = undecided ? Optional.empty() : failed;
        if (untouched == 0 || (removed.isPresent() && slots.suspects().size() + 1 > maxFailures)) {
            return new AvailabilityBudget(0, true, failure);
        }
        // One trial in a healthy slot shows whether the slot or the spec is at fault.
        int allowed = failsInBrokenSlot ? Math.clamp(1L - trials, 0, untouched - 1) : untouched - 1;
        return new AvailabilityBudget(allowed, false, failure);
    }

    /** The slot's task of the new spec that crashed or hangs. A task that could not be placed or prepared shows nothing. */
    private static Optional<Task> failedAfterStart(TickDraft draft, Service service, SlotRolloutState slot) {
        if (slot.evidence() == Evidence.NONE) {
            return Optional.empty();
        }
        Task task = slot.place().newest();
        boolean hangs = slot.stage() != Stage.IN_WORK
                && (task.phase() == Phase.STARTING || task.status().unhealthy());
        return SlotHealth.unrecoveredCrash(draft.spec(service), slot.place(), task, draft.now())
                .or(() -> hangs ? Optional.of(task) : Optional.empty());
    }

    /** Whether the slot's new task serves, but has not yet outlived the crashes of the spec that it replaces. */
    private static boolean mayRepeatCrash(TickDraft draft, Service service, SlotRolloutState slot) {
        Task task = slot.place().newest();
        Optional<Instant> since = task.status().runningSince();
        if (since.isEmpty() || !Replacement.isServing(draft, task)) {
            return false;
        }
        Optional<Duration> probation = SlotHealth.inheritedProbation(draft.spec(service), slot.place());
        return probation.isPresent()
                && !Rollbacks.restoresConvergedSpec(draft.state(), service)
                && !SlotRolloutStates.hasPassed(draft, service, since.get().plus(probation.get()));
    }
}
