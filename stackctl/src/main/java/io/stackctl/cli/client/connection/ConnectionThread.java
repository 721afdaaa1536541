package io.stackctl.cli.client.connection;

import io.netty.channel.EventLoopGroup;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.util.concurrent.DefaultThreadFactory;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/**
 * The I/O thread of one connection. At exit, the JVM waits up to 0.3 s for threads in native code, including a thread
 * blocked on a socket, so closing the connection also stops its thread.
 */
public final class ConnectionThread implements AutoCloseable {
    static final String NAME = "stackctl-connection";

    private Optional<MultiThreadIoEventLoopGroup> group = Optional.empty();

    /** Starts the thread on first use. */
    synchronized EventLoopGroup group() {
        var started = group.orElseGet(
                () -> new MultiThreadIoEventLoopGroup(1, new DefaultThreadFactory(NAME, true), Transport.handlers()));
        group = Optional.of(started);
        return started;
    }

    /** Closes the remaining sockets and waits for the thread to end. */
    @Override
    public synchronized void close() {
        long limit = Limits.CLOSE_TIMEOUT.toMillis();
        group.ifPresent(started ->
                started.shutdownGracefully(0, limit, TimeUnit.MILLISECONDS).awaitUninterruptibly(limit));
    }
}
