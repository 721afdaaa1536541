package io.stackctl.node.control.leader;

import io.grpc.Channel;
import io.grpc.Context;
import io.grpc.Contexts;
import io.grpc.ForwardingServerCall;
import io.grpc.Metadata;
import io.grpc.ServerCall;
import io.grpc.ServerCallHandler;
import io.grpc.ServerInterceptor;
import io.grpc.StatusException;
import io.stackctl.cluster.NodeId;
import io.stackctl.node.control.rpc.Replies;
import io.stackctl.node.trust.AuditLog;
import io.stackctl.node.trust.Caller;
import io.stackctl.node.trust.Principal;
import io.stackctl.wire.MetadataLimit;
import io.stackctl.wire.ReaderFormat;
import java.time.Duration;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Lets any manager accept any call. Reads are served locally; see {@link ReadRouter}. A follower forwards other calls to the
 * leader unchanged, with the caller's identity, and relays the responses. A call is forwarded only once: if the leader
 * has changed in the meantime, the caller is told to retry.
 */
public final class Forwarding implements ServerInterceptor {
    /** The node that forwarded the call. */
    private static final Metadata.Key<String> FORWARDED_BY =
            Metadata.Key.of("stackctl-forwarded-by", Metadata.ASCII_STRING_MARSHALLER);

    private static final Context.Key<NodeId> ORIGINAL_RECIPIENT = Context.key("asked");

    /** How often to check that the target of a forwarded call is still the leader. */
    private static final Duration LEADER_CHECK_INTERVAL = Duration.ofMillis(250);

    private final NodeId self;
    private final BooleanSupplier isLeader;
    private final Leaders leaders;
    private final Optional<ReadRouter> reads;
    private final ForwardedCaller callers;

    /** Finds the leader. */
    interface Leaders {
        /**
         * Returns a channel to the leader, waiting during an election. Returns empty if this manager is the leader or
         * no leader is elected in time.
         */
        Optional<Channel> await() throws InterruptedException;

        /** Whether the leader is known to be a different manager than the one that the channel connects to. */
        default boolean hasChanged(Channel channel) {
            return false;
        }
    }

    /**
     * Creates the interceptor.
     *
     * @param reads the calls that this manager serves locally; empty for none
     */
    public Forwarding(
            NodeId self,
            BooleanSupplier isLeader,
            Leaders leaders,
            Optional<ReadRouter> reads,
            ForwardedCaller callers) {
        this.callers = callers;
        this.self = self;
        this.isLeader = isLeader;
        this.leaders = leaders;
        this.reads = reads;
    }

    /** Returns the node that originally received the current call, which may differ from the node that handles it. */
    public static Optional<NodeId> originalRecipient() {
        return Optional.ofNullable(ORIGINAL_RECIPIENT.get());
    }

    @Override
    public <Q, R> ServerCall.Listener<Q> interceptCall(
            ServerCall<Q, R> incoming, Metadata headers, ServerCallHandler<Q, R> next) {
        // Only managers may forward calls on behalf of others.
        boolean isClient = Caller.current() instanceof Caller.Client;
        var forwarder = isClient ? null : headers.get(FORWARDED_BY);
        var call = isClient ? withHeaders(incoming, callers.managersHeader()) : incoming;
        if (forwarder == null && reads.isPresent()) {
            return routeCall(reads.get(), call, headers, next);
        }
        return forwarder == null || mayServe(call)
                ? serveOrForward(call, headers, next, forwarder)
                : refuse(call, Replies.noLeader());
    }

    private boolean mayServe(ServerCall<?, ?> call) {
        try {
            return reads.isEmpty()
                    || reads.get().mayServe(call.getMethodDescriptor().getFullMethodName());
        } catch (InterruptedException stopping) {
            Thread.currentThread().interrupt();
            return false;
        }
    }

