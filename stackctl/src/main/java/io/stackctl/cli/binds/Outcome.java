package io.stackctl.cli.binds;

import java.util.Optional;

/** How the source path of a bind mount is deployed. */
sealed interface Outcome {
    /** The files become part of the revision. */
    record Upload(BoundTree tree) implements Outcome {}

    /** A local volume replaces the directory. {@code files} become part of the revision, and are written to the volume. */
    record Volume(Reason reason, Optional<BoundTree> files) implements Outcome {
        static final Volume MISSING =
                new Volume(new Reason("no local files to upload", "missing here"), Optional.empty());
        static final Volume EMPTY = new Volume(new Reason("no local files to upload", "empty here"), Optional.empty());

        /** Why the path becomes a volume. {@code json} keeps the released wording for scripts. */
        record Reason(String text, String json) {}

        Volume(String reason, Optional<BoundTree> files) {
            this(new Reason(reason, reason), files);
        }

        Volume(String reason) {
            this(reason, Optional.empty());
        }

        static Volume synced(BoundTree files) {
            return new Volume("keeps what tasks write", Optional.of(files));
        }
    }

    /** The directory is created on a node, and its tasks stay on that node. */
    record NodeDirectory() implements Outcome {}

    /**
     * An ordinary bind mount of the path on whichever node runs the task. {@code create} is false where a missing path
     * must not be created.
     */
    record NodePath(boolean create) implements Outcome {}
}
