package io.stackctl.problem;

import io.stackctl.cluster.Task;
import java.util.regex.Pattern;

/** Describes why a task ended, for the CLI and for notifications. */
public final class TaskFailureCause {
    /** Precedes the output of the last health check in a task's error. */
    public static final String UNHEALTHY = "dockerexec: unhealthy container";

    private static final Pattern NON_ZERO = Pattern.compile("^task: non-zero exit \\((\\d+)\\)");

    private TaskFailureCause() {}

    /** Returns the cause as one line, such as {@code exit 137: unhealthy}. */
    public static String of(Task task) {
        var status = task.status();
        String cause = status.error()
                .map(error -> oneLine(withoutProbeOutput(error)))
                .filter(error -> !error.isEmpty())
                .or(() -> status.exitCode().map(code -> "exit " + code))
                .orElseGet(() -> oneLine(status.message()));
        return NON_ZERO.matcher(cause).replaceFirst("exit $1");
    }

    /** Removes the health check's output from the end of an error. */
    static String withoutProbeOutput(String error) {
        int index = error.indexOf(UNHEALTHY);
        return index < 0 ? error : error.substring(0, index) + "unhealthy";
    }

    /** Replaces control characters with spaces. */
    public static String oneLine(String text) {
        var clean = new StringBuilder();
        text.strip().codePoints().forEach(code -> clean.appendCodePoint(Character.isISOControl(code) ? ' ' : code));
        return clean.toString();
    }
}
