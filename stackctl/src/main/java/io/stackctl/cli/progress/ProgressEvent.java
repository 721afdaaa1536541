package io.stackctl.cli.progress;

import io.stackctl.cluster.Task;
import io.stackctl.cluster.reason.WaitReason;
import io.stackctl.report.TaskDescriptions;
import java.util.Optional;

/**
 * Something that happened between two status updates of a stack. Each event is printed on its own line.
 *
 * @param service the service's short name; empty if the event concerns the whole stack
 * @param text the text for scripts, which stays as it was released; empty if the event is only for people
 * @param plainText the text for people, without a failure reason that the command's final message will report
 * @param failedTask the task that failed, if the event is a failure
 * @param dependency what a task waits for, if the event is such a wait
 */
public record ProgressEvent(
        String service,
        String text,
        String plainText,
        Optional<Task> failedTask,
        Optional<WaitReason.Dependency> dependency) {
    /** Returns the service's name, or {@code fallback} if the event concerns the whole stack. */
    String subject(String fallback) {
        return service.isEmpty() ? fallback : service;
    }

    static ProgressEvent of(String service, String text) {
        return new ProgressEvent(service, text, text, Optional.empty(), Optional.empty());
    }

    static ProgressEvent of(String service, String text, String plainText) {
        return new ProgressEvent(service, text, plainText, Optional.empty(), Optional.empty());
    }

    static ProgressEvent forPeople(String service, String plainText) {
        return of(service, "", plainText);
    }

    /** An event about a rollout that has failed. */
    static ProgressEvent rolloutFailure(String service, String state, String reason) {
        return new ProgressEvent(
                service, state + ": " + TaskDescriptions.oneLine(reason), state, Optional.empty(), Optional.empty());
    }

    static ProgressEvent failedTask(String service, String text, Task task) {
        return new ProgressEvent(service, text, text, Optional.of(task), Optional.empty());
    }

    static ProgressEvent pendingTask(String service, String text, Task task) {
        Optional<WaitReason.Dependency> dependency = task.waitReason()
                .filter(WaitReason.Dependency.class::isInstance)
                .map(WaitReason.Dependency.class::cast);
        return new ProgressEvent(service, text, text, Optional.empty(), dependency);
    }
}
