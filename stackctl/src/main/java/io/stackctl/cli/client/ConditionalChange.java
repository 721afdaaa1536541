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
import io.stackctl.plan.DataLoss;
import io.stackctl.release.SeenVersion;
import io.stackctl.wire.DecodeException;
import io.stackctl.wire.SeenVersionCodec;
import io.stackctl.wire.proto.DeployReply;
import io.stackctl.wire.proto.OperateRequest;
import io.stackctl.wire.proto.RollbackServiceRequest;
import io.stackctl.wire.proto.RollbackStackRequest;
import io.stackctl.wire.proto.SeenVersionsMessage;
import io.stackctl.wire.proto.ServiceReply;
import io.stackctl.wire.proto.UpdateServiceRequest;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Makes one command conditional on what a person saw, and learns what became of it. Only the command's first change has the
 * condition, because that change itself makes the versions outdated.
 */
public final class ConditionalChange implements ClientInterceptor {
    /** What the command's latest request has done to the cluster. */
    public enum Effect {
        NONE,
        CHANGED,
        /** No manager responded, so the change may still take effect. */
        UNKNOWN
    }

    /** The statuses with which a manager refuses a request that it has not applied. */
    private static final List<Status.Code> REFUSALS = List.of(
            Status.Code.FAILED_PRECONDITION,
            Status.Code.INVALID_ARGUMENT,
            Status.Code.NOT_FOUND,
            Status.Code.ALREADY_EXISTS,
            Status.Code.PERMISSION_DENIED,
            Status.Code.UNAUTHENTICATED);

    private final SeenVersionsMessage seen;
    private volatile boolean accepted;
    private volatile Effect effect = Effect.NONE;
    private volatile Optional<DeployReply> rollbackReply = Optional.empty();

    public ConditionalChange(List<SeenVersion> seen) {
        this.seen = SeenVersionCodec.toMessage(seen);
    }

    public Effect effect() {
        return effect;
    }

    /** The manager's warnings about a stack's rollback, including lost data. Empty if the command began no such rollback. */
    public Optional<List<String>> rollbackWarnings() {
        try {
            if (rollbackReply.isEmpty()) {
                return Optional.empty();
            }
            Responses.DeployResult result = ResponseMessages.deployResult(rollbackReply.get());
            return Optional.of(Stream.concat(
                            result.warnings().stream(),
                            result.dataLoss().stream().map(DataLoss::report))
                    .toList());
        } catch (DecodeException _) {
            // The command has failed on the same response, and says so itself.
            return Optional.empty();
        }
    }

    @Override
    public <Q, R> ClientCall<Q, R> interceptCall(MethodDescriptor<Q, R> method, CallOptions options, Channel next) {
        return new SimpleForwardingClientCall<>(next.newCall(method, options)) {
            private volatile boolean isChange;

            @Override
            public void start(Listener<R> listener, Metadata headers) {
                super.start(
                        new SimpleForwardingClientCallListener<>(listener) {
                            @Override
                            public void onMessage(R response) {
                                if (isChange) {
                                    accepted = true;
                                    record(response);
                                }
                                super.onMessage(response);
                            }

                            @Override
                            public void onClose(Status status, Metadata trailers) {
                                if (isChange && REFUSALS.contains(status.getCode())) {
                                    effect = Effect.NONE;
                                }
                                super.onClose(status, trailers);
                            }
                        },
                        headers);
            }

            @Override
            @SuppressWarnings("unchecked") // Setting a field keeps the type.
            public void sendMessage(Q request) {
                Optional<Object> conditional = withCondition(request);
                isChange = conditional.isPresent();
                if (isChange) {
                    effect = Effect.UNKNOWN;
                }
                super.sendMessage(isChange && !accepted ? (Q) conditional.orElseThrow() : request);
            }
        };
    }

    private void record(Object response) {
        boolean changed = switch (response) {
            case DeployReply reply -> {
                rollbackReply = Optional.of(reply);
                yield reply.getChanged();
            }
            case ServiceReply reply -> reply.getChanged();
            default -> true;
        };
        effect = changed ? Effect.CHANGED : Effect.NONE;
    }

    /** Empty for a request that takes no condition. */
    private Optional<Object> withCondition(Object request) {
        return switch (request) {
            case UpdateServiceRequest update ->
                Optional.of(update.toBuilder().setSeen(seen).build());
            case RollbackServiceRequest rollback ->
                Optional.of(rollback.toBuilder().setSeen(seen).build());
            case RollbackStackRequest rollback ->
                Optional.of(rollback.toBuilder().setSeen(seen).build());
            case OperateRequest operation ->
                Optional.of(operation.toBuilder().setSeen(seen).build());
            default -> Optional.empty();
        };
    }
}
