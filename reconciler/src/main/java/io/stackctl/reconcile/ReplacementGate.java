package io.stackctl.reconcile;

import io.stackctl.cluster.Desired;
import io.stackctl.cluster.Phase;
import io.stackctl.cluster.Progress;
import io.stackctl.cluster.Service;
import io.stackctl.cluster.Task;
import io.stackctl.cluster.reason.RolloutCause;
import io.stackctl.rollout.ProgressDeadline;
import io.stackctl.rollout.ReplacementBudget;
import io.stackctl.rollout.ReplacementBudget.Updatable;
import io.stackctl.rollout.SlotAvailability;
import io.stackctl.rollout.SlotAvailability.State;
import io.stackctl.rollout.SlotHealth;
import io.stackctl.rollout.SlotWait.Turn;
import io.stackctl.schedule.SlotTasks;
import io.stackctl.schedule.Slots;
import io.stackctl.spec.Mode;
import io.stackctl.spec.Rollout;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Decides whether a serving task may be replaced now, whatever the cause: an update, a rollback, a drain, a label or a
 * rebalance. Each rule is a {@link Turn}, and has an answer for a move, for an update and for a handover. An instance is
 * valid for one service in one stage.
 */
final class ReplacementGate {
    /** Each holds an address and is scheduled again in every tick, so a spec that fits nowhere is not tried in all slots. */
    private static final int MAX_UNPLACED_UPDATES = 16;

    private final TickDraft draft;
    private final Service service;

    private int begun;

    // Both are computed on demand, because most ticks replace nothing.
    private Optional<Permits> permits = Optional.empty();
    private Optional<ReplacementBudget> moves = Optional.empty();

    /** {@code slots} is what the parallelism leaves, and {@code servingSlots} what the failures allow. */
    private record Permits(int slots, int servingSlots) {}

    ReplacementGate(TickDraft draft, Service service) {
        this.draft = draft;
        this.service = service;
    }

    /** For a rollout that has already classified its slots. */
    ReplacementGate(TickDraft draft, Service service, SlotRolloutStates slots, Updatable budget) {
        this(draft, service);
        permits = Optional.of(ofRollout(slots, budget));
    }

    static Updatable updatable(TickDraft draft, Service service, ReplacementBudget budget) {
        return budget.updatable(
                slotTasks -> Replacement.hasServingTask(draft, slotTasks), RemovedFailure.of(draft, service));
    }

    /** A slot that serves nothing, as on a lost node, is never held back. */
    boolean admits(SlotTasks slotTasks) {
        return !Replacement.hasServingTask(draft, slotTasks)
                || Stream.of(Turn.values()).noneMatch(rule -> holdsMove(rule, slotTasks));
    }

    private boolean holdsMove(Turn rule, SlotTasks slotTasks) {
        return switch (rule) {
            case PLACEMENT -> false; // The old task serves until the handover.
            case FAILURES ->
                begun >= permits().servingSlots()
                        || (!isReplacedByRollout(slotTasks.occupants().getFirst()) && begun >= moves().movable());
            case PARALLELISM -> begun >= permits().slots();
            case PAUSE -> awaitsResume(slotTasks);
        };
    }

    /** Counts a replacement that was admitted. */
    void begin(SlotTasks slotTasks) {
        begun += Replacement.hasServingTask(draft, slotTasks) ? 1 : 0;
    }

    /** How many of the outdated slots may be updated now, if those that serve nothing come first. */
    int updatable(List<SlotTasks> outdated) {
        long unavailable = outdated.stream()
                .filter(slotTasks -> !Replacement.hasServingTask(draft, slotTasks))
                .count();
        return (int) Stream.of(Turn.values())
                .mapToLong(rule -> updatesAllowedBy(rule, unavailable))
                .min()
                .orElseThrow();
    }

    private long updatesAllowedBy(Turn rule, long unavailable) {
        return switch (rule) {
            case PLACEMENT -> fitsNowhere() ? unavailable : Integer.MAX_VALUE;
            case FAILURES -> unavailable + permits().servingSlots();
            case PARALLELISM -> permits().slots();
            case PAUSE -> Integer.MAX_VALUE; // The updater takes no step in a paused rollout.
        };
    }

