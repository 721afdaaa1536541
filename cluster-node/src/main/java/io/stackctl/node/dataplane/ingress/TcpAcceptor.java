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

    private final ProxyContext proxy;
    private final BackendLists backendLists;
    private final AtomicInteger connections = new AtomicInteger();

    /** Connections that wait for a first backend. */
    private final Map<TcpConnection, FairLimit.Permit> held = new ConcurrentHashMap<>();

    private volatile String fairShareKey;

    private volatile Optional<Duration> holdTimeout;
    private volatile boolean proxyProtocol;
    private volatile boolean closed;

    TcpAcceptor(ProxyContext proxy, BackendLists backendLists, Frontend frontend) {
        this.proxy = proxy;
        this.backendLists = backendLists;
        this.fairShareKey = frontend.fairShareKey();
        this.holdTimeout = frontend.holdTimeout();
        this.proxyProtocol = frontend.proxyProtocol();
    }

    @Override
    protected void initChannel(SocketChannel client) {
        setKeepAlive(client);
        var end = new RelayEnd(client, proxy.budget());
        client.pipeline().addLast(end);
        var backends = backendLists.select(
                client.localAddress().getAddress(), client.remoteAddress().getAddress());
        var permit = proxy.connectionLimit().tryAcquire(fairShareKey);
        permit.ifPresent(acquired -> client.closeFuture().addListener(_ -> acquired.close()));
        if (backends.isEmpty() || permit.isEmpty()) {
            end.reset();
        } else {
            new TcpConnection(proxy, this, end, backends.get()).start();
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

            if (connections.incrementAndGet() >= proxy.settings().maxConnectionsPerPort()) {
                context.channel().config().setAutoRead(false);
            }
            ((Channel) client).closeFuture().addListener(_ -> onConnectionClosed(context.channel()));
            context.fireChannelRead(client);
        }
    }

    private void onConnectionClosed(Channel socket) {

        if (connections.decrementAndGet() < proxy.settings().maxConnectionsPerPort() && socket.isOpen()) {
            socket.config().setAutoRead(true);
        }
    }

    /**
     * Shortens the TCP keepalive times. With the kernel's default, a vanished client would hold two sockets for two
     * hours.
     */
    void setKeepAlive(SocketChannel channel) {
        if (proxy.loops().isEpoll()) {
            channel.config().setOption(EpollChannelOption.TCP_KEEPIDLE, KEEP_ALIVE_IDLE);
            channel.config().setOption(EpollChannelOption.TCP_KEEPINTVL, KEEP_ALIVE_INTERVAL);
            channel.config().setOption(EpollChannelOption.TCP_KEEPCNT, KEEP_ALIVE_PROBES);
        }
    }

    /**
     * Returns the PROXY protocol header to send to a backend before any client data. Empty for a connection that
     * another node forwarded, because that node has already sent the header.
     */
    Optional<ByteBuf> proxyProtocolHeader(SocketChannel client) {
        return proxyProtocol
                        && !proxy.transit()
                                .get()
                                .isOwnAddress(client.localAddress().getAddress())
                ? Optional.of(ProxyHeader.of(client.remoteAddress(), client.localAddress()))
                : Optional.empty();
    }

    /** How long a connection may wait for a first backend. */
    Duration holdTime() {
        return holdTimeout.orElse(proxy.settings().holdTimeout());
    }

    /**
     * Holds a connection until there are backends. Returns false if too many are waiting or the port is closed.
     * Synchronized, because connections on different event loops would otherwise both take the last place.
     */
    synchronized boolean hold(TcpConnection connection) {
        if (held.size() >= proxy.settings().maxHeldPerPort()
                || proxy.holdLimit().inUse() >= proxy.settings().maxHeld()) {
            evictHalfClosed();
        }
        if (closed || held.size() >= proxy.settings().maxHeldPerPort()) {
            return false;
        }
        var permit = proxy.holdLimit().tryAcquire(fairShareKey);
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
     * Some such clients still await a response, so none is evicted until a limit on held connections is reached.
     */
    private void evictHalfClosed() {
        held.keySet().stream()
                .filter(TcpConnection::clientClosedOutput)
                .findAny()
                .ifPresent(connection -> {
                    release(connection);
                    connection.drop();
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
        holdTimeout = frontend.holdTimeout();
        proxyProtocol = frontend.proxyProtocol();
        fairShareKey = frontend.fairShareKey();
        backendLists.use(frontend);
        held.keySet().forEach(connection -> {
            if (!connection.backends().isEmpty()) {
                connection.wake();
            }
        });
    }

    @Override
    public void onClosed() {
        closed = true;
        held.keySet().forEach(TcpConnection::wake);
    }
}
