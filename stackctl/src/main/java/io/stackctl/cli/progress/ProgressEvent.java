package io.stackctl.cli.progress;

import io.stackctl.cluster.Task;
import io.stackctl.report.TaskDescriptions;
import java.util.Optional;

/**
 * Something that happened between two status updates of a stack. Each event is printed on its own line.
 *
 * @param service the service's short name; empty if the event concerns the whole stack
 * @param textWithoutReason the text without the failure reason, if the command's final message will report that reason
 * @param failedTask the task that failed, if the event is a failure
 */
public record ProgressEvent(String service, String text, String textWithoutReason, Optional<Task> failedTask) {
    /** Returns the service's name, or {@code fallback} if the event concerns the whole stack. */
    String subject(String fallback) {
        return service.isEmpty() ? fallback : service;
    }

    static ProgressEvent of(String service, String text) {
        return new ProgressEvent(service, text, text, Optional.empty());
    }

    /** An event about a rollout that has failed. */
    static ProgressEvent rolloutFailure(String service, String state, String reason) {
        return new ProgressEvent(service, state + ": " + TaskDescriptions.oneLine(reason), state, Optional.empty());
    }

    static ProgressEvent failedTask(String service, String text, Task task) {
        return new ProgressEvent(service, text, text, Optional.of(task));
    }
}
