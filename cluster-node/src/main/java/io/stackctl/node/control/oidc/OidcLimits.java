package io.stackctl.node.control.oidc;

import java.time.Duration;

/** Limits of trust rules and the token exchange. */
final class OidcLimits {
    static final int MAX_RULES = 200;
    /**
     * The limit on unexpired certificates issued under one rule, so that one busy repository cannot lock out the
     * others.
     */
    static final int MAX_CERTIFICATES_PER_RULE = 100;
    /**
     * The limit on unexpired certificates issued under all rules. The rest of the cluster's certificate limit stays
     * free for admins.
     */
    static final int MAX_CERTIFICATES = 800;
    /** The limit on tokens that have been exchanged and have not expired. Each is stored in the cluster state. */
    static final int MAX_USED_TOKENS = 2_000;
    /** The limit on token exchanges in progress on one manager, because unauthenticated callers can start them. */
    static final int MAX_CONCURRENT_EXCHANGES = 64;

    static final int MAX_TOKEN_LENGTH = 16 * 1024;
    /** Tokens older than this are rejected whatever their expiry, which bounds how long a used token is stored. */
    static final Duration MAX_TOKEN_AGE = Duration.ofHours(6);
    /** Tolerated difference between the clocks of the issuer and the manager. */
    static final Duration MAX_CLOCK_SKEW = Duration.ofMinutes(1);

    /** The timeout for connecting to an issuer, and for each read. */
    static final Duration FETCH_TIMEOUT = Duration.ofSeconds(4);

    /**
     * How long a failed fetch of one document is retried. Fetching both the discovery document and the key set must fit
     * in {@link #FORWARD_TIMEOUT}.
     */
    static final Duration RETRY_TIMEOUT = Duration.ofSeconds(5);

    static final int MAX_DOCUMENT_BYTES = 256 * 1024;
    /** How long a key that the issuer has withdrawn may still be accepted. */
    static final Duration KEY_CACHE_TTL = Duration.ofMinutes(5);
    /** Tokens with unknown keys cause at most two fetches in this time. */
    static final Duration REFETCH_INTERVAL = Duration.ofSeconds(10);
    /** How long a follower waits for the leader's response. */
    static final Duration FORWARD_TIMEOUT = Duration.ofSeconds(30);

    private OidcLimits() {}
}
