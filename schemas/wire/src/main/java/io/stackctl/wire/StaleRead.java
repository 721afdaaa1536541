package io.stackctl.wire;

import io.grpc.Metadata;

/**
 * The headers with which a request accepts a stale read from a single manager, and with which the response reports how
 * old the data is.
 */
public final class StaleRead {
    /** Request header, with any value: the receiving manager responds from its own state, even without a quorum. */
    public static final Metadata.Key<String> REQUESTED = key("stackctl-stale");

    /**
     * Response header: milliseconds since the manager last confirmed that its state was current; empty if it never has.
     */
    public static final Metadata.Key<String> AGE_MILLIS = key("stackctl-stale-age");

    /** Response header: the revision that was read. */
    public static final Metadata.Key<String> REVISION = key("stackctl-stale-revision");

    /** Response header: the ID of the manager that responded. */
    public static final Metadata.Key<String> MANAGER = key("stackctl-stale-manager");

    private StaleRead() {}

    private static Metadata.Key<String> key(String name) {
        return Metadata.Key.of(name, Metadata.ASCII_STRING_MARSHALLER);
    }
}
