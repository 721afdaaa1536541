package io.stackctl.node.control.loop;

import io.stackctl.cluster.Change;
import io.stackctl.cluster.ClusterState;
import io.stackctl.cluster.Feature;
import io.stackctl.cluster.Limits;
import io.stackctl.cluster.NodeId;
import io.stackctl.cluster.Status;
import io.stackctl.cluster.TaskKey;
import io.stackctl.cluster.reason.ForeignWriter;
import io.stackctl.cluster.reason.TaskActivity;
import io.stackctl.cluster.reason.TaskError;
import io.stackctl.cluster.reason.TaskWarning;
import io.stackctl.node.io.Strings;
import io.stackctl.report.HealthCheckOutput;
import io.stackctl.rollout.PortReadiness;
import io.stackctl.spec.AnonymousVolumes;
import io.stackctl.spec.Immutable;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Converts an agent's task status reports into changes. A report applies only to a task on that node and can only
 * advance the task's phase: late or duplicate reports, and reports for deleted tasks, are ignored. Timestamps come from
 * the leader's clock.
 */
public final class StatusReports {
    private StatusReports() {}

    public static List<Change> changes(
            ClusterState state, NodeId node, SortedMap<TaskKey, Status> statuses, Instant now) {
        var changes = new ArrayList<Change>();
        statuses.forEach((key, reported) -> state.tasks()
                .get(key)
                .filter(task -> task.node().equals(Optional.of(node)))
                .flatMap(task ->
                        task.applyStatusReport(PortReadiness.judge(state, task, sanitize(state, reported, now))))
                .ifPresent(task -> changes.add(new Change.PutTask(task))));
        return changes;
    }

    private static Status sanitize(ClusterState state, Status reported, Instant now) {
        return new Status(
                reported.phase(),
                now,
                new TaskActivity(reported.activity().kind(), truncate(reported.message())),
                reported.typedError().map(StatusReports::truncate),
                reported.exitCode(),
                reported.container().filter(id -> id.length() <= Limits.CONTAINER_ID_LENGTH),
                Optional.empty(),
                reported.hostPorts().stream().limit(Limits.HOST_PORTS).toList(),
                reported.processExited(),
                reported.typedWarnings().stream().map(StatusReports::truncate).toList(),
                limited(reported.anonymousVolumes()),
                limited(reported.writtenStorage()),
                Feature.OBSERVED_STORAGE.existsIn(state.settings().format())
                        ? limited(reported.unwritten())
                        : Immutable.emptyMap(),
                reported.ports(),
                reported.health()
                        .withFailedCheck(reported.health().failedCheck().map(HealthCheckOutput::line)),
                /* held= */ false,
                false);
    }

    private static <T> SortedMap<String, T> limited(SortedMap<String, T> reported) {
        var volumes = new TreeMap<String, T>();
        reported.entrySet().stream()
                .filter(volume -> volume.getKey().length()
                                + String.valueOf(volume.getValue()).length()
                        <= Limits.MESSAGE_LENGTH)
                .limit(AnonymousVolumes.MAX_IMAGE_PATHS)
                .forEach(volume -> volumes.put(volume.getKey(), volume.getValue()));
        return volumes;
    }

    private static TaskWarning truncate(TaskWarning warning) {
        return new TaskWarning(
                warning.kind(),
                truncate(warning.text()),
                warning.writer()
                        .map(writer -> new ForeignWriter(truncate(writer.container()), truncate(writer.volume()))));
    }

    private static TaskError truncate(TaskError error) {
        return error.withDetail(Strings.truncate(error.detail(), error.maxDetailLength(Limits.MESSAGE_LENGTH)));
    }

    private static String truncate(String text) {
        return Strings.truncate(text, Limits.MESSAGE_LENGTH);
    }
}
