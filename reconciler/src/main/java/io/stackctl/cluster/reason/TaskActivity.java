package io.stackctl.cluster.reason;

import java.util.Optional;

/**
 * What a task is doing within its phase. The text is the status message that users see.
 *
 * @param failedCheck a line of output from a failed health check, if the task has never been healthy; no decision depends on it
 * @param passedCheck whether the task has ever passed a health check, which may be that of its image
 */
public record TaskActivity(
        Kind kind, String text, ListeningPorts ports, Optional<String> failedCheck, boolean passedCheck) {
    public static final TaskActivity PROCESS_STARTED = new TaskActivity(Kind.PROCESS_STARTED, "starting");

    /** What the activity means for decisions. */
    public enum Kind {
        /** Only the text is known. */
        UNTYPED,
        /** The text adds nothing to the phase. */
        ROUTINE,
        /** The text names something that the agent waits for, such as an image pull. */
        WAITING,
        /** The container runs and its {@code post_start} hooks have finished. It need not be healthy yet. */
        PROCESS_STARTED
    }

    public TaskActivity(Kind kind, String text) {
        this(kind, text, ListeningPorts.UNKNOWN, Optional.empty(), false);
    }

    public TaskActivity with(ListeningPorts observed) {
        return new TaskActivity(kind, text, observed, failedCheck, passedCheck);
    }

    public TaskActivity withFailedCheck(Optional<String> output) {
        return new TaskActivity(kind, text, ports, output, passedCheck);
    }

    public TaskActivity withPassedCheck() {
        return new TaskActivity(kind, text, ports, failedCheck, true);
    }

    /** Keeps an earlier passed check, and the earlier observation of the ports unless this activity has its own. */
    public TaskActivity following(TaskActivity earlier) {
        TaskActivity merged = ports.isKnown() || !earlier.ports.isKnown() ? this : with(earlier.ports);
        return earlier.passedCheck && !passedCheck ? merged.withPassedCheck() : merged;
    }

    public static TaskActivity routine(String text) {
        return new TaskActivity(Kind.ROUTINE, text);
    }

    public static TaskActivity waiting(String text) {
        return new TaskActivity(Kind.WAITING, text);
    }

    public static TaskActivity untyped(String text) {
        return new TaskActivity(Kind.UNTYPED, text);
    }

    public boolean isWaiting() {
        return decodedKind() == Kind.WAITING;
    }

    public boolean isProcessStarted() {
        return decodedKind() == Kind.PROCESS_STARTED;
    }

    private Kind decodedKind() {
        return kind == Kind.UNTYPED ? LegacyTaskText.activityKind(text) : kind;
    }
}
