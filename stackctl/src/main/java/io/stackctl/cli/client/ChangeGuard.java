package io.stackctl.cli.client;

import io.grpc.CallOptions;
import io.grpc.Channel;
import io.grpc.ClientCall;
import io.grpc.ClientInterceptor;
import io.grpc.ForwardingClientCall.SimpleForwardingClientCall;
import io.grpc.ForwardingClientCallListener.SimpleForwardingClientCallListener;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.Status;
import io.stackctl.wire.proto.ExecInput;
import io.stackctl.wire.proto.JoinTokenRequest;
import io.stackctl.wire.proto.UnlockKeyRequest;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Passes every call that changes a cluster through a {@link ChangeTarget}. A call is a change unless it is known to read. */
final class ChangeGuard implements ClientInterceptor {
    /** The name prefixes of the calls that leave the cluster as it is. A lock ends with its command. */
    private static final List<String> READS = List.of(
            "List",
            "Describe",
            "Await",
            "Diagnose",
            "Get",
            "Plan",
            "Watch",
            "Logs",
            "Status",
            "Find",
            "Export",
            "Probe",
            "Lock",
            "NoteRefusedDeploy",
            "Backup",
            "TestWebhook");

    private enum Effect {
        NONE,
        /** The call runs a program, which may change data, and whose output owns stderr. */
        PROGRAM,
        CHANGE
    }

    private final ChangeTarget target;

    ChangeGuard(ChangeTarget target) {
        this.target = target;
    }

    @Override
    public <Q, R> ClientCall<Q, R> interceptCall(MethodDescriptor<Q, R> method, CallOptions options, Channel next) {
        var name = String.valueOf(method.getBareMethodName());
        if (READS.stream().anyMatch(name::startsWith)) {
            return next.newCall(method, options);
        }
        // Asked here, because it may make calls, which a stream's own thread must not wait for.
        var objection = target.objection();
        return new GuardedCall<>(next.newCall(method, options), objection);
    }

    private static Effect effect(Object request) {
        if (request instanceof JoinTokenRequest token) {
            return token.getRotate() ? Effect.CHANGE : Effect.NONE;
        }
        if (request instanceof UnlockKeyRequest key) {
            return key.getRotate() ? Effect.CHANGE : Effect.NONE;
        }
        if (request instanceof ExecInput input) {
            return switch (input.getStart().getUseCase()) {
                case WATCH, STAT_PATH, TAKE, PORT -> Effect.NONE;
                case PUT, VOLUME -> Effect.CHANGE;
                case ATTACH, RUN, USE_NOT_SET -> Effect.PROGRAM;
            };
        }
        return Effect.CHANGE;
    }

    /** The first request decides the call's effect. A refused call is canceled before that request is sent. */
    private final class GuardedCall<Q, R> extends SimpleForwardingClientCall<Q, R> {
        private final Optional<String> objection;
        private volatile @Nullable Effect effect;
        private volatile boolean refused;

        GuardedCall(ClientCall<Q, R> call, Optional<String> objection) {
            super(call);
            this.objection = objection;
        }

        @Override
        public void start(Listener<R> listener, Metadata headers) {
            super.start(
                    new SimpleForwardingClientCallListener<>(listener) {
                        @Override
                        public void onMessage(R response) {
                            if (effect == Effect.CHANGE) {
                                target.onChange();
                            }
                            super.onMessage(response);
                        }

                        @Override
                        public void onClose(Status status, Metadata trailers) {
                            super.onClose(
                                    refused
                                            ? Status.FAILED_PRECONDITION.withDescription(objection.orElseThrow())
                                            : status,
                                    trailers);
                        }
                    },
                    headers);
        }

        @Override
        public void sendMessage(Q request) {
            if (effect == null) {
                effect = effect(request);
                refused = effect != Effect.NONE && objection.isPresent();
                if (refused) {
                    cancel("refused", null);
                }
            }
            if (!refused) {
                super.sendMessage(request);
            }
        }

        @Override
        public void halfClose() {
            if (!refused) {
                super.halfClose();
            }
        }
    }
}
