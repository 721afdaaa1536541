package io.stackctl.cluster.reason;

/** A problem that does not prevent a task from running. */
public record TaskWarning(Kind kind, String text) {
    /** What the warning means for decisions. */
    public enum Kind {
        /** Only the text is known. */
        UNTYPED,
        /** The container was created before nodes mounted the cluster's Docker socket. */
        OUTDATED_SOCKET,
        OTHER
    }

    public static TaskWarning other(String text) {
        return new TaskWarning(Kind.OTHER, text);
    }

    public static TaskWarning untyped(String text) {
        return new TaskWarning(Kind.UNTYPED, text);
    }

    /** The kind, which for an untyped warning is the one that its text describes. */
    public Kind decodedKind() {
        return kind == Kind.UNTYPED ? LegacyTaskText.warningKind(text) : kind;
    }
}
