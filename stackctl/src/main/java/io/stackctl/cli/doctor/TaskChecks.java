package io.stackctl.cli.doctor;

import io.stackctl.cli.listing.TaskRows;
import java.util.List;

/** Reports tasks that are running, but not as their service specifies. */
public final class TaskChecks {
    private TaskChecks() {}

    public static List<Finding> of(List<TaskRows.Warning> warnings) {
        return warnings.stream()
                .map(warning -> Finding.warn(
                        "tasks",
                        warning.names() + ": " + warning.text(),
                        "provide the missing feature on those nodes, or remove the setting from the service"))
                .toList();
    }
}
