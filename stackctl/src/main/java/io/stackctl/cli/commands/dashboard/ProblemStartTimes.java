package io.stackctl.cli.commands.dashboard;

import java.time.Instant;
import java.util.HashMap;
import java.util.Map;

/**
 * Keeps the start time of each problem fixed while the problem lasts. This is needed because the times in the cluster
 * state move forward when a node is edited or a failed task leaves the task history.
 */
final class ProblemStartTimes {
    private Map<String, Instant> previous = new HashMap<>();
    private Map<String, Instant> current = new HashMap<>();

    /** Begins a snapshot. A problem that the last snapshot did not mention is forgotten. */
    void nextSnapshot() {
        previous = current;
        current = new HashMap<>();
    }

    /** Returns the earliest start that was reported for this state of the object. */
    Instant earliestStart(String id, String state, Instant reported) {
        var key = id + " " + state;
        var known = previous.getOrDefault(key, reported);
        var start = known.isBefore(reported) ? known : reported;
        current.put(key, start);
        return start;
    }
}
