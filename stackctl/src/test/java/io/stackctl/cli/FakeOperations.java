package io.stackctl.cli;

import io.grpc.stub.StreamObserver;
import io.stackctl.report.ServiceState;
import io.stackctl.wire.proto.OperateReply;
import io.stackctl.wire.proto.OperateRequest;
import io.stackctl.wire.proto.OperatedServiceMessage;
import io.stackctl.wire.proto.OperationsGrpc;
import io.stackctl.wire.proto.RebalanceReply;
import io.stackctl.wire.proto.RebalanceRequest;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;

/** Records manual operations on the services of a {@link FakeCluster} and reports them as applied. */
final class FakeOperations extends OperationsGrpc.OperationsImplBase {
    final List<OperateRequest> requested = new CopyOnWriteArrayList<>();

    private final List<ServiceState> services;

    FakeOperations(List<ServiceState> services) {
        this.services = services;
    }

    /** Reports a move that never finishes. */
    @Override
    public void rebalance(RebalanceRequest request, StreamObserver<RebalanceReply> to) {
        var service = services.getFirst();
        var reply = RebalanceReply.newBuilder();
        reply.addMovesBuilder()
                .setName(service.name() + ".1")
                .setTaskId(service.tasks().getFirst().id().value());
        FakeCluster.respond(to, reply.build());
    }

    @Override
    public void operate(OperateRequest request, StreamObserver<OperateReply> to) {
        requested.add(request);
        var reply = OperateReply.newBuilder().setRevision(100);
        for (var name : request.getNamesList()) {
            for (var service : services) {
                boolean inStack = service.stackName().orElse("").equals(name);
                if (inStack || service.name().equals(name)) {
                    var message = OperatedServiceMessage.newBuilder()
                            .setId(service.service().id().value())
                            .setName(service.name())
                            .setVersion(service.service().version().value())
                            .setChanged(!service.service().stopped());
                    if (inStack) {
                        message.setStackName(name).setStackRevision(43);
                    }
                    reply.addServices(message);
                }
            }
        }
        FakeCluster.respond(to, reply.build());
    }
}
