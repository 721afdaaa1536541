package io.stackctl.wire;

import io.grpc.Metadata;

/**
 * The response header that gives the CLI the managers' addresses, in case the manager that it knows is down next time.
 */
public final class ManagersHeader {
    /** A comma-separated list of HOST:PORT. */
    public static final Metadata.Key<String> KEY =
            Metadata.Key.of("stackctl-managers", Metadata.ASCII_STRING_MARSHALLER);

    private ManagersHeader() {}
}
