package io.stackctl.cli.client.connection;

import io.grpc.netty.NettyChannelBuilder;
import io.netty.buffer.PooledByteBufAllocator;
import io.netty.channel.epoll.Epoll;
import io.stackctl.compose.ComposeLoader;

/**
 * Preloads the classes for validating compose files, then those for connecting to the daemon, while the command reads
 * its files.
 */
public final class ClassPreloading {
    private ClassPreloading() {}

    /** Preloads for a command that only reads files. */
    public static void loadForFiles() {
        var _ = Preload.begin(() -> {
            ComposeLoader.prepare();
            return true;
        });
    }

    /**
     * Preloads for a command that reads files and then connects to {@code host}. The command must not use any
     * connection classes until the result is ready.
     */
    public static Preload<Boolean> load(HostAddress host) {
        return Preload.begin(() -> {
            ComposeLoader.prepare();
            if (host instanceof HostAddress.Tcp) {
                loadNetty();
            }
            return true;
        });
    }

    private static void loadNetty() {
        UnixConnection.silenceLoggers();
        var _ = Epoll.isAvailable();
        var _ = NettyChannelBuilder.forAddress("localhost", 1);
        PooledByteBufAllocator.DEFAULT.directBuffer().release();
    }
}
