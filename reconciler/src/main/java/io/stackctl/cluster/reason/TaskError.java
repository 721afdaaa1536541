package io.stackctl.cluster.reason;

/** Why a task ended or cannot proceed, as its agent reports it. */
public sealed interface TaskError {
    /** A volume has disappeared from the node, or was replaced. */
    record MissingVolume(Advice advice) implements TaskError {
        @Override
        public String detail() {
            return advice.text();
        }
    }

    /** The container keeps running although the agent tries to stop it. */
    record CannotStop(String detail) implements TaskError {}

    /** The container fails its health check and keeps running. The detail is the check's output. */
    record Unhealthy(String detail) implements TaskError {}

    /** The agent stopped the container because it failed its health check. The detail is the check's output. */
    record StoppedUnhealthy(int exitCode, String detail) implements TaskError {}

    /** A Docker client has stopped a project's container. The detail begins with its name. */
    record Stopped(String detail) implements TaskError {}

    /** The process failed on its own. */
    record Exited(int exitCode, String detail) implements TaskError {}

    /** An error that no decision depends on, such as one from the engine. */
    record Other(String detail) implements TaskError {}

    /** The free-form end of {@link #text}, which may be empty. */
    String detail();

    /** The text for users, in Docker's wording where it has one.  */
    default String text() {
        return switch (this) {
            case MissingVolume(var advice) -> new WaitReason.Volume(advice).text();
            case CannotStop _ -> "cannot stop its container: " + detail();
            case Unhealthy _ -> join("unhealthy", detail());
            case StoppedUnhealthy(int code, var _) -> join(exit(code) + ": dockerexec: unhealthy container", detail());
            case Exited(int code, var _) -> join(exit(code), detail());
            case Stopped _ -> "stopped by " + detail();
            case Other _ -> detail();
        };
    }

    /** A shorter text, such as {@code exit 137: unhealthy}. */
    default String summary() {
        return switch (this) {
            case StoppedUnhealthy(int code, var _) -> "exit " + code + ": unhealthy";
            case Exited(int code, var detail) -> join("exit " + code, detail);
            case MissingVolume _, CannotStop _, Unhealthy _, Stopped _, Other _ -> text();
        };
    }

    default TaskError withDetail(String detail) {
        return switch (this) {
            case MissingVolume(var advice) -> new MissingVolume(advice.truncatedTo(detail));
            case CannotStop _ -> new CannotStop(detail);
            case Unhealthy _ -> new Unhealthy(detail);
            case StoppedUnhealthy(int code, var _) -> new StoppedUnhealthy(code, detail);
            case Exited(int code, var _) -> new Exited(code, detail);
            case Stopped _ -> new Stopped(detail);
            case Other _ -> new Other(detail);
        };
    }

    /** The longest detail with which {@link #text} has at most {@code maxTextLength} characters. */
    default int maxDetailLength(int maxTextLength) {
        return maxTextLength - (text().length() - detail().length());
    }

    /** Removes the output of a health check or lifecycle hook, which may contain secrets, from a message that quotes a task's error. */
    static String redactProbeOutput(String message) {
        return ProbeOutput.withoutProbeOutput(ProbeOutput.withoutHookOutput(message));
    }

    private static String join(String start, String detail) {
        return detail.isEmpty() ? start : start + ": " + detail;
    }

    private static String exit(int code) {
        return "task: non-zero exit (" + code + ")";
    }
}
