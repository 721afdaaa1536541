package io.stackctl.node.trust;

import io.grpc.BindableService;
import io.grpc.HandlerRegistry;
import io.grpc.Metadata;
import io.grpc.Server;
import io.grpc.ServerCall;
import io.grpc.ServerInterceptors;
import io.grpc.ServerMethodDefinition;
import io.grpc.ServerServiceDefinition;
import io.grpc.netty.NettyServerBuilder;
import io.netty.channel.ChannelOption;
import io.stackctl.cluster.ClusterState;
import io.stackctl.node.io.EventLoops;
import io.stackctl.node.io.ResponseFieldFilter;
import io.stackctl.node.io.StatusTruncator;
import io.stackctl.node.io.WriteThreads;
import io.stackctl.node.limits.Limits;
import io.stackctl.wire.MetadataLimit;
import io.stackctl.wire.proto.RaftGrpc;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The single port on which other nodes reach this node, with mutual TLS 1.3 and an access rule for each service.
 * Services can be added and removed while it is open. On a worker, the port is used only to receive volume data.
 */
public final class NodePort implements AutoCloseable {
    private final Supplier<ClusterState> state;
    private final InstantSource clock;
    private final PeerConnections connections = new PeerConnections();
    private final PortServices services = new PortServices();
    private final Server server;
    private final ExecutorService executor;

    private NodePort(
            InetSocketAddress address,
            EventLoops loops,
            NodeCredentials credentials,
            Supplier<ClusterState> state,
            InstantSource clock)
            throws IOException {
        this.state = state;
        this.clock = clock;
        this.executor = Executors.newVirtualThreadPerTaskExecutor();
        var handshakes = new HandshakeQueue(TrustLimits.MAX_HANDSHAKES, TrustLimits.HANDSHAKE_PERMIT_TIMEOUT);
        try {
            this.server = NettyServerBuilder.forAddress(address)
                    .channelFactory(() -> {
                        var listening = loops.newServerSocket(Optional.ofNullable(address.getAddress()));
                        listening.pipeline().addFirst(handshakes, connections.connectionTracker());
                        return listening;
                    })
                    .addTransportFilter(handshakes.completionFilter())
                    .bossEventLoopGroup(loops.group())
                    .workerEventLoopGroup(loops.group())
                    .withOption(ChannelOption.SO_REUSEADDR, true)
                    .sslContext(credentials.serverContext())
                    .maxInboundMessageSize(Limits.MAX_MESSAGE_BYTES)
                    .maxInboundMetadataSize(MetadataLimit.MAX_BYTES)
                    .intercept(new StatusTruncator())
                    .intercept(new ResponseFieldFilter())
                    .maxConcurrentCallsPerConnection(TrustLimits.MAX_CALLS_PER_CONNECTION)
                    .handshakeTimeout(TrustLimits.HANDSHAKE_TIMEOUT.toMillis(), TimeUnit.MILLISECONDS)
                    .keepAliveTime(Limits.CLIENT_PING_INTERVAL.toSeconds(), TimeUnit.SECONDS)
                    .keepAliveTimeout(Limits.CLIENT_PING_TIMEOUT.toSeconds(), TimeUnit.SECONDS)
                    .permitKeepAliveTime(TrustLimits.MIN_KEEP_ALIVE_INTERVAL.toSeconds(), TimeUnit.SECONDS)
                    .permitKeepAliveWithoutCalls(true)
                    .executor(executor)
                    .callExecutor(NodePort::executorOf)
                    .fallbackHandlerRegistry(services)
                    .build()
                    .start();
        } catch (IOException | RuntimeException e) {
            executor.shutdownNow();
            throw e;
        }
    }

    /**
     * Opens the port without any services.
     *
     * @param state supplies the latest cluster state, which determines membership
     * @throws IOException if the address cannot be bound
     */
    public static NodePort open(
            InetSocketAddress address,
            EventLoops loops,
            NodeCredentials credentials,
            Supplier<ClusterState> state,
            InstantSource clock)
            throws IOException {
        return new NodePort(address, loops, credentials, state, clock);
    }

    /** Returns null for the server's default executor. */
    private static <Q, R> @Nullable Executor executorOf(ServerCall<Q, R> call, Metadata headers) {
        var method = call.getMethodDescriptor().getFullMethodName();
        return method.equals(RaftGrpc.getAppendMethod().getFullMethodName()) ? WriteThreads.EXECUTOR : null;
    }

    /** The bound port, which is the assigned port if 0 was requested. */
    public int port() {
        return server.getPort();
    }

    /** Adds a service. Its handlers find the {@link Caller} in the gRPC context. */
    public void serve(BindableService service, Access access) {
        var authorization = new AuthorizationInterceptor(new Admission(access, state, clock, connections));
        services.add(ServerInterceptors.intercept(service, authorization));
    }

    /** The sorted full names of all served methods. */
    public List<String> methods() {
        return services.names();
    }

    /** Closes the connections of callers whose certificates are no longer authorized by the state. */
    public void closeUnauthorized(ClusterState newest) {
        connections.closeUnauthorized(newest, clock.instant());
    }

    @Override
    public void close() {
        server.shutdown();
        try {
            if (!server.awaitTermination(1, TimeUnit.SECONDS)) {
                server.shutdownNow();
                server.awaitTermination(Limits.CLOSE_TIMEOUT.toMillis(), TimeUnit.MILLISECONDS);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } finally {
            executor.shutdownNow();
        }
    }

    /** The registry of the methods that a node's port currently serves. */
    private static final class PortServices extends HandlerRegistry {
        private final Map<String, ServerMethodDefinition<?, ?>> methods = new ConcurrentHashMap<>();

        void add(ServerServiceDefinition service) {
            service.getMethods()
                    .forEach(method -> methods.put(method.getMethodDescriptor().getFullMethodName(), method));
        }

        List<String> names() {
            return methods.keySet().stream().sorted().toList();
        }

        @Override
        public @Nullable ServerMethodDefinition<?, ?> lookupMethod(String name, @Nullable String authority) {
            return methods.get(name);
        }
    }
}
