package io.stackctl.node.dataplane.ingress;

import io.netty.bootstrap.Bootstrap;
import io.netty.bootstrap.ServerBootstrap;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelOption;
import io.netty.channel.EventLoop;
import io.netty.channel.epoll.EpollChannelOption;

/** An open published port. Call it from one thread at a time, and never from an event loop. */
record Listener(Channel socket, Acceptor acceptor) {
    private static final int BACKLOG = 1024;

    /** The result of an attempt to listen. */
    sealed interface BindResult {
        record Opened(Listener listener) implements BindResult {}

        record Failed(Throwable cause) implements BindResult {}
    }

    static BindResult open(ProxyContext proxy, Frontend frontend) {
        return switch (frontend.port().protocol()) {
            case TCP -> openTcp(proxy, frontend);
            case UDP -> openUdp(proxy, frontend);
        };
    }

    private static BindResult openTcp(ProxyContext proxy, Frontend frontend) {
        var acceptor = new TcpAcceptor(proxy, new BackendLists(proxy, frontend), frontend);
        PublishedPort port = frontend.port();
        return awaitBind(
                acceptor,
                new ServerBootstrap()
                        .group(proxy.loops().group())
                        .channelFactory(() -> proxy.loops().newServerSocket(port.address()))
                        .option(ChannelOption.SO_BACKLOG, BACKLOG)
                        // With this option, recently closed connections do not block the port, but a listening socket
                        // still does.
                        .option(ChannelOption.SO_REUSEADDR, true)
                        .handler(acceptor.counter())
                        .childOption(ChannelOption.ALLOCATOR, proxy.loops().allocator())
                        .childOption(ChannelOption.RECVBUF_ALLOCATOR, proxy.budget())
                        .childOption(ChannelOption.AUTO_READ, false)
                        .childOption(ChannelOption.ALLOW_HALF_CLOSURE, true)
                        .childOption(ChannelOption.TCP_NODELAY, true)
                        .childOption(ChannelOption.SO_KEEPALIVE, true)
                        .childHandler(acceptor)
                        .bind(port.socketAddress()));
    }

    private static BindResult openUdp(ProxyContext proxy, Frontend frontend) {
        EventLoop loop = proxy.loops().group().next();
        PublishedPort port = frontend.port();
        var flows = new UdpFlows(proxy, new BackendLists(proxy, frontend), port, loop);
        var bootstrap = new Bootstrap()
                .group(loop)
                .channelFactory(() -> proxy.loops().newDatagram(port.address()))
                .option(ChannelOption.ALLOCATOR, proxy.loops().allocator())
                .option(ChannelOption.RECVBUF_ALLOCATOR, UdpFlows.DATAGRAM_ALLOCATOR)
                .handler(flows.newHandler());
        if (proxy.loops().isEpoll()) {
            bootstrap.option(EpollChannelOption.IP_RECVORIGDSTADDR, true);
        }
        return awaitBind(flows, bootstrap.bind(port.socketAddress()));
    }

    private static BindResult awaitBind(Acceptor acceptor, ChannelFuture bound) {
        return bound.awaitUninterruptibly().isSuccess()
                ? new BindResult.Opened(new Listener(bound.channel(), acceptor))
                : new BindResult.Failed(bound.cause());
    }

    boolean isOpen() {
        return socket.isOpen();
    }

    /** Stops listening and returns when the port is free. Open TCP connections continue. */
    void close() {
        socket.close().awaitUninterruptibly();
        acceptor.onClosed();
    }
}
