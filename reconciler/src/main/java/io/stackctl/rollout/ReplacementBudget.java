package io.stackctl.rollout;

import io.stackctl.cluster.NodeId;
import io.stackctl.cluster.Phase;
import io.stackctl.cluster.Task;
import io.stackctl.cluster.TaskKey;
import io.stackctl.rollout.SlotAvailability.Role;
import io.stackctl.rollout.SlotAvailability.State;
import io.stackctl.schedule.SlotTasks;
import io.stackctl.spec.Rollout;
import io.stackctl.spec.ServiceSpec;
import java.time.Instant;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * How many serving tasks of a service may be replaced, by an update or a move. None while the failures exceed the ratio. After a
 * failure, and in every move, the last serving task of several stays until another is proven. For moves it needs only the tasks,
 * so a client that waits for a drain reaches the same result as the leader.
 */
public final class ReplacementBudget {
    private final ServiceSpec spec;
    private final Rollout policy;
    private final int coveredSlots;
    private final List<SlotAvailability> slots;
    private final Instant now;
    private final Map<State, Integer> counts = new EnumMap<>(State.class);
    private final Set<TaskKey> proven = new TreeSet<>();
    private final List<SlotAvailability> failing;

    /** The failure ratio applies to {@code coveredSlots}. */
    public ReplacementBudget(
            ServiceSpec spec, Rollout policy, int coveredSlots, List<SlotAvailability> slots, Instant now) {
        this.policy = policy;
        this.coveredSlots = coveredSlots;
        this.spec = spec;
        this.slots = slots;
        this.now = now;
        this.failing =
                slots.stream().filter(slot -> slot.state() == State.FAILING).toList();
        for (SlotAvailability slot : slots) {
            counts.merge(slot.state(), 1, Integer::sum);
            if (slot.state() == State.PROVEN) {
                proven.add(slot.task().key());
            }
        }
    }

    public static ReplacementBudget ofMoves(
            ServiceSpec spec, List<SlotTasks> tasksBySlot, Predicate<NodeId> lost, Instant now) {
        List<SlotAvailability> slots = tasksBySlot.stream()
                .filter(SlotTasks::inUse)
                .map(slotTasks -> SlotAvailability.of(spec, slotTasks, lost, now))
                .toList();
        return new ReplacementBudget(spec, spec.update(), slots.size(), slots, now);
    }

    /** The failed or hung task because of which no serving task may move now. */
    public static Optional<Task> holdingBack(
            ServiceSpec spec, List<SlotTasks> tasksBySlot, Predicate<NodeId> lost, Instant now) {
        ReplacementBudget budget = ofMoves(spec, tasksBySlot, lost, now);
        return budget.failing.stream()
                .findFirst()
                .filter(_ -> budget.movable() == 0)
                .map(SlotAvailability::failure);
    }

    /** How many more slots the parallelism allows to be replaced. A parallelism of 0 is unlimited. */
    public static int freeSlots(Rollout policy, long inProgress) {
        return policy.parallelism() == 0 ? Integer.MAX_VALUE : (int) (policy.parallelism() - inProgress);
    }

    /** {@code routed}: whether every node sends traffic to a task that serves. */
    public int freeSlots(Predicate<Task> routed) {
        return spec.mode().job() ? Integer.MAX_VALUE : freeSlots(policy, count(slot -> isInProgress(slot, routed)));
    }

    /**
     * What the budget allows now.
     *
     * @param withdraws whether the replacements that have already begun exceed the budget
     * @param failure a failed task of a spec that has not worked in any slot
     */
    public record Updatable(int servingSlots, boolean withdraws, Optional<Task> failure) {
        private static final Updatable UNLIMITED = new Updatable(Integer.MAX_VALUE, false, Optional.empty());
    }

