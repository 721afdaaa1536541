package io.stackctl.release;

/** The state of a stack's current release. */
public enum ReleaseState {
    /** Pre-deploy commands are running. The services still run the previous release. */
    PREPARING,
    /** Tasks are being replaced. */
    ROLLING,
    /** The canary tasks serve; the other tasks wait for {@code promote}. */
    CANARY,
    /** A rollout was paused, by a failure or on request. */
    PAUSED,
    /** An earlier revision is being restored. */
    ROLLING_BACK,
    /** Every service reached the revision. */
    SETTLED,
    /** The release failed, and there is no earlier one to restore. */
    FAILED;
}
