package io.stackctl.node.agent.link;

import io.grpc.CallOptions;
import io.grpc.Channel;
import io.grpc.ClientCall;
import io.grpc.ClientInterceptor;
import io.grpc.ClientStreamTracer;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import java.time.Duration;

/** Records when a call last received bytes, including those of an incomplete message. */
final class InboundActivityTracer extends ClientStreamTracer.Factory implements ClientInterceptor {
    private volatile long lastReceivedAt = System.nanoTime();

    /** The time since bytes were last received. */
    Duration idleTime() {
        return Duration.ofNanos(System.nanoTime() - lastReceivedAt);
    }

    @Override
    public <Q, A> ClientCall<Q, A> interceptCall(MethodDescriptor<Q, A> method, CallOptions options, Channel next) {
        return next.newCall(method, options.withStreamTracerFactory(this));
    }

    @Override
    public ClientStreamTracer newClientStreamTracer(ClientStreamTracer.StreamInfo info, Metadata headers) {
        return new ClientStreamTracer() {
            @Override
            public void inboundWireSize(long bytes) {
                lastReceivedAt = System.nanoTime();
            }
        };
    }
}
