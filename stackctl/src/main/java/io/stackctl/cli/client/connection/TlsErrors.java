package io.stackctl.cli.client.connection;

import io.grpc.Status;
import io.netty.handler.ssl.NotSslRecordException;
import io.stackctl.cli.client.connection.ClusterException.Reason;
import java.util.Optional;
import javax.net.ssl.SSLException;

/** Explains failures to connect to a manager's TLS port. */
public final class TlsErrors {
    private static final String DAEMON_METHOD_PREFIX = "io.stackctl.wire.Daemon/";

    private TlsErrors() {}

    /** Explains a TLS failure or an unimplemented call. Returns empty for any other failure. */
    public static Optional<ClusterException> of(Status status) {
        for (Throwable cause = status.getCause(); cause != null; cause = cause.getCause()) {
            if (cause instanceof ManagerTrust.UntrustedServerException untrusted) {
                return Optional.of(new ClusterException(untrusted.reason(), String.valueOf(untrusted.getMessage())));
            }
            if (cause instanceof NotSslRecordException) {
                return Optional.of(new ClusterException(
                        Reason.UNREACHABLE,
                        "the server does not speak TLS, so this is not a manager's port (default: 2377)"));
            }
            if (cause instanceof SSLException
                    && String.valueOf(cause.getMessage()).contains("fatal alert")) {
                return Optional.of(new ClusterException(
                        Reason.REFUSED,
                        "the manager rejected the client certificate: either it has expired according to the "
                                + "manager's clock, or the swarm's root certificate was rotated after it was issued. Create a "
                                + "new certificate with: stackctl swarm client create (" + cause.getMessage()
                                + ")"));
            }
        }
        return unimplemented(status);
    }

    private static Optional<ClusterException> unimplemented(Status status) {
        var description = String.valueOf(status.getDescription());
        if (status.getCode() != Status.Code.UNIMPLEMENTED) {
            return Optional.empty();
        }
        return Optional.of(
                description.contains(DAEMON_METHOD_PREFIX)
                        ? new ClusterException(
                                Reason.REFUSED,
                                "this command acts on the daemon's host and is not available over TCP: run it on that host, "
                                        + "or use --host ssh://[USER@]HOST")
                        : new ClusterException(
                                Reason.UNSUPPORTED,
                                "the daemon does not support this request: its node is not currently a manager, or the daemon "
                                        + "is older than this CLI and needs an upgrade"));
    }
}
