package io.stackctl.node.engineapi.http;

import io.netty.bootstrap.ServerBootstrap;
import io.netty.channel.Channel;
import io.netty.channel.ChannelOption;
import io.stackctl.node.trust.DockerApiGate;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.Optional;

/** The TCP port on which remote Docker clients reach the same API as on the local socket. */
public final class RemoteApiPort implements AutoCloseable {
    private final Channel listener;
    private final Connections connections;

    private RemoteApiPort(Channel listener, Connections connections) {
        this.listener = listener;
        this.connections = connections;
    }

    static RemoteApiPort open(InetSocketAddress address, ApiServerContext server, DockerApiGate gate)
            throws IOException {
        var connections = new Connections(server, Optional.of(gate));
        var bound = new ServerBootstrap()
                .group(server.loops().group())
                .channelFactory(() -> server.loops().newServerSocket(Optional.ofNullable(address.getAddress())))
                .option(ChannelOption.SO_REUSEADDR, true)
                .handler(gate.connectionTracker())
                .childOption(ChannelOption.ALLOCATOR, server.loops().allocator())
                .childOption(ChannelOption.AUTO_READ, false)
                .childOption(ChannelOption.ALLOW_HALF_CLOSURE, true)
                .childOption(ChannelOption.SO_KEEPALIVE, true)
                .childOption(ChannelOption.TCP_NODELAY, true)
                .childHandler(connections)
                .bind(address)
                .awaitUninterruptibly();
        if (!bound.isSuccess()) {
            throw new IOException(
                    "cannot listen on " + address + ": " + bound.cause().getMessage(), bound.cause());
        }
        return new RemoteApiPort(bound.channel(), connections);
    }

    /** Returns the bound port, which the kernel chose if 0 was requested. */
    public int port() {
        return ((InetSocketAddress) listener.localAddress()).getPort();
    }

    @Override
    public void close() {
        listener.close().awaitUninterruptibly();
        connections.close();
    }
}
