package io.stackctl.node.control.api;

import io.stackctl.node.control.request.StackRequests;
import io.stackctl.wire.proto.RemoveStacksReply;
import io.stackctl.wire.proto.RemovedObjectMessage;
import java.util.List;

/** Builds the response to a stack removal. */
final class RemovalMessages {
    private RemovalMessages() {}

    static RemoveStacksReply reply(StackRequests.Removed removed) {
        var reply =
                RemoveStacksReply.newBuilder().setRevision(removed.revision().value());
        for (var removal : removed.removals()) {
            if (removal.steps().isEmpty()) {
                reply.addNotFound(removal.stack());
            }
            for (var step : removal.steps().orElse(List.of())) {
                reply.addRemoved(RemovedObjectMessage.newBuilder()
                        .setStack(removal.stack())
                        .setKind(step.subject().kind().text())
                        .setName(step.subject().name()));
            }
        }
        return reply.build();
    }
}