    /**
     * Routes a call that was not forwarded. For a read, this blocks the call's own thread while waiting for a quorum.
     */
    private <Q, R> ServerCall.Listener<Q> routeCall(
            ReadRouter router, ServerCall<Q, R> call, Metadata headers, ServerCallHandler<Q, R> next) {
        try {
            return switch (router.route(call.getMethodDescriptor().getFullMethodName(), headers)) {
                case ReadRouter.ReadRoute.OnLeader() -> serveOrForward(call, headers, next, null);
                case ReadRouter.ReadRoute.Local(var added) -> {
                    // The caller was authorized against the state from before the quorum check, so check again.
                    var caller = callers.verify(Caller.current());
                    yield Contexts.interceptCall(context(self, caller), withHeaders(call, added), headers, next);
                }
                case ReadRouter.ReadRoute.Refused(var failure) -> refuse(call, failure);
            };
        } catch (StatusException refused) {
            return refuse(call, refused);
        } catch (InterruptedException stopping) {
            Thread.currentThread().interrupt();
            return refuse(call, Replies.noLeader());
        }
    }

    private static Context context(NodeId recipient, Caller caller) {
        return Context.current().withValue(ORIGINAL_RECIPIENT, recipient).withValue(Caller.KEY, caller);
    }

    private static <Q, R> ServerCall.Listener<Q> refuse(ServerCall<Q, R> call, StatusException failure) {
        Metadata trailers = failure.getTrailers();
        call.close(failure.getStatus(), trailers == null ? new Metadata() : trailers);
        return new ServerCall.Listener<>() {};
    }

    private static <Q, R> ServerCall<Q, R> withHeaders(ServerCall<Q, R> call, Metadata added) {
        return new ForwardingServerCall.SimpleForwardingServerCall<>(call) {
            @Override
            public void sendHeaders(Metadata headers) {
                headers.merge(added);
                super.sendHeaders(headers);
            }
        };
    }

    private <Q, R> ServerCall.Listener<Q> serveOrForward(
            ServerCall<Q, R> call, Metadata headers, ServerCallHandler<Q, R> next, @Nullable String forwarder) {
        if (forwarder != null) {
            try {
                var caller = callers.caller(Caller.current(), headers);
                var context = context(new NodeId(forwarder), caller);
                var principalContext = Principal.forwardedName(headers).map(name -> Principal.withName(context, name));
                return Contexts.interceptCall(principalContext.orElse(context), call, headers, next);
            } catch (StatusException refused) {
                AuditLog.refused(
                        Principal.forwardedName(headers).orElse("a caller of node " + forwarder),
                        call.getMethodDescriptor().getFullMethodName(),
                        String.valueOf(refused.getStatus().getDescription()));
                return refuse(call, isLeader.getAsBoolean() ? refused : Replies.noLeader());
            }
        }
        if (isLeader.getAsBoolean()) {
            return Contexts.interceptCall(context(self, Caller.current()), call, headers, next);
        }
        var forwardedHeaders = new Metadata();
        forwardedHeaders.put(FORWARDED_BY, self.value());
        ForwardedCaller.addIdentity(Caller.current(), forwardedHeaders);
        Principal.forwardName(forwardedHeaders);
        ReaderFormat.forward(headers, forwardedHeaders);
        MetadataLimit.forward(headers, forwardedHeaders);
        var relay = new Relay<>(call, forwardedHeaders);
        Thread.ofVirtual().name("forward").start(() -> connect(relay));
        return relay;
    }

    private void connect(Relay<?, ?> relay) {
        try {
            var channel = leaders.await();
            if (channel.isEmpty()) {
                relay.refuse(Replies.noLeader());
                return;
            }
            relay.start(channel.get());
            // If packets to the leader are dropped, the call neither completes nor fails, so watch for a new leader.
            while (!relay.awaitEnd(LEADER_CHECK_INTERVAL)) {
                if (relay.needsLeader() && leaders.hasChanged(channel.get())) {
                    relay.abandon();
                }
            }
        } catch (InterruptedException e) {
            relay.refuse(Replies.noLeader());
        }
    }
}
