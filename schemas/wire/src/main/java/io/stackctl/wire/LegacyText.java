package io.stackctl.wire;

import io.stackctl.cluster.reason.Advice;
import io.stackctl.cluster.reason.RevisionOrigin;
import io.stackctl.cluster.reason.RolloutCause;
import io.stackctl.cluster.reason.SyncState;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Recovers typed facts from the sentences in stored data, and in messages whose sentence says all. Only this class and {@link
 * LegacyTaskText} may interpret stackctl's own text, and only codecs call them, for a message that lacks the typed field.
 *
 * <p>The sentences here are a stored format. Do not share them with the code that renders text, and never change them.
 */
public final class LegacyText {
    private static final Pattern FAILED_TASK =
            Pattern.compile(" due to failure or early termination of task ([\\w-]+)");
    private static final Pattern TASK_FAILED =
            Pattern.compile("(update paused|update rolled back|rollback paused)" + FAILED_TASK.pattern());
    private static final Pattern NOT_STARTED = Pattern.compile("(?s)(\\d{1,9}) tasks? failed to start(?:: (.*))?");
    private static final Pattern CANARY_READY =
            Pattern.compile("(\\d{1,9}) of (\\d{1,9}) tasks have the new version, as requested");
    private static final Pattern INTERRUPTED =
            Pattern.compile("(?s)(update|rollback) paused (on request|because the service was stopped)"
                    + "(?:; reason for the rollback: (.*))?");
    private static final Pattern REQUESTED = Pattern.compile("rolled back(?: to revision (\\d{1,18}))? on request");
    private static final Pattern RELEASE_UNDONE =
            Pattern.compile("rolled back to revision (\\d{1,18})(?:: revision (\\d{1,18}) failed)?");
    private static final Pattern ROLLBACK =
            Pattern.compile("(?s)revision \\d+ failed(?:: (?:service (?<service>[^\\s:]+): )?(?<cause>.*?))?"
                    + "; (?:rolled back to revision \\d+|revision \\d+ was left unchanged)(?:; (?<notes>.*))?");
    private static final String HELD_BACK = "held back by ";
    private static final String REMEDY_SEPARATOR = "; ";

    private LegacyText() {}

    /** Decodes a revision's message. A user's message that imitates the cluster's cannot be told from it. */
    public static RevisionOrigin revisionOrigin(long number, String message, boolean restoresRevision) {
        long previous = number - 1;
        if (restoresRevision && message.startsWith("revision " + previous + " failed")) {
            return rollback(message).withTask(failedTask(message), Optional.empty());
        }
        if (message.startsWith("service ") && message.endsWith(" during revision " + previous)) {
            return new RevisionOrigin.ManualChange();
        }
        return switch (message) {
            case "docker stack deploy" -> new RevisionOrigin.DockerApi();
            case "imported from a Docker swarm" -> new RevisionOrigin.Imported();
            default -> new RevisionOrigin.Requested();
        };
    }

    /** Decodes the message of an automatic rollback, apart from its task. A message of another form is kept whole, as the cause. */
    static RevisionOrigin.AutomaticRollback rollback(String message) {
        Matcher parts = ROLLBACK.matcher(message);
        if (!parts.matches()) {
            return RevisionOrigin.AutomaticRollback.unexplained(message);
        }
        return new RevisionOrigin.AutomaticRollback(
                Optional.empty(),
                Optional.empty(),
                Optional.ofNullable(parts.group("service")),
                Optional.ofNullable(parts.group("cause")).map(LegacyText::rolloutCause),
                Optional.ofNullable(parts.group("notes")).orElse(""));
    }

    /** The ID of the task that the message of an automatic rollback blames. */
    private static Optional<String> failedTask(String message) {
        Matcher match = FAILED_TASK.matcher(message);
        return match.find() ? Optional.of(match.group(1)) : Optional.empty();
    }

    /** Decodes a rollout's status message. */
    public static RolloutCause rolloutCause(String message) {
        Matcher interrupted = INTERRUPTED.matcher(message);
        if (interrupted.matches()) {
            return new RolloutCause.Interrupted(
                    interrupted.group(1).equals("rollback"),
                    !interrupted.group(2).equals("on request"),
                    Optional.ofNullable(interrupted.group(3)).map(LegacyText::rolloutCause));
        }
        List<String> parts = List.of(message.split("; cannot roll back: ", -1));
        RolloutCause cause = simpleRolloutCause(parts.getFirst());
        return parts.size() == 1 ? cause : new RolloutCause.RollbackRefused(cause, parts.subList(1, parts.size()));
    }

    private static RolloutCause simpleRolloutCause(String message) {
        Matcher match = TASK_FAILED.matcher(message);
        if (match.matches()) {
            var action = switch (match.group(1)) {
                case "update paused" -> RolloutCause.TaskFailed.Action.PAUSE_UPDATE;
                case "rollback paused" -> RolloutCause.TaskFailed.Action.PAUSE_ROLLBACK;
                default -> RolloutCause.TaskFailed.Action.ROLL_BACK_UPDATE;
            };
            return new RolloutCause.TaskFailed(action, match.group(2));
        }
        if (match.usePattern(NOT_STARTED).matches()) {
            return new RolloutCause.TasksNotStarted(
                    Integer.parseInt(match.group(1)),
                    Optional.ofNullable(match.group(2)).map(LegacyTaskText::error));
        }
        if (match.usePattern(CANARY_READY).matches()) {
            return new RolloutCause.CanaryReady(Integer.parseInt(match.group(1)), Integer.parseInt(match.group(2)));
        }
        if (match.usePattern(REQUESTED).matches()) {
            return new RolloutCause.RollbackRequested(
                    Optional.ofNullable(match.group(1)).map(Long::valueOf));
        }
        if (match.usePattern(RELEASE_UNDONE).matches()) {
            long restored = Long.parseLong(match.group(1));
            return match.group(2) == null
                    ? new RolloutCause.ReleaseCanceled(restored)
                    : new RolloutCause.ReleaseFailed(restored, Long.parseLong(match.group(2)));
        }
        if (message.startsWith(HELD_BACK)) {
            return new RolloutCause.DependencyFailed(message.substring(HELD_BACK.length()));
        }
        if (message.equals("update paused because another service of the release failed")) {
            return new RolloutCause.OtherServiceFailed();
        }
        return new RolloutCause.Unrecognized(message, message.endsWith(" on request"));
    }

    /** Decodes a node's status message. */
    public static SyncState syncState(String message) {
        return switch (message) {
            case "behind: its names and ports do not follow the cluster, and it gets no new tasks" ->
                SyncState.EXCLUDED;
            case "behind: its names and ports do not follow the cluster, and deploys wait for it" -> SyncState.AWAITED;
            default -> SyncState.IN_SYNC;
        };
    }

    /** Decodes the message of a node condition. Its remedy may contain semicolons. */
    static Advice nodeCondition(String message) {
        return Advice.split(message, message.indexOf(REMEDY_SEPARATOR));
    }

    /** Decodes why a task waits for a volume. Its problem may contain semicolons. */
    static Advice volumeWait(String explanation) {
        return Advice.split(explanation, explanation.lastIndexOf(REMEDY_SEPARATOR));
    }

    /** Splits a violation of the deploy role into the setting and its remedy. A truncated one may lack the remedy. */
    static Advice violation(String text) {
        return Advice.split(text, text.indexOf(REMEDY_SEPARATOR + "an admin can"));
    }
}
