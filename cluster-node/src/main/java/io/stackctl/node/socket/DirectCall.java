package io.stackctl.node.socket;

import io.grpc.ClientCall;
import io.grpc.Context;
import io.grpc.Deadline;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.ServerCall;
import io.grpc.ServerCallHandler;
import io.grpc.Status;
import java.util.Objects;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/**
 * A unary call that runs its handler on the caller's thread, without a transport. It is only for blocking stubs,
 * because {@link #halfClose} returns when the call has ended. The deadline limits the wait for another thread, as in a
 * forwarded call. A handler that blocks needs a timeout of its own.
 */
final class DirectCall<Q, R> extends ClientCall<Q, R> {
    private record Result(Status status, Metadata trailers) {}

    private final MethodDescriptor<Q, R> method;
    private final ServerCallHandler<Q, R> handler;
    private final Deadline deadline;

    private final CountDownLatch requestedOrEnded = new CountDownLatch(1);
    private final CountDownLatch ended = new CountDownLatch(1);
    private final AtomicReference<@Nullable Result> result = new AtomicReference<>();
    private volatile boolean canceled;
    private volatile @Nullable Metadata responseHeaders;
    private volatile @Nullable R response;

    private @Nullable Listener<R> client;
    private @Nullable Metadata requestHeaders;
    private @Nullable Q request;

    DirectCall(MethodDescriptor<Q, R> method, ServerCallHandler<Q, R> handler, Deadline deadline) {
        this.method = method;
        this.handler = handler;
        this.deadline = deadline;
    }

    @Override
    public void start(Listener<R> listener, Metadata headers) {
        client = listener;
        requestHeaders = headers;
    }

    /** A blocking stub always accepts the one response. */
    @Override
    public void request(int messages) {}

    @Override
    public void sendMessage(Q message) {
        request = message;
    }

    @Override
    public void cancel(@Nullable String message, @Nullable Throwable cause) {
        abort(Status.CANCELLED.withDescription(message).withCause(cause));
    }

    @Override
    public void halfClose() {
        // As on any transport, the handler knows only what the headers state about the caller.
        try (var context = Context.ROOT.withCancellation()) {
            context.run(this::serve);
        }
        var listener = Objects.requireNonNull(client);
        var outcome = Objects.requireNonNull(result.get());
        if (responseHeaders != null) {
            listener.onHeaders(responseHeaders);
        }
        if (response != null) {
            listener.onMessage(response);
        }
        listener.onClose(outcome.status, outcome.trailers);
    }

    private void serve() {
        var server = handler.startCall(new ServerSide(), Objects.requireNonNull(requestHeaders));
        await(requestedOrEnded);
        if (result.get() == null) {
            server.onMessage(Objects.requireNonNull(request));
            server.onHalfClose();
            await(ended);
        }
        if (canceled) {
            server.onCancel();
        } else {
            server.onComplete();
        }
    }

    private void await(CountDownLatch event) {
        try {
            if (!event.await(deadline.timeRemaining(TimeUnit.NANOSECONDS), TimeUnit.NANOSECONDS)) {
                abort(Status.DEADLINE_EXCEEDED.withDescription("the cluster did not respond in time"));
            }
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
            cancel("the caller was interrupted", interrupted);
        }
    }

    private void abort(Status status) {
        if (end(status, new Metadata())) {
            canceled = true;
        }
    }

    /** Returns false if the call had already ended. */
    private boolean end(Status status, Metadata trailers) {
        boolean first = result.compareAndSet(null, new Result(status, trailers));
        requestedOrEnded.countDown();
        ended.countDown();
        return first;
    }

    private final class ServerSide extends ServerCall<Q, R> {
        @Override
        public void request(int messages) {
            requestedOrEnded.countDown();
        }

        @Override
        public void sendHeaders(Metadata headers) {
            responseHeaders = headers;
        }

        @Override
        public void sendMessage(R message) {
            response = message;
        }

        @Override
        public void close(Status status, Metadata trailers) {
            var _ = end(status, trailers);
        }

        @Override
        public boolean isCancelled() {
            return canceled;
        }

        @Override
        public MethodDescriptor<Q, R> getMethodDescriptor() {
            return method;
        }
    }
}
