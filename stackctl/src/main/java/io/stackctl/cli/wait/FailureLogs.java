package io.stackctl.cli.wait;

import io.stackctl.cli.client.ClusterClient;
import io.stackctl.cli.client.LogEnd;
import io.stackctl.cli.client.connection.ClusterException;
import io.stackctl.cli.output.LogExcerpt;
import io.stackctl.cli.progress.Limits;
import io.stackctl.cli.progress.ProgressEvent;
import io.stackctl.cli.progress.ReportBlock;
import io.stackctl.cluster.Task;
import io.stackctl.cluster.TaskId;
import io.stackctl.report.TaskDescriptions;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Fetches the log excerpts of failed tasks. */
final class FailureLogs {
    private final LogEnd logs;

    /** What a report would quote of the logs that were shown. A rollback may remove their tasks before the wait ends. */
    private final Map<TaskId, List<String>> shown = new HashMap<>();

    FailureLogs(ClusterClient client) {
        this.logs = new LogEnd(client, Limits.LOG_EXCERPT_TIMEOUT);
    }

    /** Returns the lines to print below the failure: the health check output and an excerpt of the log, if any. */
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
        Task task = failure.failedTask().get();
        try {
            List<String> log = read(task);
            shown.put(task.id(), LogExcerpt.of(log, ReportBlock.QUOTED_LINES));
            return LogExcerpt.of(log, Limits.LOG_EXCERPT_LINES);
        } catch (ClusterException unavailable) {
            return List.of("(cannot read the task's log: " + unavailable.getMessage() + ")");
        }
    }

    /** Returns what a report quotes of the task's log, or else of that of {@code similar}, which failed in the same way. */
    List<String> tail(Task task, Optional<Task> similar) throws InterruptedException {
        var lines = new ArrayList<>(shown.getOrDefault(task.id(), List.of()));
        if (!shown.containsKey(task.id()) && task.status().container().isPresent()) {
            try {
                lines.addAll(LogExcerpt.of(read(task), ReportBlock.QUOTED_LINES));
            } catch (ClusterException unavailable) {
                lines.clear();
            }
        }
        return lines.isEmpty()
                ? similar.map(other -> shown.getOrDefault(other.id(), List.of()))
                        .orElse(List.of())
                : lines;
    }

    private List<String> read(Task task) throws ClusterException, InterruptedException {
        return logs.read(task.id().value(), _ -> {});
    }
}
