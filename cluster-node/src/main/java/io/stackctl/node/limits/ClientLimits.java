package io.stackctl.node.limits;

import java.time.Duration;

/** Limits for client certificates and for manager diagnostics. */
public final class ClientLimits {
    private ClientLimits() {}

    /** How long a manager may take to learn of a client certificate that another manager issued. */
    public static final Duration REPLICATION_TIMEOUT = Duration.ofSeconds(3);

    /** Maximum lifetime of a client certificate. */
    public static final Duration MAX_LIFETIME = Duration.ofDays(366);

    /** Minimum lifetime of a client certificate. With less, it could expire before it is installed. */
    public static final Duration MIN_LIFETIME = Duration.ofMinutes(5);

    /** Maximum number of valid client certificates. Each is stored in the cluster state. */
    public static final int MAX_CERTIFICATES = 1_000;

    /** How long a manager may take to respond to a diagnostic query. */
    public static final Duration DIAGNOSIS_TIMEOUT = Duration.ofSeconds(2);

    /** Maximum number of hops that a diagnostic query is forwarded. */
    public static final int MAX_DIAGNOSIS_HOPS = 2;
}
