package io.stackctl.report;

import io.stackctl.cluster.Phase;
import io.stackctl.cluster.Status;
import io.stackctl.cluster.Task;
import io.stackctl.cluster.reason.TaskError;

/** Describes why a task ended, for the CLI and for notifications. */
public final class TaskFailureCause {
    private TaskFailureCause() {}

    /** Returns the cause as one line, such as {@code exit 137: unhealthy}. */
    public static String of(Task task) {
        var status = task.status();
        return status.typedError()
                .map(error -> oneLine(error.summary()))
                .filter(error -> !error.isEmpty())
                .or(() -> status.exitCode().map(code -> "exit " + code))
                .orElseGet(() -> oneLine(status.message()));
    }

    /** Says why a task that has ended or does not start is not up, such as {@code task 2 failed: exit 1}. */
    public static String whyNotUp(Task task) {
        String name = "task " + task.slot().suffix();
        if (task.alive()) {
            return name + " is not up: " + task.blockedMessage().orElseGet(() -> withoutProbeOutput(task));
        }
        return name + (task.phase().failure() ? " failed: " : " ended: ") + withoutProbeOutput(task);
    }

    /** Like {@link #of}, but never with a health check's output. */
    public static String withoutProbeOutput(Task task) {
        return task.status().hasError(TaskError.Unhealthy.class) ? "unhealthy" : of(task);
    }

    /** Whether the task's process has run. A container also exists if its command or its user was not found. */
    public static boolean hasStarted(Task task) {
        Status status = task.status();
        if (status.phase() == Phase.REJECTED) {
            return false;
        }
        return status.runningSince().isPresent()
                || status.exitCode().isPresent()
                || status.hasError(TaskError.Exited.class)
                || status.hasError(TaskError.StoppedUnhealthy.class)
                || status.unhealthy()
                || status.health().failedCheck().isPresent()
                || (status.phase() == Phase.STARTING && status.activity().isProcessStarted());
    }

    /** Replaces control characters with spaces. */
    public static String oneLine(String text) {
        var clean = new StringBuilder();
        text.strip().codePoints().forEach(code -> clean.appendCodePoint(Character.isISOControl(code) ? ' ' : code));
        return clean.toString();
    }
}
