package io.stackctl.cli.client.call;

import io.grpc.CallOptions;
import io.grpc.Channel;
import io.grpc.ClientCall;
import io.grpc.ClientInterceptor;
import io.grpc.ForwardingClientCall.SimpleForwardingClientCall;
import io.grpc.ForwardingClientCallListener.SimpleForwardingClientCallListener;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.stackctl.wire.StaleRead;
import io.stackctl.wire.proto.ControlGrpc;
import java.time.Duration;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;

/** Asks the connected manager to answer each call from its own state, and reports how stale the response is. */
public final class StaleReads implements ClientInterceptor {
    private final Consumer<String> notices;
    private final AtomicBoolean reported = new AtomicBoolean();
    private volatile String manager = "";

    public StaleReads(Consumer<String> notices) {
        this.notices = notices;
    }

    @Override
    public <Q, R> ClientCall<Q, R> interceptCall(MethodDescriptor<Q, R> method, CallOptions options, Channel next) {
        var call = next.newCall(method, options);
        // A daemon's responses about itself are never stale.
        return ControlGrpc.SERVICE_NAME.equals(method.getServiceName()) ? withStaleHeader(call) : call;
    }

    private <Q, R> ClientCall<Q, R> withStaleHeader(ClientCall<Q, R> call) {
        return new SimpleForwardingClientCall<>(call) {
            @Override
            public void start(Listener<R> listener, Metadata headers) {
                headers.put(StaleRead.REQUESTED, "yes");
                super.start(
                        new SimpleForwardingClientCallListener<>(listener) {
                            @Override
                            public void onHeaders(Metadata responseHeaders) {
                                report(responseHeaders);
                                super.onHeaders(responseHeaders);
                            }
                        },
                        headers);
            }
        };
    }

    /** Returns the node ID of the manager that responded last. */
    String manager() {
        return manager;
    }

    private void report(Metadata responseHeaders) {
        var revision = responseHeaders.get(StaleRead.REVISION);
        var age = responseHeaders.get(StaleRead.AGE_MILLIS);
        manager = Objects.requireNonNullElse(responseHeaders.get(StaleRead.MANAGER), "");
        if (revision != null && age != null && reported.compareAndSet(false, true)) {
            notices.accept("revision " + revision + " as seen by manager " + manager + "; " + age(age));
        }
    }

    private static String age(String millis) {
        if (!millis.matches("\\d{1,15}")) {
            return "it has not reached a quorum of managers yet";
        }
        return "it was up to date " + Duration.ofMillis(Long.parseLong(millis)).toSeconds() + " s ago";
    }
}
