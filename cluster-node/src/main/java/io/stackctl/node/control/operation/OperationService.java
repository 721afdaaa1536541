package io.stackctl.node.control.operation;

import io.grpc.stub.StreamObserver;
import io.stackctl.cluster.ClusterState;
import io.stackctl.cluster.RequestId;
import io.stackctl.cluster.StackRevision;
import io.stackctl.node.control.loop.ControlLoop;
import io.stackctl.node.control.loop.Publisher;
import io.stackctl.node.control.request.IfUnchanged;
import io.stackctl.node.control.request.NamedServices;
import io.stackctl.node.control.request.OperateServices;
import io.stackctl.node.control.request.RebalanceServices;
import io.stackctl.node.control.rpc.Replies;
import io.stackctl.wire.OperationCodec;
import io.stackctl.wire.SeenVersionCodec;
import io.stackctl.wire.proto.OperateReply;
import io.stackctl.wire.proto.OperateRequest;
import io.stackctl.wire.proto.OperatedServiceMessage;
import io.stackctl.wire.proto.OperationsGrpc;
import io.stackctl.wire.proto.RebalanceReply;
import io.stackctl.wire.proto.RebalanceRequest;
import io.stackctl.wire.proto.TaskMoveMessage;
import java.util.List;

/**
 * Stops, starts and moves services. These operations ignore stack locks, because they are needed when a deploy goes
 * wrong.
 */
public final class OperationService extends OperationsGrpc.OperationsImplBase {
    private final Publisher publisher;
    private final ControlLoop loop;

    public OperationService(Publisher publisher, ControlLoop loop) {
        this.publisher = publisher;
        this.loop = loop;
    }

    @Override
    public void operate(OperateRequest message, StreamObserver<OperateReply> observer) {
        Replies.respond(observer, () -> {
            var request = new OperateServices(
                    new RequestId(message.getRequestId()),
                    OperationCodec.fromMessage(message.getOperation()),
                    message.getNamesList());
            var seen = SeenVersionCodec.fromMessage(message.getSeen());
            return reply(Replies.await(loop.submit(IfUnchanged.of(request, seen))), request.names(), publisher.state());
        });
    }

    @Override
    public void rebalance(RebalanceRequest message, StreamObserver<RebalanceReply> observer) {
        Replies.respond(observer, () -> {
            var request = new RebalanceServices(
                    new RequestId(message.getRequestId()), message.getNamesList(), message.getDryRun());
            var result = Replies.await(loop.submit(request));
            var reply = RebalanceReply.newBuilder()
                    .setRevision(result.revision().value())
                    .addAllStaying(result.skipped());
            result.moves()
                    .forEach(move -> reply.addMoves(TaskMoveMessage.newBuilder()
                            .setTaskId(move.task())
                            .setName(move.name())
                            .setFrom(move.from())
                            .setTo(move.to())));
            return reply.build();
        });
    }

    /**
     * Builds the response.
     *
     * @param state the state after the operation
     */
    private static OperateReply reply(OperateServices.Result result, List<String> names, ClusterState state) {
        var reply = OperateReply.newBuilder().setRevision(result.revision().value());
        for (var name : names) {
            var named = NamedServices.of(state, name);
            for (var service : named.services()) {
                var message = OperatedServiceMessage.newBuilder()
                        .setId(service.id().value())
                        .setName(service.name())
                        .setVersion(service.version().value())
                        .setChanged(result.changed()
                                .map(changed -> changed.contains(service.id()))
                                .orElse(true));
                named.stack()
                        .ifPresent(stack -> message.setStackName(stack.name())
                                .setStackRevision(stack.current()
                                        .map(StackRevision::number)
                                        .orElse(0L)));
                reply.addServices(message);
            }
        }
        return reply.build();
    }
}
