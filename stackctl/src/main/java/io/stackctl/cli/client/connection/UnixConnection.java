package io.stackctl.cli.client.connection;

import io.grpc.ManagedChannel;
import io.grpc.netty.NettyChannelBuilder;
import io.netty.util.internal.logging.InternalLoggerFactory;
import io.netty.util.internal.logging.JdkLoggerFactory;
import io.stackctl.cli.client.local.LocalChannel;
import io.stackctl.wire.MetadataLimit;
import io.stackctl.wire.ReaderFormat;
import java.io.IOException;
import java.net.UnixDomainSocketAddress;
import java.nio.channels.SocketChannel;
import java.nio.file.AccessDeniedException;
import java.nio.file.AccessMode;
import java.nio.file.Files;
import java.util.List;
import java.util.Locale;
import java.util.logging.Level;
import java.util.logging.Logger;

/** Connects to the local daemon's Unix socket. */
public final class UnixConnection {
    /** Initialized on first use, because loggers are slow to load. */
    private static final class Loggers {
        /**
         * These libraries would log to the CLI's output, for example that a Unix socket has no keepalive. Real failures
         * reach the user as exceptions. The list keeps strong references, because a garbage-collected logger loses its
         * level.
         */
        private static final List<Logger> SILENCED = List.of(Logger.getLogger("io.netty"), Logger.getLogger("io.grpc"));
    }

    private UnixConnection() {}

    /**
     * Checks with a plain socket that the daemon is listening, which is faster and gives a more precise error than
     * gRPC.
     *
     * @throws ClusterException with the command that starts the daemon, if nothing is listening
     */
    public static void probe(HostAddress.Unix host) throws ClusterException {
        try (var channel = SocketChannel.open(UnixDomainSocketAddress.of(host.socket()))) {
            channel.finishConnect();
        } catch (IOException failure) {
            throw new ClusterException(
                    isAccessDenied(host) ? ClusterException.Reason.REFUSED : ClusterException.Reason.NO_DAEMON,
                    explain(host, failure));
        }
    }

    /**
     * Whether the user lacks permission to use the socket. Check this first: a socket in a directory that the user may
     * not enter seems not to exist, even though its daemon is running.
     */
    private static boolean isAccessDenied(HostAddress.Unix host) {
        try {
            host.socket().getFileSystem().provider().checkAccess(host.socket(), AccessMode.READ, AccessMode.WRITE);
            return false;
        } catch (IOException failure) {
            return failure instanceof AccessDeniedException;
        }
    }

    private static String explain(HostAddress.Unix host, IOException failure) {
        String text = "cannot connect to the stackctl daemon at " + host + ": ";
        if (isAccessDenied(host)) {
            return text + "permission denied. Run the command as root or as a member of the docker group";
        }
        if (!Files.exists(host.socket())) {
            return text + "no daemon is running. " + DaemonHint.ofThisHost().text();
        }
        String reason = String.valueOf(failure.getMessage());
        return text
                + (reason.toLowerCase(Locale.ROOT).contains("refused")
                        ? "the daemon is not running. "
                                + DaemonHint.ofThisHost().text()
                        : reason);
    }

    /**
     * Returns a lightweight channel to the local daemon. Few commands need the libraries that make {@link #open} slow
     * to load.
     */
    public static ManagedChannel openLightweight(HostAddress.Unix host, ConnectionThread thread) {
        return new LocalChannel(
                host.socket(),
                Limits.MAX_RESPONSE_BYTES,
                MetadataLimit.MAX_BYTES,
                () -> open(host, thread),
                MetadataLimit.announcer(),
                ReaderFormat.announcer());
    }

    /** Keeps the logs of gRPC and Netty out of this process's output. */
    public static void silenceLoggers() {
        // Otherwise Netty first searches every jar for other logging frameworks.
        InternalLoggerFactory.setDefaultFactory(JdkLoggerFactory.INSTANCE);
        Loggers.SILENCED.forEach(logger -> logger.setLevel(Level.OFF));
    }

    public static ManagedChannel open(HostAddress.Unix host, ConnectionThread thread) {
        silenceLoggers();
        return NettyChannelBuilder.forAddress(Transport.unixAddress(host.socket()))
                .channelType(Transport.unixChannel())
                .eventLoopGroup(thread.group())
                .overrideAuthority("localhost")
                .usePlaintext()
                .maxInboundMessageSize(Limits.MAX_RESPONSE_BYTES)
                .maxInboundMetadataSize(MetadataLimit.MAX_BYTES)
                .intercept(MetadataLimit.announcer(), ReaderFormat.announcer())
                .build();
    }
}