    /**
     * The limit that failures set for a rollout, whatever the parallelism.
     *
     * @param removed the spec's crash in a slot that was removed since
     */
    public Updatable updatable(Predicate<SlotTasks> serves, Optional<Task> removed) {
        if (ignoresFailures()) {
            return Updatable.UNLIMITED;
        }
        if (exceedsFailureRatio(failing.stream())) {
            return new Updatable(0, true, Optional.empty());
        }
        if (!proven.isEmpty()) {
            return Updatable.UNLIMITED;
        }

        Optional<Task> failure = removed.or(() -> failing.stream()
                .flatMap(slot -> failureAfterStart(slot).stream())
                .findFirst());
        if (failure.isEmpty()) {
            return count(State.ON_TRIAL) > 0 ? new Updatable(0, false, failure) : Updatable.UNLIMITED;
        }
        int spare = count(slot -> slot.role() == Role.OUTDATED && serves.test(slot.slotTasks())) - 1;
        if (spare < 0 || (removed.isPresent() && exceedsFailureRatio(count(SlotAvailability::countsAsFailure) + 1L))) {
            return new Updatable(0, true, failure);
        }

        // One trial in a healthy slot shows whether a broken slot or the spec is at fault.
        boolean failsInBrokenSlot = failing.stream()
                .anyMatch(slot -> slot.role() == Role.ALREADY_BROKEN
                        && failureAfterStart(slot).isPresent());
        int trials = slots.size() - count(State.ABSENT) - count(State.FAILING);
        return new Updatable(failsInBrokenSlot ? Math.clamp(1L - trials, 0, spare) : spare, false, failure);
    }

    /** The task that crashed or hangs. One that could not be placed or prepared shows nothing. */
    private Optional<Task> failureAfterStart(SlotAvailability slot) {
        Task task = slot.slotTasks().newest();
        return SlotHealth.unrecoveredCrash(spec, slot.slotTasks(), task, now)
                .or(() -> Optional.of(task)
                        .filter(_ ->
                                task.phase() == Phase.STARTING || task.status().unhealthy()));
    }

    /** The limit that failures set for moves, whatever the parallelism. */
    public int movable() {
        if (movesFreely()) {
            return Integer.MAX_VALUE;
        }
        if (exceedsFailureRatio(failing.stream())) {
            return 0;
        }
        // The only task of a service has no other to wait for.
        return slots.size() - count(State.ABSENT) > 1 ? Math.max(0, proven.size() - 1) : proven.size();
    }

    /** Whether the serving task of a slot may stop now that {@code next} is ready to take over. */
    public boolean allowsHandover(Task next) {
        if (movesFreely()) {
            return true;
        }
        if (next.after().isPresent()) {
            // Replacements that failed before they took over do not count, or two of them would wait for each other.
            return !exceedsFailureRatio(failing.stream().filter(slot -> !slot.keepsOldTask()));
        }
        return proven.contains(next.key())
                || next.awaitsNextRun(now)
                || (count(State.FAILING) == 0 && count(State.PROVEN) > 0);
    }

    public boolean movesFreely() {
        return ignoresFailures() || spec.restart().periodic();
    }

    private boolean ignoresFailures() {
        return policy.onFailure() == Rollout.OnFailure.CONTINUE || !SlotHealth.isLongRunning(spec);
    }

    /** When the passage of time alone can change a result. */
    public Optional<Instant> changesAt() {
        return slots.stream()
                .flatMap(slot -> Stream.concat(slot.until().stream(), delayEnd(slot).stream()))
                .min(Comparator.naturalOrder());
    }

    public List<SlotAvailability> slots() {
        return slots;
    }

    public int count(State state) {
        return counts.getOrDefault(state, 0);
    }

    private int count(Predicate<SlotAvailability> condition) {
        return (int) slots.stream().filter(condition).count();
    }

    public boolean exceedsFailureRatio(long failures) {
        return failures > policy.maxFailureRatio() * Math.max(1, coveredSlots);
    }

    private boolean exceedsFailureRatio(Stream<SlotAvailability> among) {
        return exceedsFailureRatio(
                among.filter(SlotAvailability::countsAsFailure).count());
    }

    private boolean isInProgress(SlotAvailability slot, Predicate<Task> routed) {
        return switch (slot.state()) {
            case ABSENT -> false;
            case STARTING -> true;
            case FAILING -> slot.keepsOldTask() && slot.task().occupiesSlot();
            case MONITORED, ON_TRIAL, PROVEN ->
                slot.keepsOldTask()
                        || !routed.test(slot.task())
                        || delayEnd(slot).isPresent();
        };
    }

    /** Empty once the update delay after a replacement has passed. */
    private Optional<Instant> delayEnd(SlotAvailability slot) {
        Task task = slot.task();
        boolean replacement = task.after().isPresent()
                || !slot.slotTasks().tasks().getFirst().id().equals(task.id());
        return task.status()
                .runningSince()
                .map(since -> since.plus(policy.delay()))
                .filter(end -> replacement && now.isBefore(end));
    }
}
