package io.stackctl.schedule;

import io.stackctl.cluster.NodeId;
import io.stackctl.cluster.Slot;
import io.stackctl.cluster.SpecVersion;
import io.stackctl.cluster.Table;
import io.stackctl.cluster.Task;
import io.stackctl.cluster.TaskId;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.TreeMap;

/*
 * The failed tasks in the state are the only record of where a service fails, so a new leader avoids the same nodes.
 * However, a slot retains fewer old tasks than it takes to mark a node as faulty. The restart history of the slot's
 * newest task supplies the missing failures: restarts whose task was deleted are attributed to the node of the oldest
 * remaining task.
 */
/**
 * Finds the nodes on which a service's replicas failed recently. Tasks bound to a node are ignored because they cannot
 * run elsewhere.
 */
final class RecentFailures {
    /** How far back a failure counts. */
    static final Duration WINDOW = Duration.ofMinutes(5);

    /** The number of failures of one spec version on one node. */
    record Failure(SpecVersion version, NodeId node, int count) {}

    private RecentFailures() {}

    static List<Failure> count(Table<TaskId, Task> tasks, Instant now) {
        var since = now.minus(WINDOW);
        var failed = new TreeMap<Slot, List<Task>>();
        for (var task : tasks) {
            if (task.phase().failure()
                    && task.slot() instanceof Slot.Replica
                    && task.node().isPresent()
                    && task.status().at().isAfter(since)) {
                failed.computeIfAbsent(task.slot(), _ -> new ArrayList<>()).add(task);
            }
        }
        if (failed.isEmpty()) {
            return List.of();
        }
        var found = new ArrayList<Failure>();
        failed.values().forEach(slot -> slot.forEach(task -> found.add(failure(task, 1))));
        for (var task : tasks) {
            var slotFailures = failed.get(task.slot());
            if (slotFailures != null && task.shouldRun() && task.alive()) {
                addReapedFailures(task, slotFailures, since, found);
            }
        }
        return List.copyOf(found);
    }

    private static void addReapedFailures(Task newest, List<Task> slotFailures, Instant since, List<Failure> found) {
        var kept = slotFailures.stream()
                .filter(task -> task.version().equals(newest.version()))
                .sorted(Comparator.comparing(Task::creationOrder))
                .toList();
        long restarts = newest.attempts().recent().stream()
                .filter(at -> at.isAfter(since))
                .count();
        if (!kept.isEmpty() && restarts > kept.size()) {
            found.add(failure(kept.getFirst(), (int) restarts - kept.size()));
        }
    }

    private static Failure failure(Task task, int count) {
        return new Failure(task.version(), task.node().orElseThrow(), count);
    }
}