    private boolean fitsNowhere() {
        return policy().onFailure() != Rollout.OnFailure.CONTINUE
                && unplaced()
                                .filter(slotTasks ->
                                        isUpdating(slotTasks) && !Replacement.isOnDrainedNode(draft, slotTasks))
                                .count()
                        >= MAX_UNPLACED_UPDATES;
    }

    /** Whether a replacement that was admitted may still take over. A rollout withdraws its own if they may not. */
    boolean allowsHandover(Task old, Task next) {
        return !Replacement.isServing(draft, old)
                || Stream.of(Turn.values()).noneMatch(rule -> holdsHandover(rule, old, next));
    }

    private boolean holdsHandover(Turn rule, Task old, Task next) {
        return switch (rule) {
            // This replacement needs the old task's address, but would probably find no node either.
            case PLACEMENT -> next.node().isEmpty() && unplaced().findAny().isPresent();
            case FAILURES -> !isReplacedByRollout(old) && !moves().allowsHandover(next);
            case PARALLELISM -> collidesWithRetry(next);
            case PAUSE -> false; // A pause only keeps further replacements from beginning.
        };
    }

    /** Any other task is only moving, even during a rollout. */
    boolean isReplacedByRollout(Task task) {
        return service.progress() instanceof Progress.Rolling && isOutdated(task);
    }

    /** A paused rollout updates no further slot, unless it was complete but for those, or a drain needs that. */
    private boolean awaitsResume(SlotTasks slotTasks) {
        return service.progress() instanceof Progress.Paused paused
                && !(paused.cause() instanceof RolloutCause.TasksNotStarted)
                && isUpdating(slotTasks)
                && !Replacement.isOnDrainedNode(draft, slotTasks);
    }

    private boolean isUpdating(SlotTasks slotTasks) {
        return !Replacement.pendingReplacements(draft, service, slotTasks).isEmpty();
    }

    private Stream<SlotTasks> unplaced() {
        return draft.slotIndex(service).tasksBySlot().stream()
                .filter(slotTasks -> SlotAvailability.lacksNode(slotTasks.newest())
                        && slotTasks.occupants().size() > 1);
    }

    /** A failed replacement gives up its share of the parallelism, but its next attempt can still stop the old task. */
    private boolean collidesWithRetry(Task next) {
        if (next.after().isEmpty() || policy().parallelism() == 0) {
            return false;
        }
        List<Task> starting = draft.slotIndex(service).tasksBySlot().stream()
                .filter(this::isDownForHandover)
                .map(SlotTasks::newest)
                .toList();
        return starting.size() >= policy().parallelism()
                && (SlotHealth.restarts(next) > 0 || starting.stream().anyMatch(task -> SlotHealth.restarts(task) > 0));
    }

    private boolean isDownForHandover(SlotTasks slotTasks) {
        Task task = slotTasks.newest();
        if (task.after().isEmpty() || !task.alive() || Replacement.hasServingTask(draft, slotTasks)) {
            return false;
        }
        boolean followsCrash = slotTasks.tasks().stream()
                .anyMatch(other ->
                        other.id().equals(task.after().get()) && other.phase().failure());
        return !followsCrash
                && task.occupiesSlot()
                && task.node().isPresent()
                && !draft.isLost(task.node())
                && !SlotRolloutStates.hasPassed(
                        draft, service, ProgressDeadline.of(draft.spec(service), slotTasks, task));
    }

    /** The settings of the service's current spec, which may be newer than that of its tasks. */
    Rollout policy() {
        return service.progress() instanceof Progress.Rolling rolling
                ? RolloutMonitor.policy(draft, service, rolling)
                : draft.spec(service).update();
    }

