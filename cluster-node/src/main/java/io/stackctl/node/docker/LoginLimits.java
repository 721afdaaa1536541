package io.stackctl.node.docker;

/** Limits for the registry credentials that a client can have stored and distributed. */
public final class LoginLimits {
    /**
     * The maximum length of encoded credentials. Tokens of the large cloud providers have a few thousand characters.
     */
    public static final int LENGTH = 32 * 1024;

    private LoginLimits() {}
}
