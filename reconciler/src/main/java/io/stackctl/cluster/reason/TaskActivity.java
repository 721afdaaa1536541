package io.stackctl.cluster.reason;

/** What a task is doing within its phase. The text is the status message that users see. */
public record TaskActivity(Kind kind, String text) {
    public static final TaskActivity PROCESS_STARTED = new TaskActivity(Kind.PROCESS_STARTED, "starting");

    /** What the activity means for decisions. */
    public enum Kind {

        /** The text adds nothing to the phase. */
        ROUTINE,
        /** The text names something that the agent waits for, such as an image pull. */
        WAITING,
        /** The container runs and its {@code post_start} hooks have finished. It need not be healthy yet. */
        PROCESS_STARTED
    }

    public static TaskActivity routine(String text) {
        return new TaskActivity(Kind.ROUTINE, text);
    }

    public static TaskActivity waiting(String text) {
        return new TaskActivity(Kind.WAITING, text);
    }

    public boolean isWaiting() {
        return kind == Kind.WAITING;
    }

    public boolean isProcessStarted() {
        return kind == Kind.PROCESS_STARTED;
    }
}
