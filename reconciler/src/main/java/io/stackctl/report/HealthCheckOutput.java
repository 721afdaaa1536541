package io.stackctl.report;

import io.stackctl.cluster.Phase;
import io.stackctl.cluster.Task;
import io.stackctl.cluster.reason.TaskError;
import io.stackctl.template.TerminalText;
import java.util.Optional;

/** What a task's failing health check printed. It may contain secrets, so it does not belong in notifications. */
public final class HealthCheckOutput {
    private static final int MAX_LENGTH = 200;

    private HealthCheckOutput() {}

    /** Returns one line, which is blank if the check printed nothing. Empty unless the check is what keeps the task down. */
    public static Optional<String> of(Task task) {
        TaskError error = task.status().typedError().orElse(null);
        if (error instanceof TaskError.Unhealthy || error instanceof TaskError.StoppedUnhealthy) {
            return Optional.of(line(error.detail()));
        }
        boolean endedByItself = !task.alive() && task.phase() != Phase.SHUTDOWN;
        return endedByItself ? Optional.empty() : task.status().health().failedCheck();
    }

    /** Returns a phrase such as {@code health check fails: curl: not found}. */
    public static Optional<String> describe(Task task) {
        return of(task).map(line -> "health check fails" + (line.isEmpty() ? " without output" : ": " + line));
    }

    /** Returns the last line with words, because a progress meter or a stack trace precedes the error. It is short and safe to print. */
    public static String line(String output) {
        String last = output.lines()
                .filter(line -> line.codePoints().anyMatch(Character::isLetterOrDigit))
                .reduce("", (_, later) -> later);
        String line = TerminalText.singleLine(last.strip());
        return line.codePointCount(0, line.length()) <= MAX_LENGTH
                ? line
                : line.substring(0, line.offsetByCodePoints(0, MAX_LENGTH - 1)) + "…";
    }
}
