package io.stackctl.wire;

import io.grpc.Metadata;

/**
 * The response header that gives the CLI the managers' addresses, so that a later command can try another manager if
 * the one that it used is down.
 */
public final class ManagersHeader {
    /** A comma-separated list of HOST:PORT. */
    public static final Metadata.Key<String> KEY =
            Metadata.Key.of("stackctl-managers", Metadata.ASCII_STRING_MARSHALLER);

    private ManagersHeader() {}
}
