package io.stackctl.node.dataplane.ingress;

import io.netty.bootstrap.Bootstrap;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelInitializer;
import io.netty.channel.ChannelOption;
import io.netty.channel.socket.SocketChannel;
import io.netty.util.concurrent.ScheduledFuture;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;

/**
 * Connects one client to a backend. Tries each backend at most once until one accepts, and holds the client while there
 * is no backend at all. Everything except {@link #wake} runs on the client's event loop.
 */
final class TcpConnection {
    private final ProxyContext proxy;
    private final TcpAcceptor acceptor;
    private final RelayEnd client;
    private final Backends backends;
    private final Set<String> tried = new HashSet<>();
    private Optional<ScheduledFuture<?>> holdTimer = Optional.empty();

    TcpConnection(ProxyContext proxy, TcpAcceptor acceptor, RelayEnd client, Backends backends) {
        this.proxy = proxy;
        this.acceptor = acceptor;
        this.client = client;
        this.backends = backends;
    }

    Backends backends() {
        return backends;
    }

    /** Whether the client has closed its output. May be called from any thread. */
    boolean clientClosedOutput() {
        return client.inputEnded();
    }

    void start() {
        client.channel().closeFuture().addListener(_ -> stopHolding());
        // Deferred, because the caller is still setting up the client's channel.
        client.channel().eventLoop().execute(this::tryNext);
    }

    private void tryNext() {
        if (!client.channel().isOpen()) {
            return;
        }
        Optional<Backend> next = backends.next(tried);
        if (next.isPresent()) {
            tryBackend(next.get());
        } else if (tried.isEmpty()) {
            hold();
        } else {
            client.reset();
        }
    }

    private void tryBackend(Backend backend) {
        OpenConnections.Entry entry = proxy.openConnections().addConnection(backend.id(), this::drop);
        if (!backends.contains(backend)) {
            // The backend was removed before this connection was counted, so a drain may have seen no connections and
            // finished.
            entry.end();
            tryNext();
            return;
        }
        tried.add(backend.id());
        stopHolding();
        ChannelFuture connected = connect(backend);
        Channel socket = connected.channel();
        client.channel().closeFuture().addListener(_ -> cancelConnect(socket));
        connected.addListener(_ -> {
            if (!connected.isSuccess()) {
                entry.end();
                // If the socket could not be created at all, Netty reports the failure on another thread.
                client.channel().eventLoop().execute(() -> {
                    tried.addAll(backends.idsAt(backend.address()));
                    tryNext();
                });
                return;
            }
            socket.closeFuture().addListener(_ -> entry.end());
            if (client.channel().isOpen()) {
                acceptor.proxyProtocolHeader((SocketChannel) client.channel()).ifPresent(header -> {
                    var _ = socket.writeAndFlush(header);
                });
                RelayEnd.join(client, socket.pipeline().get(RelayEnd.class));
            } else {
                var _ = socket.close();
            }
        });
    }

    private ChannelFuture connect(Backend backend) {
        return new Bootstrap()
                .group(client.channel().eventLoop())
                .channelFactory(() -> proxy.loops().newSocket(backend.address().getAddress()))
                .option(ChannelOption.ALLOCATOR, proxy.loops().allocator())
                .option(ChannelOption.RECVBUF_ALLOCATOR, proxy.budget())
                .option(ChannelOption.CONNECT_TIMEOUT_MILLIS, (int)
                        proxy.settings().connectTimeout().toMillis())
                .option(ChannelOption.SO_RCVBUF, IngressLimits.BACKEND_RECEIVE_BUFFER)
                .option(ChannelOption.AUTO_READ, false)
                .option(ChannelOption.ALLOW_HALF_CLOSURE, true)
                .option(ChannelOption.TCP_NODELAY, true)
                .option(ChannelOption.SO_KEEPALIVE, true)
                .handler(new ChannelInitializer<SocketChannel>() {
                    @Override
                    protected void initChannel(SocketChannel channel) {
                        acceptor.setKeepAlive(channel);
                        channel.pipeline().addLast(new RelayEnd(channel, proxy.budget()));
                    }
                })
                .connect(backend.address());
    }

    /** Cancels a pending connect after the client has gone. The relay closes an established connection. */
    private static void cancelConnect(Channel connecting) {
        if (connecting.isRegistered() && !connecting.isActive()) {
            var _ = connecting.close();
        }
    }

    private void hold() {
        if (holdTimer.isEmpty()) {
            long nanos = acceptor.holdTime().toNanos();
            holdTimer = Optional.of(client.channel().eventLoop().schedule(client::reset, nanos, TimeUnit.NANOSECONDS));
        }
        if (!acceptor.hold(this)) {
            client.reset();
        }
    }

    /** Looks for a backend again. May be called from any thread. */
    void wake() {
        client.channel().eventLoop().execute(() -> {
            acceptor.release(this);
            if (acceptor.isClosed() && tried.isEmpty()) {
                client.reset();
            } else if (tried.isEmpty()) {
                tryNext();
            }
        });
    }

    private void stopHolding() {
        acceptor.release(this);
        holdTimer.ifPresent(timer -> timer.cancel(false));
    }

    /** Ends the connection, established or not. May be called from any thread. */
    void drop() {
        client.channel().eventLoop().execute(client::reset);
    }
}
