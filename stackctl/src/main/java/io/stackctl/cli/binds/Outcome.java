package io.stackctl.cli.binds;

/** What becomes of a bound path. */
sealed interface Outcome {
    /** The files become part of the revision. */
    record Upload(BoundTree tree) implements Outcome {}

    /** A local volume replaces the directory. */
    record Volume(String reason) implements Outcome {}

    /** The directory is created on a node, and its tasks stay on that node. */
    record NodeDirectory() implements Outcome {}

    /** The path is that of whichever node runs the task. {@code create} is false where a missing path must not be created. */
    record NodePath(boolean create) implements Outcome {}
}
