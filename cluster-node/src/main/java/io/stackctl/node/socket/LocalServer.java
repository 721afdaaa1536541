package io.stackctl.node.socket;

import io.grpc.BindableService;
import io.grpc.Channel;
import io.grpc.ClientInterceptors;
import io.grpc.HandlerRegistry;
import io.grpc.ManagedChannel;
import io.grpc.Server;
import io.grpc.ServerBuilder;
import io.grpc.ServerInterceptor;
import io.grpc.inprocess.AnonymousInProcessSocketAddress;
import io.grpc.inprocess.InProcessChannelBuilder;
import io.grpc.inprocess.InProcessServerBuilder;
import io.grpc.netty.NettyChannelBuilder;
import io.grpc.netty.NettyServerBuilder;
import io.netty.channel.epoll.EpollDomainSocketChannel;
import io.netty.channel.epoll.EpollServerDomainSocketChannel;
import io.netty.channel.unix.DomainSocketAddress;
import io.stackctl.node.io.EventLoops;
import io.stackctl.node.io.ResponseFieldFilter;
import io.stackctl.node.io.StatusTruncator;
import io.stackctl.node.limits.Limits;
import io.stackctl.node.store.StoreException;
import io.stackctl.node.trust.Caller;
import io.stackctl.wire.MetadataLimit;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;

/** The daemon's local gRPC endpoint: a Unix socket that only root and the socket's group can open. */
public final class LocalServer implements AutoCloseable {
    /** The last one runs first. */
    private static final List<ServerInterceptor> INTERCEPTORS =
            List.of(new StatusTruncator(), new ResponseFieldFilter(), Caller.local(), new LocalCallers());

    private final Path socket;
    private final EventLoops loops;
    private final Server server;
    private final Server inProcess;
    private final Channel direct;
    private final ExecutorService executor;
    private final SocketLock lock;

    private LocalServer(
            Path socket,
            SocketLock lock,
            EventLoops loops,
            Server server,
            Server inProcess,
            Channel direct,
            ExecutorService executor) {
        this.direct = direct;
        this.inProcess = inProcess;
        this.socket = socket;
        this.lock = lock;
        this.loops = loops;
        this.server = server;
        this.executor = executor;
    }

    public static LocalServer start(
            Path socket, EventLoops loops, BindableService permanentService, HandlerRegistry dynamicServices)
            throws StoreException {
        var lock = SocketLock.acquire(socket);
        var executor = Executors.newVirtualThreadPerTaskExecutor();
        try {
            // An existing socket file was left by a killed daemon: a running daemon would hold the lock.
            Files.deleteIfExists(socket);
            var onSocket = NettyServerBuilder.forAddress(new DomainSocketAddress(socket.toString()))
                    .channelType(EpollServerDomainSocketChannel.class)
                    .bossEventLoopGroup(loops.group())
                    .workerEventLoopGroup(loops.group())
                    .maxInboundMessageSize(Limits.MAX_MESSAGE_BYTES)
                    .maxInboundMetadataSize(MetadataLimit.MAX_BYTES)
                    .keepAliveTime(Limits.CLIENT_PING_INTERVAL.toSeconds(), TimeUnit.SECONDS)
                    .keepAliveTimeout(Limits.CLIENT_PING_TIMEOUT.toSeconds(), TimeUnit.SECONDS)
                    .protocolNegotiator(LocalCallers.negotiator());
            var server = serve(onSocket, executor, permanentService, dynamicServices);
            SocketPermissions.apply(socket);
            var inProcess = serve(
                    InProcessServerBuilder.forAddress(new AnonymousInProcessSocketAddress()),
                    executor,
                    permanentService,
                    dynamicServices);
            var direct = new DirectChannel(permanentService.bindService(), dynamicServices, INTERCEPTORS);
            return new LocalServer(socket, lock, loops, server, inProcess, direct, executor);
        } catch (IOException e) {
            executor.shutdownNow();
            lock.close();
            throw new StoreException("cannot listen on " + socket + ": " + e.getMessage(), e);
        }
    }

    private static Server serve(
            ServerBuilder<?> transport,
            ExecutorService executor,
            BindableService permanentService,
            HandlerRegistry dynamicServices)
            throws IOException {
        INTERCEPTORS.forEach(transport::intercept);
        return transport
                .executor(executor)
                .addService(permanentService)
                .fallbackHandlerRegistry(dynamicServices)
                .build()
                .start();
    }

    /** Opens a channel to the same services that skips HTTP/2, serialization and the event loops. */
    public ManagedChannel dialInProcess() {
        return InProcessChannelBuilder.forAddress(inProcess.getListenSockets().getFirst())
                .intercept(MetadataLimit.announcer(), LocalCallers.principalForwarder())
                .build();
    }

    /** Returns a channel for blocking unary calls with a deadline, whose handlers run on the caller's thread. */
    public Channel direct() {
        return ClientInterceptors.intercept(direct, MetadataLimit.announcer(), LocalCallers.principalForwarder());
    }

    /** Opens a channel to this server, for the node's own agent. */
    public ManagedChannel dial() {
        return NettyChannelBuilder.forAddress(new DomainSocketAddress(socket.toString()))
                .channelType(EpollDomainSocketChannel.class)
                .eventLoopGroup(loops.group())
                .maxInboundMessageSize(Limits.MAX_MESSAGE_BYTES)
                .maxInboundMetadataSize(MetadataLimit.MAX_BYTES)
                .intercept(MetadataLimit.announcer(), LocalCallers.principalForwarder())
                .usePlaintext()
                .build();
    }

    @Override
    public void close() {
        // The in-process server needs no graceful shutdown: its only client, the Docker API server, is already closed.
        inProcess.shutdownNow();
        server.shutdown();
        try {
            if (!server.awaitTermination(1, TimeUnit.SECONDS)) {
                server.shutdownNow();
                server.awaitTermination(Limits.CLOSE_TIMEOUT.toMillis(), TimeUnit.MILLISECONDS);
            }
            Files.deleteIfExists(socket);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } catch (IOException e) {
            throw new IllegalStateException("cannot remove " + socket, e);
        } finally {
            executor.shutdownNow();
            lock.close();
        }
    }
}
