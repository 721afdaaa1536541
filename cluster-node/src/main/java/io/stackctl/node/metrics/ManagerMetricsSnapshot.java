package io.stackctl.node.metrics;

import io.stackctl.cluster.ClusterState;
import io.stackctl.cluster.Quarantine;
import io.stackctl.problem.Problems;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;

/**
 * A snapshot of a manager's metrics.
 *
 * @param events event counts, by type and action
 * @param isLeader whether this manager is the leader
 * @param hasLeader whether this manager knows of a leader
 * @param voters the number of voting managers
 * @param queued the number of messages queued for the control loop
 * @param iterationTimes the duration of each control loop iteration
 * @param writeTimes the time until a quorum had each transaction on disk
 * @param bugs how many internal errors this manager has caught without stopping
 * @param problems called only for a scrape of the leader
 */
public record ManagerMetricsSnapshot(
        ClusterState state,
        Map<EventKey, Long> events,
        boolean isLeader,
        boolean hasLeader,
        int voters,
        int queued,
        DurationHistogram.Snapshot iterationTimes,
        DurationHistogram.Snapshot writeTimes,
        List<Quarantine> quarantines,
        Map<Activity, Long> bugs,
        boolean safeMode,
        Supplier<Problems> problems) {
    public ManagerMetricsSnapshot {
        events = Map.copyOf(events);
        quarantines = List.copyOf(quarantines);
        bugs = Map.copyOf(bugs);
    }

    /** An event type and action, such as {@code task} and {@code failed}. */
    public record EventKey(String type, String action) {}
}
