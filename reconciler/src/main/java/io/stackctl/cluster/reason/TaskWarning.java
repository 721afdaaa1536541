package io.stackctl.cluster.reason;

import java.util.Optional;

/**
 * A problem that does not prevent a task from running.
 *
 * @param writer present exactly for {@link Kind#FOREIGN_WRITER}
 */
public record TaskWarning(Kind kind, String text, Optional<ForeignWriter> writer) {
    /** What the warning means for decisions. */
    public enum Kind {

        /** The container was created before nodes mounted the cluster's Docker socket. */
        OUTDATED_SOCKET,
        OTHER,
        /** A container outside the cluster can write to the task's volume. */
        FOREIGN_WRITER
    }

    /** Formats before 13 hold only this text, so it must not change. */
    public static final TaskWarning IGNORED_FAILURE =
            other("the failure is ignored after a rollback, because an old migration may refuse a newer schema");

    public TaskWarning {
        if (writer.isPresent() != (kind == Kind.FOREIGN_WRITER)) {
            throw new IllegalArgumentException("a warning has a writer exactly if its kind is FOREIGN_WRITER");
        }
    }

    public TaskWarning(Kind kind, String text) {
        this(kind, text, Optional.empty());
    }

    public static TaskWarning other(String text) {
        return new TaskWarning(Kind.OTHER, text);
    }

    public TaskWarning withText(String other) {
        return new TaskWarning(kind, other, writer);
    }
}
