package io.stackctl.view;

import io.stackctl.spec.FileReference;

/**
 * A secret or config that is mounted as a file in a task.
 *
 * @param content identifies the stored content
 */
public record AssignedFile(ContentKey content, FileReference reference) {
    /** Which kind of object the content belongs to. */
    public enum Kind {
        SECRET,
        CONFIG
    }

    /** Identifies stored content by its kind and the ID of the secret or config. */
    public record ContentKey(Kind kind, String id) implements Comparable<ContentKey> {
        @Override
        public int compareTo(ContentKey other) {
            int byKind = kind.compareTo(other.kind);
            return byKind != 0 ? byKind : id.compareTo(other.id);
        }
    }
}
