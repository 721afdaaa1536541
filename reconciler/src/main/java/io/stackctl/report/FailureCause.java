package io.stackctl.report;

import io.stackctl.cluster.Task;
import io.stackctl.cluster.reason.TaskError;
import java.util.List;
import java.util.Optional;

/**
 * Why a release failed.
 *
 * @param service the full name of the service that failed; empty if it is not known
 * @param summary one line, such as {@code web.1 (shop/web:3) exited with code 3 on m2}
 * @param task the task whose log may say more
 * @param checkOutput the output of the failing health check, which may contain secrets
 */
public record FailureCause(Optional<String> service, String summary, Optional<Task> task, List<String> checkOutput) {
    public FailureCause {
        checkOutput = List.copyOf(checkOutput);
    }

    /** For history, notifications and annotations. The summary can quote a lifecycle hook's output, which may be secret. */
    public String summaryWithoutOutput() {
        return TaskError.redactProbeOutput(summary);
    }

    FailureCause followedBy(String text) {
        return new FailureCause(service, summary + text, task, checkOutput);
    }

    static FailureCause withoutTask(Optional<String> service, String summary) {
        return new FailureCause(service, TaskDescriptions.oneLine(summary), Optional.empty(), List.of());
    }
}
