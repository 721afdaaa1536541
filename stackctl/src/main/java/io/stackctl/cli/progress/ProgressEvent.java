package io.stackctl.cli.progress;

import io.stackctl.cluster.Task;
import java.util.Optional;

/**
 * An event between two statuses of a stack that gets its own line of output.
 *
 * @param service the service's short name; empty if the event concerns the whole stack
 * @param failed the task that failed, if the event is a failure
 */
public record ProgressEvent(String service, String text, Optional<Task> failed) {
    /** Returns the service's name, or {@code whole} if the event concerns the whole stack. */
    String subject(String whole) {
        return service.isEmpty() ? whole : service;
    }

    static ProgressEvent of(String service, String text) {
        return new ProgressEvent(service, text, Optional.empty());
    }

    static ProgressEvent failed(String service, String text, Task task) {
        return new ProgressEvent(service, text, Optional.of(task));
    }
}
