package io.stackctl.node.dataplane.dns;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.EventLoop;
import io.netty.util.concurrent.ScheduledFuture;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/**
 * One forwarded query. Tries the servers in order until one returns a usable response. Runs on one event loop and calls
 * {@code onDone} exactly once.
 */
final class Exchange {
    private final Upstream upstream;
    private final Query query;
    private final List<InetSocketAddress> servers;
    private final boolean retryOverTcp;
    private final EventLoop loop;
    private final Consumer<byte[]> onDone;

    private int nextServer;
    private Optional<Attempt> current = Optional.empty();

    /** An unusable response, returned only if no other server does better. */
    private Optional<byte[]> lastResort = Optional.empty();

    /** A pending query to one server, over UDP or TCP. */
    private record Attempt(InetSocketAddress server, int id, boolean tcp, Channel channel, ScheduledFuture<?> timeout) {
        void end() {
            timeout.cancel(false);
            if (channel.isRegistered()) {
                var _ = channel.close();
            }
        }
    }

    Exchange(
            Upstream upstream,
            Query query,
            List<InetSocketAddress> servers,
            boolean retryOverTcp,
            EventLoop loop,
            Consumer<byte[]> onDone) {
        this.upstream = upstream;
        this.query = query;
        this.servers = servers;
        this.retryOverTcp = retryOverTcp;
        this.loop = loop;
        this.onDone = onDone;
    }

    void start() {
        loop.execute(this::tryNextServer);
    }

    private void tryNextServer() {
        if (nextServer == servers.size()) {
            finish(lastResort.orElseGet(() -> Messages.empty(query, ResponseCode.SERVER_FAILURE)));
            return;
        }
        send(servers.get(nextServer++), false);
    }

    private void send(InetSocketAddress server, boolean tcp) {
        int id = upstream.newId();
        ChannelFuture connected = tcp
                ? UpstreamSockets.connectTcp(upstream.loops(), loop, server, this::received, this::failed)
                : UpstreamSockets.connectUdp(upstream.loops(), loop, server, this::received, this::failed);
        Channel channel = connected.channel();
        var settings = upstream.settings();
        var limit = nextServer == servers.size() ? settings.lastTimeout() : settings.upstreamTimeout();
        var timeout = loop.schedule(() -> failed(channel), limit.toNanos(), TimeUnit.NANOSECONDS);
        current = Optional.of(new Attempt(server, id, tcp, channel, timeout));
        ByteBuf message = Unpooled.wrappedBuffer(query.withId(id));
        connected.addListener(_ -> {
            if (!connected.isSuccess()) {
                message.release();
                // If the socket could not be created at all, Netty reports the failure on another thread.
                loop.execute(() -> failed(channel));
                return;
            }
            channel.writeAndFlush(message).addListener(written -> {
                if (!written.isSuccess()) {
                    failed(channel);
                }
            });
        });
    }

    /** Handles a server that is unreachable, closed the connection or timed out. */
    private void failed(Channel channel) {
        attempt(channel).ifPresent(attempt -> {
            upstream.markUnresponsive(attempt.server());
            end(attempt);
            tryNextServer();
        });
    }

    private void received(Channel channel, byte[] message) {
        attempt(channel).ifPresent(attempt -> {
            switch (Reply.of(message, attempt.id(), query)) {
                case FOREIGN -> {
                    // Not a response to our query; the real response may still arrive.
                }
                case UNHELPFUL -> {
                    end(attempt);
                    lastResort = Optional.of(message);
                    tryNextServer();
                }
                case RESPONSE -> {
                    upstream.markResponsive(attempt.server());
                    end(attempt);
                    if (retryOverTcp && !attempt.tcp() && Messages.isTruncated(message)) {
                        lastResort = Optional.of(message);
                        send(attempt.server(), true);
                    } else {
                        finish(message);
                    }
                }
            }
        });
    }

    /**
     * Returns the current attempt if it belongs to the channel, so that late events from earlier attempts are ignored.
     */
    private Optional<Attempt> attempt(Channel channel) {
        return current.filter(attempt -> attempt.channel().equals(channel));
    }

    private void end(Attempt attempt) {
        current = Optional.empty();
        attempt.end();
    }

    private void finish(byte[] message) {
        onDone.accept(Messages.withId(message, query.id()));
    }
}
