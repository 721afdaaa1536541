package io.stackctl.rollout;

import io.stackctl.cluster.NodeId;
import io.stackctl.cluster.Task;
import io.stackctl.cluster.TaskKey;
import io.stackctl.rollout.SlotAvailability.State;
import io.stackctl.schedule.Place;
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
 * How many serving tasks of a service may be replaced where no rollout could undo it. It needs only the tasks, so a client
 * that waits for a drain reaches the same result as the leader.
 */
public final class MoveBudget {
    private final ServiceSpec spec;
    private final List<SlotAvailability> slots;
    private final Instant now;
    private final Map<State, Integer> counts = new EnumMap<>(State.class);
    private final Set<TaskKey> proven = new TreeSet<>();
    private final List<SlotAvailability> failing;

    private MoveBudget(ServiceSpec spec, List<SlotAvailability> slots, Instant now) {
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

    public static MoveBudget of(ServiceSpec spec, List<Place> places, Predicate<NodeId> lost, Instant now) {
        List<SlotAvailability> slots = places.stream()
                .filter(Place::inUse)
                .map(place -> SlotAvailability.of(spec, place, lost, now))
                .toList();
        return new MoveBudget(spec, slots, now);
    }

    /** The failed or hung task because of which no serving task may move now. */
    public static Optional<Task> holdingBack(
            ServiceSpec spec, List<Place> places, Predicate<NodeId> lost, Instant now) {
        MoveBudget budget = of(spec, places, lost, now);
        return budget.failing.stream()
                .findFirst()
                .filter(_ -> budget.servingSlots() == 0)
                .map(SlotAvailability::failure);
    }

    /** How many more slots the parallelism allows to be replaced. A parallelism of 0 is unlimited. */
    public static int freeSlots(Rollout policy, long inProgress) {
        return policy.parallelism() == 0 ? Integer.MAX_VALUE : (int) (policy.parallelism() - inProgress);
    }

    /** {@code routed}: whether every node sends traffic to a task that serves. */
    public int freeSlots(Predicate<Task> routed) {
        return spec.mode().job()
                ? Integer.MAX_VALUE
                : freeSlots(spec.update(), count(slot -> isInProgress(slot, routed)));
    }

    /** The limit that failures set, whatever the parallelism. */
    public int servingSlots() {
        if (ignoresFailures()) {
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
        if (ignoresFailures()) {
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

    public boolean ignoresFailures() {
        return spec.update().onFailure() == Rollout.OnFailure.CONTINUE
                || !SlotHealth.isLongRunning(spec)
                || spec.restart().periodic();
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

    /** As in a rollout, a slot that has been broken since an earlier spec does not count. */
    private boolean exceedsFailureRatio(Stream<SlotAvailability> failing) {
        long failures = failing.filter(
                        slot -> !SlotHealth.inheritsFailures(slot.task().attempts()))
                .count();
        return failures > spec.update().maxFailureRatio() * slots.size();
    }

    private boolean isInProgress(SlotAvailability slot, Predicate<Task> routed) {
        return switch (slot.state()) {
            case ABSENT -> false;
            case STARTING -> true;
            case FAILING -> slot.keepsOldTask() && slot.task().occupiesSlot();
            case MONITORED, PROVEN ->
                slot.keepsOldTask()
                        || !routed.test(slot.task())
                        || delayEnd(slot).isPresent();
        };
    }

    /** Empty once the update delay after a replacement has passed. */
    private Optional<Instant> delayEnd(SlotAvailability slot) {
        Task task = slot.task();
        boolean replacement = task.after().isPresent()
                || !slot.place().tasks().getFirst().id().equals(task.id());
        return task.status()
                .runningSince()
                .map(since -> since.plus(spec.update().delay()))
                .filter(end -> replacement && now.isBefore(end));
    }
}
