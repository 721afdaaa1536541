package io.stackctl.cli.client.local;

import io.grpc.CallOptions;
import io.grpc.ClientCall;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.MethodDescriptor.MethodType;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import java.io.ByteArrayInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * A call with one request message, on a dedicated connection. For a unary call, the thread that half-closes it performs
 * the call and notifies the listener before returning. For a streaming response, another thread reads the messages.
 */
final class LocalCall<Q, R> extends ClientCall<Q, R> {
    /** The maximum number of bytes of a streaming response that may be in flight or buffered. */
    private static final int STREAM_WINDOW = 1 << 20;

    private final LocalChannel channel;
    private final MethodDescriptor<Q, R> method;
    private final CallOptions options;
    private final boolean unary;

    private @Nullable Listener<R> listener;
    private Metadata headers = new Metadata();
    private byte[] request = {};

    // Accessed only by the thread that performs the call.
    private final Deque<byte[]> pending = new ArrayDeque<>();
    private boolean headersDelivered;

    /** The number of further messages that the listener has requested. */
    private long demand;

    private volatile Optional<Status> cancelled = Optional.empty();
    private volatile Optional<FrameSocket> connection = Optional.empty();

    LocalCall(LocalChannel channel, MethodDescriptor<Q, R> method, CallOptions options) {
        this.channel = channel;
        this.method = method;
        this.options = options;
        this.unary = method.getType() == MethodType.UNARY;
        this.demand = unary ? Long.MAX_VALUE : 0;
    }

    @Override
    public void start(Listener<R> listener, Metadata headers) {
        this.listener = listener;
        this.headers = headers;
    }

    @Override
    public void request(int messages) {
        if (!unary) {
            synchronized (this) {
                demand += messages;
                notifyAll();
            }
            connection.ifPresent(FrameSocket::wake);
        }
    }

    @Override
    public void sendMessage(Q message) {
        try (var stream = method.streamRequest(message)) {
            request = stream.readAllBytes();
        } catch (IOException impossible) {
            throw new IllegalStateException("cannot read an in-memory message", impossible);
        }
    }

    @Override
    public void cancel(@Nullable String message, @Nullable Throwable cause) {
        cancelled = Optional.of(Status.CANCELLED.withDescription(message).withCause(cause));
        synchronized (this) {
            notifyAll();
        }
        connection.ifPresent(FrameSocket::wake);
    }

    @Override
    public void halfClose() {
        var receiver = listener;
        if (receiver == null) {
            throw new IllegalStateException("the call has not started");
        }
        if (unary) {
            perform(receiver, Runnable::run);
            return;
        }
        channel.register(this);
        Executor executor = options.getExecutor() == null ? Runnable::run : options.getExecutor();
        // Not a virtual thread, because starting the first virtual thread takes longer than the call.
        Thread.ofPlatform().daemon().name("daemon-responses").start(() -> {
            try {
                perform(receiver, executor);
            } catch (RuntimeException | Error bug) {
                // A bug in the CLI. The waiting caller must still be notified.
                var status = Status.INTERNAL
                        .withDescription("cannot read the response: " + bug)
                        .withCause(bug);
                executor.execute(() -> receiver.onClose(status, new Metadata()));
            } finally {
                channel.unregister(this);
            }
        });
    }

    private void perform(Listener<R> listener, Executor executor) {
        var response = new LocalResponse(channel.maxResponseBytes, channel.maxMetadataBytes, pending::add);
        var status = status(response, listener, executor);
        executor.execute(() -> listener.onClose(status, response.trailers()));
    }

    /** Returns the call's status after all received messages have been delivered. */
    private Status status(LocalResponse response, Listener<R> listener, Executor executor) {
        try {
            var status = receive(response, listener, executor);
            while (!pending.isEmpty()) {
                awaitDemand();
                deliver(response, listener, executor);
            }
            return status;
        } catch (CallEndedException ended) {
            return ended.status();
        } catch (StatusRuntimeException unreadable) {
            return unreadable.getStatus();
        } catch (InterruptedException stopped) {
            Thread.currentThread().interrupt();
            return Status.CANCELLED.withDescription("interrupted");
        }
    }

    private Status receive(LocalResponse response, Listener<R> listener, Executor executor) throws CallEndedException {
        try (var socket = FrameSocket.open(channel.socket, this::remainingNanos)) {
            connection = Optional.of(socket);
            var exchange = new Exchange(socket, response, unary ? Integer.MAX_VALUE : STREAM_WINDOW);
            exchange.send(HeaderBlock.encode("/" + method.getFullMethodName(), withTimeoutHeader(headers)), request);
            while (!response.isComplete()) {
                deliver(response, listener, executor);
                if (pending.isEmpty()) {
                    exchange.updateWindow();
                }
                exchange.next();
            }
            deliver(response, listener, executor);
            return response.status();
        } catch (EOFException closed) {
            return Status.UNAVAILABLE.withDescription(
                    "the daemon closed the connection before responding; check its log for the cause");
        } catch (IOException broken) {
            return Status.UNAVAILABLE.withDescription(broken.getMessage()).withCause(broken);
        }
    }

    /** Delivers the received headers, and as many messages as the listener has requested. */
    private void deliver(LocalResponse response, Listener<R> listener, Executor executor) {
        if (!headersDelivered && response.headers().isPresent()) {
            headersDelivered = true;
            var headers = response.headers().get();
            executor.execute(() -> listener.onHeaders(headers));
        }
        while (!pending.isEmpty() && takeDemand()) {
            var message = method.parseResponse(new ByteArrayInputStream(pending.removeFirst()));
            executor.execute(() -> listener.onMessage(message));
        }
    }

    private synchronized boolean takeDemand() {
        if (demand == 0) {
            return false;
        }
        demand--;
        return true;
    }

    private synchronized void awaitDemand() throws CallEndedException, InterruptedException {
        while (demand == 0) {
            TimeUnit.NANOSECONDS.timedWait(this, remainingNanos());
            remainingNanos();
        }
    }

    /** Adds the deadline header, so that the daemon gives up when the caller does. */
    private Metadata withTimeoutHeader(Metadata headers) {
        if (options.getDeadline() != null) {
            long millis = Math.clamp(options.getDeadline().timeRemaining(TimeUnit.MILLISECONDS), 1, 99_999_999);
            headers.put(Metadata.Key.of("grpc-timeout", Metadata.ASCII_STRING_MARSHALLER), millis + "m");
        }
        return headers;
    }

    private long remainingNanos() throws CallEndedException {
        if (cancelled.isPresent()) {
            throw new CallEndedException(cancelled.get());
        }
        if (Thread.currentThread().isInterrupted()) {
            throw new CallEndedException(Status.CANCELLED.withDescription("interrupted"));
        }
        var deadline = options.getDeadline();
        long remaining = deadline == null ? Long.MAX_VALUE : deadline.timeRemaining(TimeUnit.NANOSECONDS);
        if (remaining <= 0) {
            throw new CallEndedException(
                    Status.DEADLINE_EXCEEDED.withDescription("the daemon did not respond in time"));
        }
        return remaining;
    }
}
