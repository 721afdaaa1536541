package io.stackctl.node.store;

import com.alipay.sofa.jraft.rpc.RpcRequests.AppendEntriesRequest;
import com.google.protobuf.InvalidProtocolBufferException;
import io.grpc.BindableService;
import io.grpc.CallOptions;
import io.grpc.Channel;
import io.grpc.ClientCall;
import io.grpc.ClientInterceptor;
import io.grpc.ForwardingClientCall;
import io.grpc.ForwardingClientCall.SimpleForwardingClientCall;
import io.grpc.ForwardingClientCallListener;
import io.grpc.ForwardingClientCallListener.SimpleForwardingClientCallListener;
import io.grpc.ManagedChannel;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.Server;
import io.grpc.Status;
import io.grpc.inprocess.InProcessChannelBuilder;
import io.grpc.inprocess.InProcessServerBuilder;
import io.stackctl.cluster.NodeId;
import io.stackctl.node.limits.Limits;
import io.stackctl.node.store.transport.PeerChannels;
import io.stackctl.wire.proto.RaftReply;
import io.stackctl.wire.proto.RaftRequest;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.LongAccumulator;
import java.util.function.BiConsumer;
import java.util.function.Supplier;

/**
 * An in-process network whose links fail like real ones: a cut link silently drops messages in one or both directions.
 * Calls end only through their own deadlines.
 */
final class FaultyNetwork implements AutoCloseable {
    private record Link(NodeId from, NodeId to) {}

    /** One connection. Messages of all its calls pass through it sequentially. */
    private final class Wire {
        private CompletableFuture<Void> last = CompletableFuture.completedFuture(null);

        synchronized CompletableFuture<Void> pass(int bytes) {
            int perSecond = bytesPerSecond;
            if (perSecond < Integer.MAX_VALUE || !last.isDone()) {
                var time = TimeUnit.SECONDS.toNanos(bytes) / perSecond;
                last = last.thenRunAsync(
                        () -> {}, CompletableFuture.delayedExecutor(time, TimeUnit.NANOSECONDS, calls));
            }
            return last;
        }
    }

    private final String name = UUID.randomUUID().toString();
    private final Set<Link> cut = ConcurrentHashMap.newKeySet();
    private final Set<Link> fromOlder = ConcurrentHashMap.newKeySet();
    private final Map<NodeId, Server> servers = new ConcurrentHashMap<>();
    private final List<ManagedChannel> channels = new ArrayList<>();
    private final ExecutorService calls = Executors.newVirtualThreadPerTaskExecutor();
    private volatile Supplier<Duration> latency = () -> Duration.ZERO;
    private volatile int bytesPerSecond = Integer.MAX_VALUE;
    private final LongAccumulator mostUnanswered = new LongAccumulator(Math::max, 0);

    private final AtomicInteger withoutMemory = new AtomicInteger();

    private volatile BiConsumer<Peer, AppendEntriesRequest> beforeEntries = (_, _) -> {};

    /** Shows each message with entries and its sender to the observer. A link that the observer cuts drops the message. */
    void beforeEntries(BiConsumer<Peer, AppendEntriesRequest> observer) {
        beforeEntries = observer;
    }

    private void observe(RaftRequest request) {
        try {
            if (request.getSequence() > 0) {
                beforeEntries.accept(
                        Peer.parse(request.getFrom()).orElseThrow(), AppendEntriesRequest.parseFrom(request.getBody()));
            }
        } catch (InvalidProtocolBufferException malformed) {
            throw new IllegalStateException("a manager sent a malformed message", malformed);
        }
    }

    /** Makes the given number of messages with entries fail to allocate their buffers. */
    void runOutOfMemory(int messages) {
        withoutMemory.set(messages);
    }

    /** Returns the peak number of unacknowledged bytes that Raft had in flight to one peer. */
    long mostUnanswered() {
        return mostUnanswered.get();
    }

    void serve(NodeId node, List<BindableService> services) throws IOException {
        var server = InProcessServerBuilder.forName(name + node)
                .executor(calls)
                .maxInboundMessageSize(Limits.MAX_MESSAGE_BYTES);
        services.forEach(server::addService);
        servers.put(node, server.build().start());
    }

    void stopServing(NodeId node) {
        Optional.ofNullable(servers.remove(node)).ifPresent(Server::shutdownNow);
    }

    /** Returns the channels from one node to the others. */
    PeerChannels from(NodeId node) {
        var open = new ConcurrentHashMap<NodeId, ManagedChannel>();
        var urgent = new ConcurrentHashMap<NodeId, ManagedChannel>();
        return new PeerChannels() {
            @Override
            public Optional<ManagedChannel> channelTo(NodeId peer) {
                return Optional.of(open.computeIfAbsent(peer, _ -> channel(new Link(node, peer))));
            }

            @Override
            public Optional<ManagedChannel> urgentChannelTo(NodeId peer) {
                return Optional.of(urgent.computeIfAbsent(peer, _ -> channel(new Link(node, peer))));
            }
        };
    }

    private synchronized ManagedChannel channel(Link link) {
        var channel = InProcessChannelBuilder.forName(name + link.to)
                .executor(calls)
                .intercept(new Loss(link), new OlderVersion(link))
                .maxInboundMessageSize(Limits.MAX_MESSAGE_BYTES)
                .build();
        channels.add(channel);
        return channel;
    }

    /** Drops all traffic in one direction and leaves the other direction unchanged. */
    void cut(NodeId from, NodeId to) {
        cut.add(new Link(from, to));
    }

