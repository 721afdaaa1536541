package io.stackctl.node.socket;

import io.grpc.Attributes;
import io.grpc.CallOptions;
import io.grpc.Channel;
import io.grpc.ClientCall;
import io.grpc.ClientInterceptor;
import io.grpc.Context;
import io.grpc.Contexts;
import io.grpc.ForwardingClientCall;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.ServerCall;
import io.grpc.ServerCallHandler;
import io.grpc.ServerInterceptor;
import io.grpc.netty.GrpcHttp2ConnectionHandler;
import io.grpc.netty.InternalProtocolNegotiationEvent;
import io.grpc.netty.InternalProtocolNegotiator;
import io.grpc.netty.InternalProtocolNegotiators;
import io.grpc.netty.ProtocolNegotiationEvent;
import io.netty.channel.ChannelHandler;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.util.AsciiString;
import io.stackctl.node.trust.Principal;
import java.io.IOException;
import java.util.Optional;

/**
 * Identifies the user behind each call on the local socket. That is the user of the connecting process, except that the
 * daemon forwards the user's name when it calls itself on behalf of the Docker API's clients.
 */
final class LocalCallers implements ServerInterceptor {
    static final Attributes.Key<LocalPeer> PEER = Attributes.Key.create("local-peer");

    @Override
    public <Q, R> ServerCall.Listener<Q> interceptCall(
            ServerCall<Q, R> call, Metadata headers, ServerCallHandler<Q, R> next) {
        var peer = Optional.ofNullable(call.getAttributes().get(PEER));
        var name = Principal.forwardedName(headers)
                .filter(_ -> peer.map(LocalPeer::isThisProcess).orElse(true))
                .or(() -> peer.map(LocalPeer::name))
                .orElse("");
        return Contexts.interceptCall(Principal.withName(Context.current(), name), call, headers, next);
    }

    /** Returns the interceptor for the daemon's calls to itself. */
    static ClientInterceptor principalForwarder() {
        return new ClientInterceptor() {
            @Override
            public <Q, R> ClientCall<Q, R> interceptCall(
                    MethodDescriptor<Q, R> method, CallOptions options, Channel next) {
                return new ForwardingClientCall.SimpleForwardingClientCall<>(next.newCall(method, options)) {
                    @Override
                    public void start(Listener<R> listener, Metadata headers) {
                        Principal.forwardName(headers);
                        super.start(listener, headers);
                    }
                };
            }
        };
    }

    /** Returns a plaintext negotiator that records the peer. gRPC exposes a connection's Netty channel nowhere else. */
    static InternalProtocolNegotiator.ProtocolNegotiator negotiator() {
        var plaintext = InternalProtocolNegotiators.serverPlaintext();
        return new InternalProtocolNegotiator.ProtocolNegotiator() {
            @Override
            public AsciiString scheme() {
                return plaintext.scheme();
            }

            @Override
            public ChannelHandler newHandler(GrpcHttp2ConnectionHandler grpc) {
                return new PeerRecorder(plaintext.newHandler(grpc));
            }

            @Override
            public void close() {
                plaintext.close();
            }
        };
    }

    private static final class PeerRecorder extends ChannelInboundHandlerAdapter {
        private final ChannelHandler next;

        PeerRecorder(ChannelHandler next) {
            this.next = next;
        }

        @Override
        public void userEventTriggered(ChannelHandlerContext context, Object event) throws IOException {
            if (!(event instanceof ProtocolNegotiationEvent negotiation)) {
                context.fireUserEventTriggered(event);
                return;
            }
            var attributes = InternalProtocolNegotiationEvent.getAttributes(negotiation).toBuilder()
                    .set(PEER, LocalPeer.of(context.channel()))
                    .build();
            context.pipeline().replace(this, null, next);
            context.fireUserEventTriggered(InternalProtocolNegotiationEvent.withAttributes(negotiation, attributes));
        }
    }
}
