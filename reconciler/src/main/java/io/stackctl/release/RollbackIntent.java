package io.stackctl.release;

/** What the operator asks a rollback to do. */
public sealed interface RollbackIntent {
    /** Undo the unfinished release, even if it is a rollback. */
    record Abort() implements RollbackIntent {}

    record ToRevision(long number) implements RollbackIntent {}

    /** Leave the current state. */
    record Back() implements RollbackIntent {}

    /** Leave the state that the client saw before it waited for the lock. {@code unfinished} is whether that revision had no result yet. */
    record BackFrom(long revision, boolean unfinished) implements RollbackIntent {}
}
