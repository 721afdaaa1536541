package io.stackctl.node.trust;

import io.grpc.Attributes;
import io.grpc.Grpc;
import io.grpc.ServerTransportFilter;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.stackctl.wire.retry.Deadline;
import java.net.SocketAddress;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;

/*
 * After a leader change every node connects at once. Unlimited handshakes would delay Raft until the new leader is
 * deposed too, and each would finish after its client has given up. Serving the newest connection first means that the
 * handshakes that do run are those whose clients are still waiting.
 */
/**
 * A handler for the listening socket that limits the concurrent TLS handshakes; each needs a permit. Other connections
 * wait, newest first.
 */
final class HandshakeQueue extends ChannelInboundHandlerAdapter {
    private final int maxPermits;
    private final Duration permitTimeout;

    /** Completes when the connection from that address no longer needs its permit. */
    private final Map<SocketAddress, CompletableFuture<Void>> running = new ConcurrentHashMap<>();

    /** Used only on the listening socket's event loop. */
    private final Deque<QueuedConnection> waiting = new ArrayDeque<>();

    private int usedPermits;

    private record QueuedConnection(Channel connection, Deadline deadline) {
        /**
         * Closes the connection forcibly, because an ordinary close requires an event loop, which it does not have yet.
         */
        void drop() {
            connection.unsafe().closeForcibly();
        }
    }

    /**
     * A handshake that takes longer than {@code permitTimeout} releases its permit and continues, so that clients that send
     * nothing cannot block the port.
     */
    HandshakeQueue(int maxPermits, Duration permitTimeout) {
        this.maxPermits = maxPermits;
        this.permitTimeout = permitTimeout;
    }

    /** Returns the filter through which the gRPC server reports finished handshakes. */
    ServerTransportFilter completionFilter() {
        return new ServerTransportFilter() {
            @Override
            public Attributes transportReady(Attributes attributes) {
                Optional.ofNullable(attributes.get(Grpc.TRANSPORT_ATTR_REMOTE_ADDR))
                        .map(running::get)
                        .ifPresent(done -> done.complete(null));
                return attributes;
            }
        };
    }

    @Override
    public void channelRead(ChannelHandlerContext context, Object message) {
        if (message instanceof Channel connection) {
            waiting.addLast(new QueuedConnection(connection, Deadline.after(TrustLimits.DIAL_TIMEOUT)));
            admit(context);
        } else {
            context.fireChannelRead(message);
        }
    }

    @Override
    public void handlerRemoved(ChannelHandlerContext context) {
        waiting.forEach(QueuedConnection::drop);
        waiting.clear();
    }

    private void admit(ChannelHandlerContext context) {
        while (waiting.size() > TrustLimits.MAX_QUEUED_HANDSHAKES || oldestHasExpired()) {
            waiting.removeFirst().drop();
        }
        while (usedPermits < maxPermits && !waiting.isEmpty()) {
            start(context, waiting.removeLast().connection());
        }
    }

    /**
     * Returns whether the oldest connection has waited longer than the dial timeout, after which its client has given
     * up.
     */
    private boolean oldestHasExpired() {
        return !waiting.isEmpty() && waiting.getFirst().deadline().hasExpired();
    }

    private void start(ChannelHandlerContext context, Channel connection) {
        usedPermits++;
        var done = new CompletableFuture<Void>();
        var address = Optional.ofNullable(connection.remoteAddress());
        address.ifPresent(from -> running.put(from, done));
        var timeout =
                context.executor().schedule(() -> done.complete(null), permitTimeout.toNanos(), TimeUnit.NANOSECONDS);
        var _ = done.thenRunAsync(
                () -> {
                    timeout.cancel(false);
                    address.ifPresent(from -> running.remove(from, done));
                    usedPermits--;
                    admit(context);
                },
                context.executor());
        var _ = connection.closeFuture().addListener(_ -> done.complete(null));
        context.fireChannelRead(connection);
    }
}
