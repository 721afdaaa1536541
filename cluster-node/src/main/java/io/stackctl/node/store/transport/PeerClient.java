package io.stackctl.node.store.transport;

import com.alipay.sofa.jraft.ReplicatorGroup;
import com.alipay.sofa.jraft.entity.PeerId;
import com.alipay.sofa.jraft.error.InvokeTimeoutException;
import com.alipay.sofa.jraft.error.RemotingException;
import com.alipay.sofa.jraft.option.RpcOptions;
import com.alipay.sofa.jraft.rpc.InvokeCallback;
import com.alipay.sofa.jraft.rpc.InvokeContext;
import com.alipay.sofa.jraft.rpc.RpcClient;
import com.alipay.sofa.jraft.rpc.RpcUtils;
import com.alipay.sofa.jraft.util.Endpoint;
import com.google.protobuf.Message;
import io.grpc.ConnectivityState;
import io.grpc.Context;
import io.grpc.ManagedChannel;
import io.stackctl.wire.ReaderFormat;
import io.stackctl.wire.proto.RaftRequest;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/*
 * jraft checks connections while holding its node's lock, and pings a peer synchronously if there is no connection. So
 * a channel that is still connecting counts as connected: a call on it fails at its own deadline, outside the lock.
 */
/** Sends one Raft node's calls to its peers. */
final class PeerClient implements RpcClient {
    private static final Logger LOG = LoggerFactory.getLogger(PeerClient.class);

    private final PeerOutages outages = new PeerOutages(LOG::info);
    private final TransportOptions options;
    private final String self;
    private final PeerChannels channels;
    private final SnapshotTransit transit;
    private final ReplicationThrottle throttle;
    private final Map<Endpoint, AppendStream> streams = new ConcurrentHashMap<>();
    private final Set<ManagedChannel> watched = ConcurrentHashMap.newKeySet();
    private final ScheduledExecutorService deadlines = Executors.newSingleThreadScheduledExecutor(
            Thread.ofPlatform().daemon().name("raft-deadlines").factory());
    private volatile @Nullable ReplicatorGroup replicators;
    private volatile boolean closed;

    PeerClient(TransportOptions options) {
        this.options = options;
        this.self = options.self();
        this.channels = options.channels();
        this.transit = options.transit();
        this.throttle = options.throttle();
    }

    @Override
    public boolean init(@Nullable RpcOptions options) {
        return true;
    }

    @Override
    public void shutdown() {
        closed = true;
        streams.values().forEach(AppendStream::close);
        streams.clear();
        deadlines.shutdownNow();
    }

    @Override
    public boolean checkConnection(Endpoint peer) {
        return checkConnection(peer, false);
    }

    @Override
    public boolean checkConnection(Endpoint peer, boolean createIfAbsent) {
        var channel = channel(peer);
        if (channel.isEmpty()) {
            return false;
        }
        watch(peer, channel.get());
        var state = channel.get().getState(createIfAbsent);
        if (state == ConnectivityState.TRANSIENT_FAILURE) {
            // gRPC would back off for up to two minutes, but a peer that returns is needed immediately.
            channel.get().resetConnectBackoff();
        }
        return state != ConnectivityState.TRANSIENT_FAILURE && state != ConnectivityState.SHUTDOWN;
    }

    /** Ends the pending requests to this peer. The channel stays open because this class does not own it. */
    @Override
    public void closeConnection(Endpoint peer) {
        Optional.ofNullable(streams.remove(peer)).ifPresent(AppendStream::close);
    }

    @Override
    public void registerConnectEventListener(ReplicatorGroup group) {
        replicators = group;
    }

    @Override
    public Object invokeSync(Endpoint peer, Object request, @Nullable InvokeContext context, long timeoutMillis)
            throws RemotingException, InterruptedException {
        var reply = new CompletableFuture<Message>();
        send(peer, request, complete(reply), Duration.ofMillis(timeoutMillis));
        try {
            return reply.get(timeoutMillis, TimeUnit.MILLISECONDS);
        } catch (TimeoutException timedOut) {
            throw new InvokeTimeoutException(timedOut);
        } catch (ExecutionException failed) {
            throw new RemotingException(failed.getCause());
        }
    }

    private static AppendStream.ReplyCallback complete(CompletableFuture<Message> reply) {
        return (message, failure) -> {
            if (failure == null) {
                reply.complete(message);
            } else {
                reply.completeExceptionally(failure);
            }
        };
    }

