package io.stackctl.node.trust;

import io.grpc.Context;
import io.grpc.Contexts;
import io.grpc.Grpc;
import io.grpc.Metadata;
import io.grpc.ServerCall;
import io.grpc.ServerCallHandler;
import io.grpc.ServerInterceptor;
import io.grpc.StatusException;
import java.net.SocketAddress;
import java.security.cert.X509Certificate;
import java.util.Optional;

/** A gRPC interceptor that authorizes each call. */
final class AuthorizationInterceptor implements ServerInterceptor {
    private final Admission admission;

    AuthorizationInterceptor(Admission admission) {
        this.admission = admission;
    }

    @Override
    public <Q, R> ServerCall.Listener<Q> interceptCall(
            ServerCall<Q, R> call, Metadata headers, ServerCallHandler<Q, R> next) {
        try {
            var caller = admission.admit(certificate(call), address(call));
            return Contexts.interceptCall(Context.current().withValue(Caller.KEY, caller), call, headers, next);
        } catch (StatusException e) {
            Admission.logRefusal(certificate(call), call.getMethodDescriptor().getFullMethodName(), e);
            var trailers = e.getTrailers();
            call.close(e.getStatus(), trailers == null ? new Metadata() : trailers);
            return new ServerCall.Listener<>() {};
        }
    }

    private static Optional<X509Certificate> certificate(ServerCall<?, ?> call) {
        var session = call.getAttributes().get(Grpc.TRANSPORT_ATTR_SSL_SESSION);
        return session == null ? Optional.empty() : Admission.certificate(session);
    }

    private static Optional<SocketAddress> address(ServerCall<?, ?> call) {
        return Optional.ofNullable(call.getAttributes().get(Grpc.TRANSPORT_ATTR_REMOTE_ADDR));
    }
}
