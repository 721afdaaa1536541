package io.stackctl.problem;

import io.stackctl.cluster.ClusterProblem;
import io.stackctl.cluster.reason.TaskError;
import io.stackctl.report.TaskFailureCause;
import io.stackctl.template.TerminalText;
import java.time.Instant;
import java.util.Locale;
import java.util.Optional;

/**
 * A finding about the cluster's state. Its texts are single lines without health check output, which can contain secrets.
 *
 * @param id distinguishes the problem from others of its kind. For a node, stack or service, it is the object's ID,
 *     optionally followed by a slash and a detail
 * @param occurrence changes when the problem happens again before it has ended, as when a second deploy fails
 * @param subject the name of the node, stack, service or volume
 * @param stack the subject's stack, which decides who may see the problem; empty if it has none
 * @param since when the problem began, if the state shows it
 */
public record Problem(
        ProblemKind kind,
        String id,
        long occurrence,
        Severity severity,
        String subject,
        String stack,
        String message,
        Remedy remedy,
        Optional<Instant> since) {
    /** How urgent a problem is. */
    public enum Severity {
        /** Something works only partly, or may fail later. */
        WARNING,
        /** Something does not work. */
        CRITICAL;

        public String label() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    public Problem {
        subject = line(subject);
        message = line(TaskError.redactProbeOutput(message));
        remedy = Remedy.of(line(remedy.text()));
    }

    public Problem(
            ProblemKind kind,
            String id,
            Severity severity,
            String subject,
            String stack,
            String message,
            Remedy remedy) {
        this(kind, id, 0, severity, subject, stack, message, remedy, Optional.empty());
    }

    /** Identifies the problem for as long as it lasts. */
    public String key() {
        return kind.key(id);
    }

    Problem withOccurrence(long other) {
        return new Problem(kind, id, other, severity, subject, stack, message, remedy, since);
    }

    Problem withSince(Instant start) {
        return new Problem(kind, id, occurrence, severity, subject, stack, message, remedy, Optional.of(start));
    }

    /** The bounded form that a webhook's queue stores. */
    ClusterProblem forWebhook() {
        // Receivers may match these messages, so they have no remedy appended.
        boolean withRemedy = switch (kind) {
            case NODE_DOWN, DEPLOY_FAILED, CRASH_LOOP, JOB_FAILED, BACKUP -> false;
            default -> true;
        };
        String text = withRemedy && !remedy.text().isEmpty() ? message + "; " + remedy.text() : message;
        return new ClusterProblem(
                kind.label(),
                key(),
                occurrence,
                truncate(subject, ProblemLimits.MAX_SUBJECT_LENGTH),
                truncate(line(stack), ProblemLimits.MAX_SUBJECT_LENGTH),
                truncate(text, ProblemLimits.MAX_MESSAGE_LENGTH));
    }

    private static String line(String text) {
        return TerminalText.singleLine(TaskFailureCause.oneLine(text));
    }

    private static String truncate(String line, int length) {
        return line.codePointCount(0, line.length()) <= length
                ? line
                : line.substring(0, line.offsetByCodePoints(0, length - 3)) + "...";
    }
}