    /**
     * The surplus slots that keep serving for now. Those of a global service stay on nodes that its constraints now
     * exclude, until its tasks work on the others. A drained node's task is not replaced, so it is not kept.
     */
    List<SlotTasks> retainedSlots(Slots slots) {
        List<SlotTasks> leaving =
                slots.surplus().stream().filter(this::servesOnUndrainedNode).toList();
        if (leaving.isEmpty() || draft.spec(service).mode().job()) {
            return List.of();
        }
        if (draft.spec(service).mode() instanceof Mode.Replicated) {
            return new SurplusReplicas(draft, service, slots, policy()).retained(leaving);
        }
        ReplacementBudget others = budgetOf(slots.kept());
        int failing = others.count(State.FAILING);
        boolean bridges = bridgesUpdate(slots, leaving);
        if (failing > 0 ? others.movesFreely() : !bridges && mayStopFirst(slots, leaving)) {
            return List.of();
        }
        if (bridges
                && slots.kept().stream()
                        .flatMap(slotTasks -> slotTasks.occupants().stream())
                        .anyMatch(this::isOutdated)) {
            return leaving;
        }
        boolean unproven = !slots.missing().isEmpty() || others.slots().stream().anyMatch(ReplacementGate::isUnproven);
        boolean updating =
                service.progress() instanceof Progress.Rolling || service.progress() instanceof Progress.Paused;
        return unproven && (updating || others.count(State.PROVEN) == 0) ? leaving : List.of();
    }

    /** Whether a global service has more tasks than the parallelism, but an update could stop all that remain at once. */
    private boolean bridgesUpdate(Slots slots, List<SlotTasks> leaving) {
        int parallelism = policy().parallelism();
        if (!Slots.isUpdating(service) || slots.kept().size() > parallelism) {
            return false;
        }
        long updated = slots.kept().stream()
                .filter(slotTasks -> slotTasks.tasks().stream()
                        .anyMatch(task -> task.desired() != Desired.REMOVE && isOutdated(task)))
                .count();
        var surplus = new SurplusReplicas(draft, service, slots, policy());
        return updated > 0
                && updated + leaving.size() > parallelism
                && leaving.stream()
                        .noneMatch(slotTasks -> surplus.sharesStorageWithOnlyReplica(
                                slotTasks.occupants().getFirst()));
    }

    private boolean isOutdated(Task task) {
        return OutdatedTasks.isOutdated(draft, service, task);
    }

    /** As within a slot, the new tasks are prepared before the old ones stop. */
    private boolean mayStopFirst(Slots slots, List<SlotTasks> leaving) {
        boolean stopsFirst = policy().orderUnset()
                ? leaving.stream()
                        .noneMatch(slot -> Replacement.startsFirst(
                                draft, service, slot.occupants().getFirst(), policy()))
                : draft.spec(service).order(policy()) == Rollout.Order.STOP_FIRST;
        return stopsFirst
                && Math.max(leaving.size(), slots.kept().size()) <= ReplacementBudget.freeSlots(policy(), 0)
                && slots.missing().isEmpty()
                && slots.kept().stream()
                        .allMatch(slotTasks -> slotTasks.newest().phase().compareTo(Phase.READY) >= 0);
    }

    private static boolean isUnproven(SlotAvailability slot) {
        return slot.state() == State.ABSENT ? SlotAvailability.lacksNode(slot.task()) : slot.state() != State.PROVEN;
    }

    private boolean servesOnUndrainedNode(SlotTasks slotTasks) {
        return slotTasks.occupants().size() == 1
                && Replacement.hasServingTask(draft, slotTasks)
                && !Replacement.isOnDrainedNode(draft, slotTasks);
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
            return ofRollout(slots, updatable(draft, service, slots.budget(draft, service, rolling)));
        }
        int free = moves().freeSlots(task -> SlotRolloutStates.serves(draft, service, task));
        return new Permits(free, moves().movable());
    }

    private Permits ofRollout(SlotRolloutStates slots, Updatable budget) {
        long inProgress =
                slots.all().stream().filter(SlotRolloutState::usesParallelism).count();
        return new Permits(ReplacementBudget.freeSlots(policy(), inProgress), budget.servingSlots());
    }

    private ReplacementBudget moves() {
        if (moves.isEmpty()) {
            moves = Optional.of(budgetOf(draft.slotIndex(service).tasksBySlot()));
        }
        return moves.get();
    }

    private ReplacementBudget budgetOf(List<SlotTasks> tasksBySlot) {
        var budget = ReplacementBudget.ofMoves(
                draft.spec(service), tasksBySlot, node -> draft.isLost(Optional.of(node)), draft.now());
        budget.changesAt().ifPresent(time -> draft.wakeAt(service, time));
        return budget;
    }
}
