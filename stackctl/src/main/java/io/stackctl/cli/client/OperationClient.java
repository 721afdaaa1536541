package io.stackctl.cli.client;

import io.grpc.Channel;
import io.stackctl.cli.client.call.Calls;
import io.stackctl.cli.client.connection.ClusterException;
import io.stackctl.cli.client.connection.Limits;
import io.stackctl.cluster.Revision;
import io.stackctl.plan.ServiceOperations;
import io.stackctl.wire.OperationCodec;
import io.stackctl.wire.proto.OperateReply;
import io.stackctl.wire.proto.OperateRequest;
import io.stackctl.wire.proto.OperationsGrpc;
import io.stackctl.wire.proto.RebalanceRequest;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.TimeUnit;

/** Manual operations on services. Calls behave as in {@link ClusterClient}. */
public final class OperationClient {
    private final Channel channel;

    OperationClient(Channel channel) {
        this.channel = channel;
    }

    /** The result of an operation. {@code services} is in the order of the requested names. */
    public record OperationResult(Revision revision, List<ServiceResult> services) {
        public OperationResult {
            services = List.copyOf(services);
        }
    }

    /**
     * The result for one service.
     *
     * @param changed whether the operation changed the service
     * @param stack the stack, if the requested name was a stack's name
     */
    public record ServiceResult(
            String id, String name, long version, boolean changed, Optional<String> stack, long stackRevision) {}

    /**
     * Applies the operation to all named services and to the services of all named stacks. If any name is invalid,
     * nothing is changed.
     */
    public OperationResult operate(ServiceOperations.Operation operation, List<String> names)
            throws ClusterException, InterruptedException {
        var request = OperateRequest.newBuilder()
                .setRequestId(UUID.randomUUID().toString())
                .setOperation(OperationCodec.toMessage(operation))
                .addAllNames(names)
                .build();
        return Calls.withRetries(() -> read(OperationsGrpc.newBlockingStub(channel)
                .withDeadlineAfter(Limits.CALL_TIMEOUT.toMillis(), TimeUnit.MILLISECONDS)
                .operate(request)));
    }

    /** The result of a rebalance. {@code skipped} lists the services whose tasks are not moved, with the reason. */
    public record RebalanceResult(List<Move> moves, List<String> skipped) {
        public RebalanceResult {
            moves = List.copyOf(moves);
            skipped = List.copyOf(skipped);
        }
    }

    /**
     * A moved task. {@code task} is its ID, {@code name} is its name as in {@code ps}, and {@code from} and {@code to}
     * are node names.
     */
    public record Move(String task, String name, String from, String to) {}

    /**
     * Moves tasks of the named stacks and services to nodes that have fewer tasks. An empty {@code names} selects all
     * services.
     */
    public RebalanceResult rebalance(List<String> names, boolean dryRun) throws ClusterException, InterruptedException {
        var request = RebalanceRequest.newBuilder()
                .setRequestId(UUID.randomUUID().toString())
                .addAllNames(names)
                .setDryRun(dryRun)
                .build();
        var reply = Calls.withRetries(() -> OperationsGrpc.newBlockingStub(channel)
                .withDeadlineAfter(Limits.CALL_TIMEOUT.toMillis(), TimeUnit.MILLISECONDS)
                .rebalance(request));
        return new RebalanceResult(
                reply.getMovesList().stream()
                        .map(move -> new Move(move.getTaskId(), move.getName(), move.getFrom(), move.getTo()))
                        .toList(),
                reply.getStayingList());
    }

    private static OperationResult read(OperateReply reply) {
        return new OperationResult(
                new Revision(reply.getRevision()),
                reply.getServicesList().stream()
                        .map(service -> new ServiceResult(
                                service.getId(),
                                service.getName(),
                                service.getVersion(),
                                service.getChanged(),
                                service.hasStackName() ? Optional.of(service.getStackName()) : Optional.empty(),
                                service.getStackRevision()))
                        .toList());
    }
}