    void cutBothWays(NodeId one, NodeId other) {
        cut(one, other);
        cut(other, one);
    }

    /** Delays each message. Messages of one call stay in order, but calls can overtake each other. */
    void delay(Supplier<Duration> each) {
        latency = each;
    }

    /** Limits the bandwidth of each connection. Calls that share a connection wait for each other. */
    void carry(int bytesPerSecond) {
        this.bytesPerSecond = bytesPerSecond;
    }

    /** Restores all links to and from a node. */
    void repair(NodeId node) {
        cut.removeIf(link -> link.from.equals(node) || link.to.equals(node));
    }

    void heal() {
        cut.clear();
        latency = () -> Duration.ZERO;
        bytesPerSecond = Integer.MAX_VALUE;
    }

    /** Makes a manager look to another like one of 1.5.0 or earlier, which does not announce its format. */
    void seemOlder(NodeId older, NodeId observer) {
        fromOlder.add(new Link(older, observer));
    }

    void upgradeAll() {
        fromOlder.clear();
    }

    private final class OlderVersion implements ClientInterceptor {
        private final Link link;

        OlderVersion(Link link) {
            this.link = link;
        }

        @Override
        public <Q, R> ClientCall<Q, R> interceptCall(MethodDescriptor<Q, R> method, CallOptions options, Channel next) {
            return new SimpleForwardingClientCall<>(next.newCall(method, options)) {
                @Override
                public void sendMessage(Q request) {
                    super.sendMessage(asSent(request, link));
                }

                @Override
                public void start(Listener<R> listener, Metadata headers) {
                    super.start(
                            new SimpleForwardingClientCallListener<>(listener) {
                                @Override
                                public void onMessage(R reply) {
                                    super.onMessage(asSent(reply, new Link(link.to, link.from)));
                                }
                            },
                            headers);
                }
            };
        }

        @SuppressWarnings("unchecked") // Clearing a field does not change the message's type.
        private <M> M asSent(M message, Link direction) {
            if (!fromOlder.contains(direction)) {
                return message;
            }
            return switch (message) {
                case RaftRequest request ->
                    (M) request.toBuilder().clearReadsFormat().build();
                case RaftReply reply -> (M) reply.toBuilder().clearReadsFormat().build();
                default -> message;
            };
        }
    }

    /** Drops the requests and responses that are sent over a cut link. */
    private final class Loss implements ClientInterceptor {
        private final Link there;
        private final Link back;
        private final Wire wire = new Wire();

        Loss(Link link) {
            this.there = link;
            this.back = new Link(link.to, link.from);
        }

        @Override
        public <Q, R> ClientCall<Q, R> interceptCall(MethodDescriptor<Q, R> method, CallOptions options, Channel next) {
            return new ForwardingClientCall.SimpleForwardingClientCall<>(next.newCall(method, options)) {
                // As with TCP, a stream stalls once one of its messages is lost.
                private volatile boolean stuck;

                private CompletableFuture<Void> path = CompletableFuture.completedFuture(null);

                private final Map<Long, Integer> unanswered = new ConcurrentHashMap<>();

                // Delivers a message after the call's earlier messages and after its own latency.
                private synchronized void travel(int bytes, Runnable arrival) {
                    var wait = latency.get();
                    var passed = wire.pass(bytes);
                    if (wait.isZero() && path.isDone() && passed.isDone()) {
                        arrival.run();
                        return;
                    }
                    var later = CompletableFuture.delayedExecutor(wait.toNanos(), TimeUnit.NANOSECONDS, calls);
                    path = path.thenCombine(passed, (_, _) -> null).thenRunAsync(arrival, later);
                }

                @Override
                public void start(Listener<R> listener, Metadata headers) {
                    super.start(
                            new ForwardingClientCallListener.SimpleForwardingClientCallListener<>(listener) {
                                @Override
                                public void onMessage(R message) {
                                    if (message instanceof RaftReply reply) {
                                        unanswered.remove(reply.getSequence());
                                    }
                                    stuck |= cut.contains(back);
                                    if (!stuck) {
                                        super.onMessage(message);
                                    }
                                }

                                // A call that succeeds without a response would look like a server bug.
                                @Override
                                public void onClose(Status status, Metadata trailers) {
                                    boolean lost = stuck && status.isOk();
                                    super.onClose(lost ? Status.UNAVAILABLE : status, trailers);
                                }
                            },
                            headers);
                }

                @Override
                public void sendMessage(Q message) {
                    int bytes = 0;
                    if (message instanceof RaftRequest request) {
                        bytes = request.getSerializedSize();
                        if (request.getSequence() > 0
                                && withoutMemory.getAndUpdate(left -> Math.max(0, left - 1)) > 0) {
                            cancel("no memory", null);
                            throw new OutOfMemoryError("of a test");
                        }
                        observe(request);
                        unanswered.put(request.getSequence(), bytes);
                        mostUnanswered.accumulate(unanswered.values().stream()
                                .mapToLong(Integer::longValue)
                                .sum());
                    }
                    travel(bytes, () -> {
                        stuck |= cut.contains(there);
                        if (!stuck) {
                            super.sendMessage(message);
                        }
                    });
                }

                @Override
                public void halfClose() {
                    travel(0, () -> {
                        if (!stuck) {
                            super.halfClose();
                        }
                    });
                }
            };
        }
    }

    @Override
    public void close() {
        synchronized (this) {
            channels.forEach(ManagedChannel::shutdownNow);
        }
        servers.values().forEach(Server::shutdownNow);
        calls.shutdownNow();
    }
}
