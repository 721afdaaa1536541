package io.stackctl.node.engineapi.http;

import io.netty.bootstrap.ServerBootstrap;
import io.netty.channel.Channel;
import io.netty.channel.ChannelOption;
import io.netty.channel.epoll.EpollServerDomainSocketChannel;
import io.netty.channel.unix.DomainSocketAddress;
import io.stackctl.node.dataplane.ingress.BufferBudget;
import io.stackctl.node.io.EventLoops;
import io.stackctl.node.socket.SocketPermissions;
import io.stackctl.node.trust.DockerApiGate;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.UnixDomainSocketAddress;
import java.nio.channels.SocketChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;

/** Serves the Docker Engine API on a Unix socket. */
public final class ApiServer implements AutoCloseable {

    private final Path socket;
    private final Channel listener;
    private final ApiServerContext context;
    private final Connections connections;

    private ApiServer(Path socket, Channel listener, ApiServerContext context, Connections connections) {
        this.socket = socket;
        this.listener = listener;
        this.context = context;
        this.connections = connections;
    }

    /**
     * Starts listening, replacing a stale socket file if there is one.
     *
     * @param engine receives the requests that {@code endpoints} do not handle
     */
    public static ApiServer start(Path socket, EventLoops loops, EngineAddress engine, Endpoints endpoints)
            throws IOException {
        var context =
                new ApiServerContext(loops, engine, endpoints, new BufferBudget(HttpLimits.MAX_STREAM_BUFFER_BYTES));
        var connections = new Connections(context, Optional.empty());
        Files.createDirectories(socket.toAbsolutePath().getParent());
        if (engine.isAt(socket)) {
            throw new IOException(socket + " is the Docker Engine's own socket: choose a different --run-dir");
        }
        if (hasListener(socket)) {
            throw new IOException("another program is listening on " + socket);
        }
        Files.deleteIfExists(socket);
        var bound = new ServerBootstrap()
                .group(loops.group())
                .channel(EpollServerDomainSocketChannel.class)
                .childOption(ChannelOption.ALLOCATOR, loops.allocator())
                .childOption(ChannelOption.AUTO_READ, false)
                .childOption(ChannelOption.ALLOW_HALF_CLOSURE, true)
                .childHandler(connections)
                .bind(new DomainSocketAddress(socket.toString()))
                .awaitUninterruptibly();
        if (!bound.isSuccess()) {
            throw new IOException(
                    "cannot listen on " + socket + ": " + bound.cause().getMessage(), bound.cause());
        }
        SocketPermissions.apply(socket);
        return new ApiServer(socket, bound.channel(), context, connections);
    }

    /** Serves the same API on a TCP port, to clients that the gate authorizes. */
    public RemoteApiPort listen(InetSocketAddress address, DockerApiGate gate) throws IOException {
        return RemoteApiPort.open(address, context, gate);
    }

    /** Detects another listener, such as a second daemon with the same run directory. */
    private static boolean hasListener(Path socket) {
        try (var _ = SocketChannel.open(UnixDomainSocketAddress.of(socket))) {
            return true;
        } catch (IOException notListening) {
            return false;
        }
    }

    @Override
    public void close() {
        listener.close().awaitUninterruptibly();
        connections.close();
        try {
            Files.deleteIfExists(socket);
        } catch (IOException e) {
            throw new IllegalStateException("cannot remove " + socket, e);
        }
    }
}
