package io.stackctl.node.metrics;

import io.stackctl.cluster.ClusterState;
import io.stackctl.cluster.Quarantine;
import io.stackctl.node.control.containment.Activity;
import io.stackctl.node.measure.Durations;
import java.util.List;
import java.util.Map;

/**
 * What a manager measures.
 *
 * @param events how many there were, by what happened
 * @param leading whether this manager leads; {@code led}: whether it knows one that does
 * @param voters the managers that vote
 * @param waiting messages that the control loop has not taken yet
 * @param turns how long the control loop took for each of its turns
 * @param writes how long the log took for each transaction, until a majority had it on disk
 * @param bugs how many internal errors this manager has contained
 */
public record ManagerMeasures(
        ClusterState state,
        Map<Happening, Long> events,
        boolean leading,
        boolean led,
        int voters,
        int waiting,
        Durations.Counted turns,
        Durations.Counted writes,
        List<Quarantine> quarantines,
        Map<Activity, Long> bugs,
        boolean safeMode) {
    public ManagerMeasures {
        events = Map.copyOf(events);
        quarantines = List.copyOf(quarantines);
        bugs = Map.copyOf(bugs);
    }

    /** Such as {@code task}, {@code failed}. */
    public record Happening(String type, String action) {}
}
