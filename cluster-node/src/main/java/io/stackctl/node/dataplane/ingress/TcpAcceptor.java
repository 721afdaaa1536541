package io.stackctl.node.dataplane.ingress;

import io.netty.buffer.ByteBuf;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandler;
import io.netty.channel.ChannelHandler.Sharable;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.ChannelInitializer;
import io.netty.channel.epoll.EpollChannelOption;
import io.netty.channel.socket.SocketChannel;
import io.stackctl.node.limits.FairLimit;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;

/** Accepts connections on a published port and creates a {@link TcpConnection} for each. */
@Sharable
final class TcpAcceptor extends ChannelInitializer<SocketChannel> implements Acceptor {
    /** TCP keepalive: idle time and probe interval in seconds, and the number of probes. */
    private static final int KEEP_ALIVE_IDLE = 120;

    private static final int KEEP_ALIVE_INTERVAL = 30;
    private static final int KEEP_ALIVE_PROBES = 4;

    private final ProxyContext shared;
    private final BackendLists tables;
    private final AtomicInteger connections = new AtomicInteger();

    /** Connections that wait for a first backend. */
    private final Map<TcpConnection, FairLimit.Permit> held = new ConcurrentHashMap<>();

    private volatile String stack;

    private volatile Optional<Duration> hold;
    private volatile boolean proxyProtocol;
    private volatile boolean closed;

    TcpAcceptor(ProxyContext shared, BackendLists tables, Frontend frontend) {
        this.shared = shared;
        this.tables = tables;
        this.stack = frontend.stack();
        this.hold = frontend.hold();
        this.proxyProtocol = frontend.proxyProtocol();
    }

    @Override
    protected void initChannel(SocketChannel client) {
        setKeepAlive(client);
        var end = new RelayEnd(client, shared.budget());
        client.pipeline().addLast(end);
        var backends = tables.of(
                client.localAddress().getAddress(), client.remoteAddress().getAddress());
        var permit = shared.connections().tryAcquire(stack);
        permit.ifPresent(taken -> client.closeFuture().addListener(_ -> taken.close()));
        if (backends.isEmpty() || permit.isEmpty()) {
            end.reset();
        } else {
            new TcpConnection(shared, this, end, backends.get()).start();
        }
    }

    /**
     * Returns a handler for the listening socket's pipeline, where it counts each connection before the next is
     * accepted.
     */
    ChannelHandler counter() {
        return new Counter();
    }

    private final class Counter extends ChannelInboundHandlerAdapter {
        @Override
        public void channelRead(ChannelHandlerContext context, Object client) {

            if (connections.incrementAndGet() >= shared.settings().connectionsOfPort()) {
                context.channel().config().setAutoRead(false);
            }
            ((Channel) client).closeFuture().addListener(_ -> left(context.channel()));
            context.fireChannelRead(client);
        }
    }

    private void left(Channel socket) {

        if (connections.decrementAndGet() < shared.settings().connectionsOfPort() && socket.isOpen()) {
            socket.config().setAutoRead(true);
        }
    }

    /** With the kernel's default, a vanished client would hold two sockets for two hours. */
    void setKeepAlive(SocketChannel channel) {
        if (shared.loops().isEpoll()) {
            channel.config().setOption(EpollChannelOption.TCP_KEEPIDLE, KEEP_ALIVE_IDLE);
            channel.config().setOption(EpollChannelOption.TCP_KEEPINTVL, KEEP_ALIVE_INTERVAL);
            channel.config().setOption(EpollChannelOption.TCP_KEEPCNT, KEEP_ALIVE_PROBES);
        }
    }

    /** Returns the header to send to a backend before any client data. A forwarding node has already sent it. */
    Optional<ByteBuf> header(SocketChannel client) {
        return proxyProtocol
                        && !shared.transit()
                                .get()
                                .isOwnAddress(client.localAddress().getAddress())
                ? Optional.of(ProxyHeader.of(client.remoteAddress(), client.localAddress()))
                : Optional.empty();
    }

    /** How long a connection may wait for a first backend. */
    Duration holdTime() {
        return hold.orElse(shared.settings().hold());
    }

    /** Holds a connection until there are backends. Returns false if too many are waiting or the port is closed. */
    boolean hold(TcpConnection connection) {
        if (held.size() >= shared.settings().heldOfPort()
                || shared.held().inUse() >= shared.settings().held()) {
            evictHalfClosed();
        }
        if (closed || held.size() >= shared.settings().heldOfPort()) {
            return false;
        }
        var permit = shared.held().tryAcquire(stack);
        if (permit.isEmpty()) {
            return false;
        }
        Optional.ofNullable(held.put(connection, permit.get())).ifPresent(FairLimit.Permit::close);
        if (closed || !connection.backends().isEmpty()) {
            // The backends changed after the connection checked them, so nothing else would wake it.
            connection.wake();
        }
        return true;
    }

    /**
     * Evicts a half-closed connection. Such a client has usually gone, like a port check that connects every second.
     * Some still await a response, so they are kept while there is room.
     */
    private void evictHalfClosed() {
        held.keySet().stream()
                .filter(TcpConnection::clientClosedOutput)
                .findAny()
                .ifPresent(silent -> {
                    release(silent);
                    silent.drop();
                });
    }

    void release(TcpConnection connection) {
        Optional.ofNullable(held.remove(connection)).ifPresent(FairLimit.Permit::close);
    }

    boolean isClosed() {
        return closed;
    }

    @Override
    public void use(Frontend frontend) {
        hold = frontend.hold();
        proxyProtocol = frontend.proxyProtocol();
        stack = frontend.stack();
        tables.use(frontend);
        held.keySet().forEach(connection -> {
            if (!connection.backends().isEmpty()) {
                connection.wake();
            }
        });
    }

    @Override
    public void closed() {
        closed = true;
        held.keySet().forEach(TcpConnection::wake);
    }
}
