package io.stackctl.node.control.leader;

import io.grpc.CallOptions;
import io.grpc.Channel;
import io.grpc.ClientCall;
import io.grpc.ClientStreamTracer;
import io.grpc.Context;
import io.grpc.Deadline;
import io.grpc.Metadata;
import io.grpc.ServerCall;
import io.grpc.Status;
import io.grpc.StatusException;
import io.stackctl.node.control.rpc.Replies;
import io.stackctl.wire.proto.ExecInput;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** Relays one call to another server, with flow control in both directions. */
final class Relay<Q, R> extends ServerCall.Listener<Q> {
    private final ServerCall<Q, R> caller;
    private final Metadata headers;
    private final @Nullable Deadline deadline;
    private volatile Optional<ClientCall<Q, R>> outgoing = Optional.empty();
    private final CountDownLatch ended = new CountDownLatch(1);
    private volatile boolean closedByLeader;
    private volatile boolean needsLeader = true;

    Relay(ServerCall<Q, R> caller, Metadata headers) {
        this.caller = caller;
        this.headers = headers;
        this.deadline = Context.current().getDeadline();
    }

    /**
     * Starts the outgoing call and requests the caller's first message. Nothing is read from the caller before this.
     */
    synchronized void start(Channel channel) {
        if (ended.getCount() == 0) {
            return;
        }
        var options = deadline == null ? CallOptions.DEFAULT : CallOptions.DEFAULT.withDeadline(deadline);
        var call = channel.newCall(caller.getMethodDescriptor(), options.withStreamTracerFactory(new TrailerWatch()));
        call.start(new ResponseListener(call), headers);
        call.request(1);
        // Publish the call only after starting it: the caller's listener runs on another thread, and a call cannot be
        // used before it starts.
        outgoing = Optional.of(call);
        caller.request(1);
    }

    synchronized void refuse(StatusException failure) {
        if (markEnded()) {
            var trailers = failure.getTrailers();
            caller.close(failure.getStatus(), trailers == null ? new Metadata() : trailers);
        }
    }

    /** Abandons the call because its target is no longer the leader. The request may or may not have been applied. */
    synchronized void abandon() {
        refuse(Status.UNAVAILABLE
                .withDescription(Replies.unknownOutcome("the leader has changed"))
                .asException());
        outgoing.ifPresent(call -> call.cancel("the target is no longer the leader", null));
    }

    /** A former leader still relays a command in a container. Keepalive pings end the call if it is lost. */
    boolean needsLeader() {
        return needsLeader;
    }

    /** Waits for the call to end. Returns false on timeout. */
    boolean awaitEnd(Duration timeout) throws InterruptedException {
        return ended.await(timeout.toMillis(), TimeUnit.MILLISECONDS);
    }

    /** Marks the call as ended, and returns true the first time. The caller must hold the lock. */
    private boolean markEnded() {
        boolean first = ended.getCount() > 0;
        ended.countDown();
        return first;
    }

    @Override
    public void onMessage(Q message) {
        if (message instanceof ExecInput input && input.hasStart()) {
            // The clients of these two reconnect.
            needsLeader = input.getStart().hasRun() || input.getStart().hasWatch();
        }
        var call = outgoing.orElseThrow();
        call.sendMessage(message);
        if (call.isReady()) {
            caller.request(1);
        }
    }

    @Override
    public void onHalfClose() {
        outgoing.orElseThrow().halfClose();
    }

    @Override
    public synchronized void onCancel() {
        var _ = markEnded();
        outgoing.ifPresent(call -> call.cancel("the caller canceled the call", null));
    }

    @Override
    public void onReady() {
        outgoing.ifPresent(call -> call.request(1));
    }

    /** The transport's own descriptions, such as "io exception", do not say which connection failed. */
    private Status explain(Status status) {
        boolean connectionFailed = status.getCode() == Status.Code.UNAVAILABLE && !closedByLeader;
        return connectionFailed
                ? status.withDescription(Replies.unknownOutcome("the connection to the leader failed"))
                : status;
    }

    /** Only a status that the leader sent arrives in trailers. */
    private final class TrailerWatch extends ClientStreamTracer.Factory {
        @Override
        public ClientStreamTracer newClientStreamTracer(ClientStreamTracer.StreamInfo info, Metadata requestHeaders) {
            return new ClientStreamTracer() {
                @Override
                public void inboundTrailers(Metadata trailers) {
                    closedByLeader = true;
                }
            };
        }
    }

    private final class ResponseListener extends ClientCall.Listener<R> {
        private final ClientCall<Q, R> call;

        ResponseListener(ClientCall<Q, R> call) {
            this.call = call;
        }

        @Override
        public void onHeaders(Metadata responseHeaders) {
            caller.sendHeaders(responseHeaders);
        }

        @Override
        public void onMessage(R message) {
            caller.sendMessage(message);
            if (caller.isReady()) {
                call.request(1);
            }
        }

        @Override
        public void onClose(Status status, Metadata trailers) {
            synchronized (Relay.this) {
                if (markEnded()) {
                    caller.close(explain(status), trailers);
                }
            }
        }

        /**
         * Until {@code outgoing} is set, this callback only signals that the call has started, and nothing may be
         * requested from the caller.
         */
        @Override
        public void onReady() {
            if (outgoing.isPresent()) {
                caller.request(1);
            }
        }
    }
}
