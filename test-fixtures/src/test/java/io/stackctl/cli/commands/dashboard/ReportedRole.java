package io.stackctl.cli.commands.dashboard;

import io.grpc.CallOptions;
import io.grpc.Channel;
import io.grpc.ClientCall;
import io.grpc.ClientInterceptor;
import io.grpc.ForwardingClientCall.SimpleForwardingClientCall;
import io.grpc.ForwardingClientCallListener.SimpleForwardingClientCallListener;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.stackctl.cluster.Grant;
import io.stackctl.wire.TrustCodec;
import io.stackctl.wire.proto.ListNodesReply;
import java.util.List;

/** Reports a role as a manager does for a certificate. The in-process connection has no certificate, and is an admin's. */
final class ReportedRole implements ClientInterceptor {
    private volatile Grant.Role role = Grant.Role.ADMIN;

    void set(Grant.Role other) {
        role = other;
    }

    @Override
    public <Q, R> ClientCall<Q, R> interceptCall(MethodDescriptor<Q, R> method, CallOptions options, Channel next) {
        return new SimpleForwardingClientCall<>(next.newCall(method, options)) {
            @Override
            public void start(Listener<R> listener, Metadata headers) {
                super.start(
                        new SimpleForwardingClientCallListener<>(listener) {
                            @Override
                            public void onMessage(R message) {
                                super.onMessage(withRole(message));
                            }
                        },
                        headers);
            }
        };
    }

    @SuppressWarnings("unchecked") // The result has the type of the argument.
    private <R> R withRole(R message) {
        return role != Grant.Role.ADMIN && message instanceof ListNodesReply reply
                ? (R) reply.toBuilder()
                        .setCallerGrant(TrustCodec.toMessage(new Grant(role, List.of("*"), List.of())))
                        .build()
                : message;
    }
}
