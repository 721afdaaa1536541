package io.stackctl.cli.commands.doctor;

import io.stackctl.cli.listing.TaskRows;
import io.stackctl.cluster.reason.TaskWarning;
import java.util.List;

/** Reports tasks that are running, but not as their service specifies. */
public final class TaskChecks {
    private TaskChecks() {}

    public static List<Finding> of(List<TaskRows.Warning> warnings) {
        return warnings.stream()
                .map(warning -> Finding.warn("tasks", warning.names() + ": " + warning.text(), remedy(warning.kind())))
                .toList();
    }

    private static String remedy(TaskWarning.Kind kind) {
        return kind == TaskWarning.Kind.OUTDATED_SOCKET
                ? "replace the tasks, or set x-docker-socket: engine if the service needs only its node's engine"
                : "provide the missing feature on those nodes, or remove the setting from the service";
    }
}
