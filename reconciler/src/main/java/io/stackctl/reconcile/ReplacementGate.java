package io.stackctl.reconcile;

import io.stackctl.cluster.Progress;
import io.stackctl.cluster.Service;
import io.stackctl.cluster.Task;
import io.stackctl.rollout.MoveBudget;
import io.stackctl.rollout.SlotAvailability;
import io.stackctl.rollout.SlotAvailability.State;
import io.stackctl.schedule.Place;
import io.stackctl.schedule.Slots;
import io.stackctl.spec.Mode;
import io.stackctl.spec.Rollout;
import java.util.List;
import java.util.Optional;

/**
 * Decides whether a serving task may be replaced now, whatever the cause: an update, a rollback, a drain, a label or a
 * rebalance. An instance is valid for one service in one stage.
 */
final class ReplacementGate {
    private final TickDraft draft;
    private final Service service;

    // Both are computed on demand, because most ticks replace nothing.
    private Optional<Permits> permits = Optional.empty();
    private Optional<MoveBudget> moves = Optional.empty();

    /** {@code slots} is what the parallelism leaves, and {@code servingSlots} what the failures allow. */
    private record Permits(int slots, int servingSlots) {}

    ReplacementGate(TickDraft draft, Service service) {
        this.draft = draft;
        this.service = service;
    }

    /** For a rollout that has already classified its slots. */
    ReplacementGate(TickDraft draft, Service service, SlotRolloutStates slots, AvailabilityBudget budget) {
        this(draft, service);
        permits = Optional.of(ofRollout(slots, budget));
    }

    /** A slot that serves nothing, as on a lost node, is never held back. */
    boolean admits(Place place) {
        return !Replacement.hasServingTask(draft, place)
                || (permits().slots() > 0 && permits().servingSlots() > 0);
    }

    /** Counts a replacement that was admitted. */
    void begin(Place place) {
        if (Replacement.hasServingTask(draft, place)) {
            permits = Optional.of(new Permits(permits().slots() - 1, permits().servingSlots() - 1));
        }
    }

    /** How many of the outdated slots may be updated now, if those that serve nothing come first. */
    int updatable(List<Place> outdated) {
        long unavailable = outdated.stream()
                .filter(place -> !Replacement.hasServingTask(draft, place))
                .count();
        return (int) Math.min(permits().slots(), unavailable + permits().servingSlots());
    }

    /** Whether a replacement that was admitted may still take over. A rollout withdraws those that may not. */
    boolean allowsHandover(Task old, Task next) {
        return !Replacement.isServing(draft, old)
                || service.progress() instanceof Progress.Rolling
                || moves().allowsHandover(next);
    }

    /** The order of the service's current spec, which may be newer than that of its tasks. */
    Rollout.Order order() {
        return draft.spec(service).order(policy());
    }

    private Rollout policy() {
        return service.progress() instanceof Progress.Rolling rolling
                ? RolloutMonitor.policy(draft, service, rolling)
                : draft.spec(service).update();
    }

    /**
     * The slots of a global service that keep serving on nodes that its constraints now exclude, until its tasks work on
     * the others. A drained node's task is not replaced, so it is not kept.
     */
    List<Place> retainedSlots(Slots slots) {
        if (!(draft.spec(service).mode() instanceof Mode.Global)) {
            return List.of();
        }
        List<Place> leaving =
                slots.surplus().stream().filter(this::servesOnUndrainedNode).toList();
        if (leaving.isEmpty()) {
            return leaving;
        }
        MoveBudget others = budgetOf(slots.kept());
        int failing = others.count(State.FAILING);
        boolean stopsFirst = order() == Rollout.Order.STOP_FIRST && leaving.size() <= MoveBudget.freeSlots(policy(), 0);
        if (failing > 0 ? others.ignoresFailures() : stopsFirst) {
            return List.of();
        }
        boolean unproven = !slots.missing().isEmpty() || others.slots().stream().anyMatch(ReplacementGate::isUnproven);
        boolean updating =
                service.progress() instanceof Progress.Rolling || service.progress() instanceof Progress.Paused;
        return unproven && (updating || others.count(State.PROVEN) == 0) ? leaving : List.of();
    }

    private static boolean isUnproven(SlotAvailability slot) {
        return slot.state() == State.ABSENT ? SlotAvailability.lacksNode(slot.task()) : slot.state() != State.PROVEN;
    }

    private boolean servesOnUndrainedNode(Place place) {
        return place.occupants().size() == 1
                && Replacement.hasServingTask(draft, place)
                && !Replacement.isOnDrainedNode(draft, place);
    }

    private Permits permits() {
        if (permits.isEmpty()) {
            permits = Optional.of(computePermits());
        }
        return permits.get();
    }

    private Permits computePermits() {
        if (service.progress() instanceof Progress.Rolling rolling
                && !draft.spec(service).mode().job()) {
            var slots = SlotRolloutStates.of(draft, service, rolling);
            return ofRollout(slots, AvailabilityBudget.of(draft, service, rolling, slots));
        }
        return new Permits(
                moves().freeSlots(task -> SlotRolloutStates.serves(draft, service, task)), moves().servingSlots());
    }

    private Permits ofRollout(SlotRolloutStates slots, AvailabilityBudget budget) {
        long inProgress =
                slots.all().stream().filter(SlotRolloutState::usesParallelism).count();
        return new Permits(MoveBudget.freeSlots(policy(), inProgress), budget.servingSlots());
    }

    private MoveBudget moves() {
        if (moves.isEmpty()) {
            moves = Optional.of(budgetOf(draft.slotIndex(service).places()));
        }
        return moves.get();
    }

    private MoveBudget budgetOf(List<Place> places) {
        var budget = MoveBudget.of(draft.spec(service), places, node -> draft.isLost(Optional.of(node)), draft.now());
        budget.changesAt().ifPresent(time -> draft.wakeAt(service, time));
        return budget;
    }
}
