package io.stackctl.node.control.api;

import java.time.Duration;

/** Limits for stack locks. */
public final class StackLockLimits {
    private StackLockLimits() {}

    /** Maximum number of clients that hold or wait for stack locks. Further clients are rejected. */
    public static final int MAX_CLAIMS = 256;

    /** Maximum number of stacks that one client locks at once. */
    public static final int MAX_STACKS = 64;

    /** Maximum combined length of a lock's holder name and purpose. */
    public static final int MAX_HOLDER_LENGTH = 256;

    /** Maximum length of the secret token that identifies the lock holder's writes. */
    public static final int MAX_TOKEN_LENGTH = 64;

    /** How often a queued deploy checks whether the pre-deploy commands before it have ended. */
    static final Duration PRE_DEPLOY_POLL_INTERVAL = Duration.ofMillis(250);
}
