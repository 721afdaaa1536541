package io.stackctl.node.control.access;

import io.grpc.BindableService;
import io.grpc.ForwardingServerCallListener;
import io.grpc.Metadata;
import io.grpc.ServerCall;
import io.grpc.ServerCallHandler;
import io.grpc.ServerInterceptor;
import io.grpc.ServerInterceptors;
import io.grpc.Status;
import io.stackctl.cluster.ClusterState;
import io.stackctl.node.trust.AuditLog;
import io.stackctl.node.trust.Principal;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * The authorization point for client calls, which applies {@link CallRules}. It runs on the manager that handles a call,
 * after any forwarding, so it sees the same state as the handler.
 */
public final class CallAuthorizer implements ServerInterceptor {
    private final Supplier<ClusterState> state;

    private CallAuthorizer(Supplier<ClusterState> state) {
        this.state = state;
    }

    public static BindableService guard(BindableService service, Supplier<ClusterState> state) {
        return () -> ServerInterceptors.intercept(service, new CallAuthorizer(state));
    }

    /** Guards a service whose rules refer to no stack. */
    public static BindableService guard(BindableService service) {
        return guard(service, () -> ClusterState.EMPTY);
    }

    @Override
    public <Q, R> ServerCall.Listener<Q> interceptCall(
            ServerCall<Q, R> call, Metadata headers, ServerCallHandler<Q, R> next) {
        var principal = Principal.current();
        var found = CallRules.of(call.getMethodDescriptor());
        var refusal = found.isEmpty()
                ? Optional.of("Permission denied: " + name(call) + " has no authorization rule")
                : found.get().refusal(principal);
        if (refusal.isPresent()) {
            refuse(call, principal, refusal.get());
            return new ServerCall.Listener<>() {};
        }
        var rule = found.orElseThrow();
        if (CallRules.isAudited(rule) && !principal.name().isEmpty()) {
            // Some of these calls reveal keys or data without changing the cluster state.
            AuditLog.called(principal.name(), name(call));
        }
        if (principal.grant().isAdmin()) {
            return next.startCall(call, headers);
        }
        var refusable = new RefusableCall<>(call);
        return new AuthorizingListener<>(next.startCall(refusable, headers), refusable, rule, principal);
    }

    private static void refuse(ServerCall<?, ?> call, Principal principal, String reason) {
        AuditLog.refused(principal.name(), name(call), reason);
        call.close(Status.PERMISSION_DENIED.withDescription(reason), new Metadata());
    }

    private static String name(ServerCall<?, ?> call) {
        var fullName = call.getMethodDescriptor().getFullMethodName();
        return fullName.substring(fullName.lastIndexOf('.') + 1);
    }

    /** Checks each message before the handler sees it. To the handler, a refused call looks canceled. */
    private final class AuthorizingListener<Q> extends ForwardingServerCallListener<Q> {
        private final ServerCall<Q, ?> call;
        private final CallRule<Q> rule;
        private final Principal principal;
        private ServerCall.Listener<Q> handler;
        private boolean refused;

        AuthorizingListener(
                ServerCall.Listener<Q> handler, ServerCall<Q, ?> call, CallRule<Q> rule, Principal principal) {
            this.handler = handler;
            this.call = call;
            this.rule = rule;
            this.principal = principal;
        }

        @Override
        protected ServerCall.Listener<Q> delegate() {
            return handler;
        }

        @Override
        public void onMessage(Q message) {
            if (refused) {
                return;
            }
            var refusal = rule.refusal(principal, message, state.get());
            if (refusal.isEmpty()) {
                handler.onMessage(message);
                return;
            }
            refused = true;
            refuse(call, principal, refusal.get());
            handler.onCancel();
            handler = new ServerCall.Listener<>() {};
        }
    }
}