    @Override
    public void invokeAsync(
            Endpoint peer, Object request, @Nullable InvokeContext context, InvokeCallback callback, long timeoutMillis)
            throws RemotingException {
        var executor = callback.executor();
        send(
                peer,
                request,
                executor == null
                        ? callback::complete
                        : (message, failure) -> executor.execute(() -> callback.complete(message, failure)),
                Duration.ofMillis(timeoutMillis));
    }

    private void send(Endpoint peer, Object request, AppendStream.ReplyCallback waiter, Duration timeout)
            throws RemotingException {
        // Send in the root gRPC context: Raft may request votes while handling a call, and gRPC would cancel those
        // requests when that call ends.
        var outer = Context.ROOT.attach();
        try {
            sendInRootContext(peer, request, waiter, timeout);
        } catch (RuntimeException | Error unsent) {
            // For example, out of memory. Raft retries after a RemotingException; any other exception would leave it
            // stuck holding its lock.
            throw new RemotingException("cannot send to manager " + peer.getIp() + ": " + unsent, unsent);
        } finally {
            Context.ROOT.detach(outer);
        }
    }

    private void sendInRootContext(Endpoint peer, Object request, AppendStream.ReplyCallback waiter, Duration timeout)
            throws RemotingException {
        var channel = (Call.isUrgent(request) ? urgentChannel(peer) : channel(peer))
                .orElseThrow(() -> new RemotingException("no connection to manager " + peer.getIp()));
        // Copy the bytes, because jraft reuses the buffers of a failed request.
        var envelope = RaftRequest.newBuilder()
                .setCall(Call.of(request).number())
                .setFrom(self)
                .setReadsFormat(ReaderFormat.NEWEST)
                .setTo(peer.getIp())
                .setAddress(channels.ownAddress())
                .setBody(((Message) request).toByteString());
        if (Call.isOrdered(request)) {
            append(peer, channel, envelope, waiter, timeout);
        } else {
            new UnaryCall(request, transit, options.elections())
                    .start(channel, envelope.build(), waiter, deadline(request, timeout));
        }
    }

    /**
     * Extends the timeout of a heartbeat to half of the current election timeout. jraft's replicators compute it from
     * the election timeout that they started with, which may have grown since. A vote gets the longest timeout of a
     * backoff, because the backoff begins only once slow managers can finish an election.
     */
    private Duration deadline(Object request, Duration timeout) {
        Duration least = switch (Call.of(request)) {
            case APPEND_ENTRIES -> Duration.ofMillis(options.getElectionTimeoutMs() / 2);
            case REQUEST_VOTE -> RaftLimits.ELECTION_TIMEOUT.multipliedBy(RaftLimits.MAX_ELECTION_BACKOFF);
            case PING, INSTALL_SNAPSHOT, GET_FILE, TIMEOUT_NOW, READ_INDEX -> timeout;
        };
        return least.compareTo(timeout) > 0 ? least : timeout;
    }

    private void append(
            Endpoint peer,
            ManagedChannel channel,
            RaftRequest.Builder envelope,
            AppendStream.ReplyCallback waiter,
            Duration timeout)
            throws RemotingException {
        var stream = streams.compute(
                peer,
                (_, existing) -> existing == null || existing.hasEnded()
                        ? AppendStream.open(channel, deadlines, throttle)
                        : existing);
        if (closed || !stream.send(envelope, waiter, timeout)) {
            throw new RemotingException("the stream to manager " + peer.getIp() + " has ended");
        }
    }

    private Optional<ManagedChannel> channel(Endpoint peer) {
        return closed ? Optional.empty() : PeerNames.node(peer.getIp()).flatMap(channels::channelTo);
    }

    private Optional<ManagedChannel> urgentChannel(Endpoint peer) {
        return closed ? Optional.empty() : PeerNames.node(peer.getIp()).flatMap(channels::urgentChannelTo);
    }

    /** Resumes replication as soon as a peer is reachable again, instead of at jraft's next check of dead peers. */
    private void watch(Endpoint peer, ManagedChannel channel) {
        if (watched.add(channel)) {
            watch(peer, channel, channel.getState(false));
        }
    }

    private void watch(Endpoint peer, ManagedChannel channel, ConnectivityState state) {
        outages.observe(peer.getIp(), state);
        channel.notifyWhenStateChanged(state, () -> {
            var newState = channel.getState(false);
            if (newState == ConnectivityState.SHUTDOWN || closed) {
                watched.remove(channel);
                return;
            }
            var group = replicators;
            if (newState == ConnectivityState.READY && group != null) {
                var _ = RpcUtils.runInThread(() -> group.checkReplicator(new PeerId(peer, 0), true));
            }
            watch(peer, channel, newState);
        });
    }
}
