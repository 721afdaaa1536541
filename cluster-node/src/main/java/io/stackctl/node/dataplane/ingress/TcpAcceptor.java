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
import java.time.Duration;
import java.util.Optional;
import java.util.Set;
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
    private final Set<TcpConnection> held = ConcurrentHashMap.newKeySet();

    private volatile Optional<Duration> hold;
    private volatile boolean proxyProtocol;
    private volatile boolean closed;

    TcpAcceptor(ProxyContext shared, BackendLists tables, Frontend frontend) {
        this.shared = shared;
        this.tables = tables;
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
        if (backends.isEmpty() || shared.connections().get() > shared.settings().connections()) {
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
            shared.connections().incrementAndGet();
            if (connections.incrementAndGet() >= shared.settings().connectionsOfPort()) {
                context.channel().config().setAutoRead(false);
            }
            ((Channel) client).closeFuture().addListener(_ -> left(context.channel()));
            context.fireChannelRead(client);
        }
    }

    private void left(Channel socket) {
        shared.connections().decrementAndGet();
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
                        && !shared.transit().get().isAsked(client.localAddress().getAddress())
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
                || shared.held().get() >= shared.settings().held()) {
            makeRoom();
        }
        if (closed || held.size() >= shared.settings().heldOfPort()) {
            return false;
        }
        if (shared.held().incrementAndGet() > shared.settings().held()) {
            shared.held().decrementAndGet();
            return false;
        }
        held.add(connection);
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
    private void makeRoom() {
        held.stream().filter(TcpConnection::hasSaidAll).findAny().ifPresent(silent -> {
            release(silent);
            silent.drop();
        });
    }

    void release(TcpConnection connection) {
        if (held.remove(connection)) {
            shared.held().decrementAndGet();
        }
    }

    boolean isClosed() {
        return closed;
    }

    @Override
    public void use(Frontend frontend) {
        hold = frontend.hold();
        proxyProtocol = frontend.proxyProtocol();
        tables.use(frontend);
        held.forEach(connection -> {
            if (!connection.backends().isEmpty()) {
                connection.wake();
            }
        });
    }

    @Override
    public void closed() {
        closed = true;
        held.forEach(TcpConnection::wake);
    }
}
