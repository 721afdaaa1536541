package io.stackctl.node.docker;

import java.time.Duration;

/** Limits for registry lookups and credentials. */
public final class RegistryLimits {
    /** The timeout for resolving an image name, which takes five responses from a registry with a token server. */
    public static final Duration LOOKUP_TIMEOUT = Duration.ofSeconds(60);

    /** The timeout of a lookup that delays a task which can start without the result. */
    public static final Duration OPTIONAL_LOOKUP_TIMEOUT = Duration.ofSeconds(5);

    /** The time for all lookups of one request. It must stay well below the two minutes that the CLI waits. */
    public static final Duration REQUEST_TIMEOUT = Duration.ofSeconds(90);

    /** The time for a HEAD request and its authentication. With a lookup after it, it fits into {@link #REQUEST_TIMEOUT}. */
    public static final Duration HEAD_TIMEOUT = Duration.ofSeconds(10);

    /** How long the later requests of a command reuse its lookups. It covers a build. */
    public static final Duration COMMAND_LOOKUP_LIFETIME = Duration.ofMinutes(30);

    /** The maximum length of a registry's error message, in characters. */
    public static final int MAX_MESSAGE_LENGTH = 240;

    /** The minimum time between lookups of an image that the node already has. Registries limit request rates. */
    public static final Duration MIN_LOOKUP_INTERVAL = Duration.ofMinutes(1);

    /** The number of lookups that a node remembers. */
    public static final int MAX_CACHED_LOOKUPS = 256;

    /** The maximum length of encoded credentials. Tokens of the large cloud providers have a few thousand characters. */
    static final int MAX_CREDENTIALS_LENGTH = 32 * 1024;

    /** The maximum number of entries in a node's record of which stack may use which image repository. */
    public static final int MAX_IMAGE_PERMISSIONS = 4_096;

    /**
     * How many pulled images a node remembers. Image cleanup never removes an image that is no longer in this record.
     */
    public static final int MAX_PULLED_IMAGES = 10_000;

    private RegistryLimits() {}
}
