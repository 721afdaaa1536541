package io.stackctl.cli.wait;

import io.stackctl.cli.client.ClusterClient;
import io.stackctl.cli.client.Requests;
import io.stackctl.cli.client.connection.ClusterException;
import io.stackctl.cli.progress.Limits;
import io.stackctl.cli.progress.ProgressEvent;
import io.stackctl.cluster.Task;
import io.stackctl.cluster.TaskId;
import io.stackctl.report.TaskDescriptions;
import io.stackctl.wire.retry.Deadline;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Fetches the last log lines of failed tasks. */
final class FailureLogs {
    private final ClusterClient client;

    /** The logs that were shown. A rollback may remove their tasks before the wait ends. */
    private final Map<TaskId, List<String>> shown = new HashMap<>();

    FailureLogs(ClusterClient client) {
        this.client = client;
    }

    /** Returns the lines to print below the failure: the health check output and the tail of the log, if any. */
    List<String> excerpt(ProgressEvent failure) throws InterruptedException {
        var lines = new ArrayList<String>();
        failure.failedTask().stream()
                .flatMap(task -> TaskDescriptions.healthcheckOutput(task).stream())
                .forEach(line -> lines.add("  health check: " + line));
        log(failure).forEach(line -> lines.add("  | " + line));
        return lines;
    }

    private List<String> log(ProgressEvent failure) throws InterruptedException {
        if (failure.failedTask().isEmpty()
                || failure.failedTask().get().status().container().isEmpty()) {
            return List.of();
        }
        var lines = new ArrayList<String>();
        try {
            read(failure.failedTask().get(), lines);
            shown.put(failure.failedTask().get().id(), List.copyOf(lines));
        } catch (ClusterException unavailable) {
            lines.add("(cannot read the task's log: " + unavailable.getMessage() + ")");
        }
        return lines;
    }

    /** Returns the end of the task's log, or else that of {@code similar}, which failed in the same way. */
    List<String> tail(Task task, Optional<Task> similar) throws InterruptedException {
        var lines = new ArrayList<>(shown.getOrDefault(task.id(), List.of()));
        if (!shown.containsKey(task.id()) && task.status().container().isPresent()) {
            try {
                read(task, lines);
            } catch (ClusterException unavailable) {
                lines.clear();
            }
        }
        return lines.isEmpty()
                ? similar.map(other -> shown.getOrDefault(other.id(), List.of()))
                        .orElse(List.of())
                : lines;
    }

    private void read(Task task, List<String> lines) throws ClusterException, InterruptedException {
        var request = new Requests.Logs(
                "", List.of(task.id().value()), false, Optional.empty(), Optional.empty(), Optional.of((long)
                        Limits.LOG_EXCERPT_LINES));
        var deadline = Deadline.after(Limits.LOG_EXCERPT_TIMEOUT);
        try (var feed = client.logs(request, _ -> {})) {
            while (lines.size() < Limits.LOG_EXCERPT_LINES) {
                var line = feed.next(deadline.remaining());
                if (line.isEmpty()) {
                    return;
                }
                lines.add(new String(line.get().text().toArray(), StandardCharsets.UTF_8).stripTrailing());
            }
        }
    }
}
