package io.stackctl.cli.client.local;

import io.grpc.CallOptions;
import io.grpc.Channel;
import io.grpc.ClientCall;
import io.grpc.ClientInterceptor;
import io.grpc.ClientInterceptors;
import io.grpc.ManagedChannel;
import io.grpc.MethodDescriptor;
import io.stackctl.wire.retry.Deadline;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/**
 * A channel to the daemon's Unix socket that opens a connection per call. Client-streaming calls, and all calls after
 * the first {@link #MAX_DIRECT_CALLS}, use a regular gRPC channel that is created on first use.
 */
public final class LocalChannel extends ManagedChannel {
    /**
     * The number of calls after which the regular channel takes over. A connection costs the daemon several times as
     * much as a call, and this many connections cost as much as starting that channel.
     */
    static final int MAX_DIRECT_CALLS = 100;

    final Path socket;
    final int maxResponseBytes;
    final int maxMetadataBytes;

    private final Channel direct;
    private final Supplier<ManagedChannel> fallbackFactory;
    private final Set<LocalCall<?, ?>> streams = new HashSet<>();
    private Optional<ManagedChannel> fallbackChannel = Optional.empty();
    private int directCalls;
    private boolean closed;

    /**
     * @param maxResponseBytes the maximum size of a response message
     * @param maxMetadataBytes the maximum size of the response metadata
     * @param fallbackFactory creates the channel for client-streaming calls
     * @param interceptors the interceptors for all other calls; {@code fallbackFactory} has its own
     */
    public LocalChannel(
            Path socket,
            int maxResponseBytes,
            int maxMetadataBytes,
            Supplier<ManagedChannel> fallbackFactory,
            ClientInterceptor... interceptors) {
        this.socket = socket;
        this.maxResponseBytes = maxResponseBytes;
        this.maxMetadataBytes = maxMetadataBytes;
        this.fallbackFactory = fallbackFactory;
        var calls = new Channel() {
            @Override
            public <Q, R> ClientCall<Q, R> newCall(MethodDescriptor<Q, R> method, CallOptions options) {
                return new LocalCall<>(LocalChannel.this, method, options);
            }

            @Override
            public String authority() {
                return HeaderBlock.AUTHORITY;
            }
        };
        this.direct = ClientInterceptors.intercept(calls, interceptors);
    }

    @Override
    public <Q, R> ClientCall<Q, R> newCall(MethodDescriptor<Q, R> method, CallOptions options) {
        synchronized (this) {
            if (closed || !method.getType().clientSendsOneMessage()) {
                return fallback().newCall(method, options);
            }
            if (directCalls == MAX_DIRECT_CALLS) {
                // Reconnect to a restarted daemon as quickly as a new connection would.
                fallback().resetConnectBackoff();
                return fallback().newCall(method, options);
            }
            directCalls++;
        }
        return direct.newCall(method, options);
    }

    private ManagedChannel fallback() {
        var channel = fallbackChannel.orElseGet(fallbackFactory);
        if (fallbackChannel.isEmpty() && closed) {
            channel.shutdownNow();
        }
        fallbackChannel = Optional.of(channel);
        return channel;
    }

    /** Registers a streaming call, which is cancelled when the channel is closed. */
    synchronized void register(LocalCall<?, ?> stream) {
        streams.add(stream);
        if (closed) {
            cancel(stream);
        }
    }

    synchronized void unregister(LocalCall<?, ?> stream) {
        streams.remove(stream);
        notifyAll();
    }

    private static void cancel(LocalCall<?, ?> stream) {
        stream.cancel("the connection to the daemon is closed", null);
    }

    @Override
    public String authority() {
        return HeaderBlock.AUTHORITY;
    }

    @Override
    public synchronized ManagedChannel shutdown() {
        closed = true;
        fallbackChannel.ifPresent(ManagedChannel::shutdown);
        return this;
    }

    @Override
    public synchronized ManagedChannel shutdownNow() {
        closed = true;
        List.copyOf(streams).forEach(LocalChannel::cancel);
        fallbackChannel.ifPresent(ManagedChannel::shutdownNow);
        return this;
    }

    @Override
    public synchronized boolean isShutdown() {
        return closed;
    }

    @Override
    public synchronized boolean isTerminated() {
        return closed
                && streams.isEmpty()
                && fallbackChannel.map(ManagedChannel::isTerminated).orElse(true);
    }

    @Override
    public boolean awaitTermination(long timeout, TimeUnit unit) throws InterruptedException {
        var deadline = Deadline.after(Duration.ofNanos(unit.toNanos(timeout)));
        Optional<ManagedChannel> channel;
        synchronized (this) {
            if (!deadline.await(this, streams::isEmpty)) {
                return false;
            }
            channel = fallbackChannel;
        }
        return channel.isEmpty() || channel.get().awaitTermination(deadline.remainingNanos(), TimeUnit.NANOSECONDS);
    }
}
