package io.stackctl.simulation.invariant;

import io.stackctl.cluster.Change;
import io.stackctl.cluster.Desired;
import io.stackctl.cluster.Node;
import io.stackctl.cluster.Phase;
import io.stackctl.cluster.Progress;
import io.stackctl.cluster.Slot;
import io.stackctl.cluster.Task;
import io.stackctl.simulation.engine.World;
import io.stackctl.spec.Rollout;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/** Whatever replaces serving tasks keeps the parallelism, and stops no further one while the replacements fail. */
public final class ReplacementsKeepAvailability implements Invariant {
    private final ServiceHistory history;

    /** The replacement in each slot that has not served since its task was stopped. */
    private final Map<Slot, Task> gaps = new TreeMap<>();

    /** The last replacement in each slot, even if it has served. */
    private final Map<Slot, Task> replacements = new TreeMap<>();

    private final Set<Slot> hasServed = new TreeSet<>();

    public ReplacementsKeepAvailability(ServiceHistory history) {
        this.history = history;
    }

    @Override
    public void committed(World world, List<Change> changes) {
        List<Task> stopped = history.stopped();
        stopped.forEach(old -> history.successor(old).ifPresent(next -> gaps.put(old.slot(), next)));
        replacements.putAll(gaps);
        for (Task task : history.tasks()) {
            if (ServiceHistory.serves(task)) {
                gaps.remove(task.slot());
                hasServed.add(task.slot());
            }
        }
        for (Task old : stopped) {
            Task next = gaps.get(old.slot());
            if (next != null) {
                world.coverage.count("stop checked");
                checkParallelism(world, next);
                checkFailures(next);
                checkRatio(next);
            }
        }
        checkGlobalMove(world, stopped);
    }

    private void checkParallelism(World world, Task next) {
        long starting = gaps.values().stream()
                .flatMap(task -> world.state.tasks().get(task.key()).stream())
                .filter(task -> ServiceHistory.isWanted(task)
                        && task.node().isPresent()
                        && !isOverdue(world, task)
                        && !history.isLost(task))
                .filter(task -> history.successor(task)
                        .map(newer -> newer.node().isPresent())
                        .orElse(true))
                .count();
        Violation.unless(
                !history.alwaysSince(next.createdAt(), policy -> exceeds(starting, policy)),
                "%s slots are down for their replacement at once %s",
                starting,
                history);
    }

    private boolean isOverdue(World world, Task task) {
        return !world.now.isBefore(
                task.createdAt().plus(history.spec().timings().progressDeadline()));
    }

    /** The failures of another version do not count, because the new one may be their fix. */
    private void checkFailures(Task next) {
        if (!history.alwaysSince(next.createdAt(), ServiceHistory::toleratesNoFailure)) {
            return;
        }
        for (Task other : gaps.values()) {
            boolean fails = history.tasks(other.slot())
                    .anyMatch(task -> task.phase() == Phase.FAILED
                            && task.desired() != Desired.REMOVE
                            && task.version().equals(next.version())
                            && !task.createdAt().isBefore(other.createdAt()));
            boolean recovers = history.tasks(other.slot()).anyMatch(task -> task.phase() == Phase.RUNNING);
            // If the slot was already down under another version, a healthy slot must show whether this one is at
            // fault.
            boolean isTrial = !other.version().equals(next.version())
                    && history.tasks().stream().anyMatch(ServiceHistory::serves);
            Violation.unless(
                    !fails || recovers || isTrial,
                    "slot %s is stopped while the replacement in slot %s fails %s",
                    next.slot().suffix(),
                    other.slot().suffix(),
                    history);
        }
    }

    /** Also counts the replacements that crashed after they had served. */
    private void checkRatio(Task next) {
        long failing = replacements.values().stream()
                .filter(other -> !other.slot().equals(next.slot())
                        && other.version().equals(next.version())
                        && isDownAfterCrash(other))
                .count();
        long slots = Math.max(
                history.tasks().stream().map(Task::slot).distinct().count(),
                history.service().progress() instanceof Progress.Rolling rolling ? rolling.slots() : 0);
        boolean wasLast = history.tasks().stream().noneMatch(ServiceHistory::serves);
        Violation.unless(
                failing == 0
                        || !history.alwaysSince(
                                next.createdAt(),
                                policy -> policy.onFailure() != Rollout.OnFailure.CONTINUE
                                        && (wasLast || failing > policy.maxFailureRatio() * slots)),
                "slot %s is stopped while %s replacements are down after a crash %s",
                next.slot().suffix(),
                failing,
                history);
    }

    private boolean isDownAfterCrash(Task replacement) {
        return history.tasks(replacement.slot())
                .filter(task -> task.phase() == Phase.FAILED
                        || task.status().runningSince().isPresent())
                .reduce((_, newer) -> newer)
                .filter(last -> last.phase() == Phase.FAILED
                        && last.desired() != Desired.REMOVE
                        && last.version().equals(replacement.version()))
                .filter(last -> last.status().at().isBefore(last.createdAt().plusSeconds(600)))
                .isPresent();
    }

    /** A global service moves by losing its slots on some active nodes and gaining slots on others. */
    private void checkGlobalMove(World world, List<Task> stopped) {
        long left = stopped.stream()
                .filter(task -> task.slot() instanceof Slot.OnNode(var node)
                        && world.state.nodes().get(node).orElseThrow().availability() == Node.Availability.ACTIVE
                        && history.successor(task).isEmpty())
                .count();
        if (left == 0 || history.tasks().stream().anyMatch(ServiceHistory::serves)) {
            return;
        }
        boolean arrives = history.tasks().stream()
                .anyMatch(task ->
                        ServiceHistory.isWanted(task) && task.node().isPresent() && !hasServed.contains(task.slot()));
        Violation.unless(
                !arrives
                        || !history.alwaysSince(
                                world.now,
                                policy -> exceeds(left, policy) && ServiceHistory.toleratesNoFailure(policy)),
                "a global service leaves all of its nodes before it serves on a new one %s",
                history);
    }

    private static boolean exceeds(long slots, Rollout policy) {
        return policy.parallelism() > 0 && slots > policy.parallelism();
    }
}
