package io.stackctl.release;

/** What an operation does to a release. */
public enum Transition {
    /** A new release begins. */
    BEGIN,
    /** A new release begins, and the unfinished one is abandoned. */
    SUPERSEDE,
    /** The release ends before it has changed a service; the stack is as it was before the deploy. */
    CANCEL,
    /** The services that the release changed return to the last settled revision. */
    UNDO,
    /** Every service returns to a retained revision, overriding any manual changes. */
    RESTORE,
    /** The change becomes part of the release, as a new revision that inherits its failure action. */
    JOIN,
    /** The replica count is applied, and is kept regardless of how the release ends. */
    RESIZE,
    /** The operation is applied, and the release continues. */
    APPLY,
    /** Nothing changes. */
    REFUSE
}
