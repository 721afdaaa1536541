package io.stackctl.node.control.loop;

import io.stackctl.cluster.Change;
import io.stackctl.cluster.ClusterState;
import io.stackctl.cluster.Limits;
import io.stackctl.cluster.NodeId;
import io.stackctl.cluster.Status;
import io.stackctl.cluster.TaskKey;
import io.stackctl.node.io.Strings;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;

/**
 * Converts an agent's task status reports into changes. A report applies only to a task on that node and can only
 * advance it: late or duplicate reports, and reports for deleted tasks, are ignored. Timestamps come from the leader's
 * clock.
 */
public final class StatusReports {
    private StatusReports() {}

    public static List<Change> changes(
            ClusterState state, NodeId node, SortedMap<TaskKey, Status> statuses, Instant now) {
        var changes = new ArrayList<Change>();
        statuses.forEach((key, reported) -> state.tasks()
                .get(key)
                .filter(task -> task.node().equals(Optional.of(node)))
                .flatMap(task -> task.hearing(taken(reported, now)))
                .ifPresent(task -> changes.add(new Change.PutTask(task))));
        return changes;
    }

    private static Status taken(Status reported, Instant now) {
        return new Status(
                reported.phase(),
                now,
                cut(reported.message()),
                reported.error().map(StatusReports::cut),
                reported.exitCode(),
                reported.container().filter(id -> id.length() <= Limits.CONTAINER_ID_LENGTH),
                Optional.empty(),
                reported.hostPorts().stream().limit(Limits.HOST_PORTS).toList(),
                reported.halted(),
                reported.warnings().stream().map(StatusReports::cut).toList());
    }

    private static String cut(String words) {
        return Strings.atMost(words, Limits.MESSAGE_LENGTH);
    }
}
