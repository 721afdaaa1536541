package io.stackctl.node.control.api;

import io.grpc.StatusException;
import io.stackctl.cluster.Bytes;
import io.stackctl.cluster.RequestId;
import io.stackctl.node.control.loop.ControlLoop;
import io.stackctl.node.control.loop.Publisher;
import io.stackctl.node.control.request.ContentRequests;
import io.stackctl.node.control.request.LabelContent;
import io.stackctl.node.control.rpc.Replies;
import io.stackctl.plan.ObjectKind;
import io.stackctl.wire.Pairs;
import io.stackctl.wire.proto.CreateContentReply;
import io.stackctl.wire.proto.CreateContentRequest;
import io.stackctl.wire.proto.LabelContentReply;
import io.stackctl.wire.proto.LabelContentRequest;
import io.stackctl.wire.proto.RemoveContentsReply;
import io.stackctl.wire.proto.RemoveContentsRequest;
import java.util.Optional;

/** Handles client requests that change secrets and configs. */
final class ContentCalls {
    private final Publisher publisher;
    private final ControlLoop loop;
    private final StackParts parts;

    ContentCalls(Publisher publisher, ControlLoop loop, StackParts parts) {
        this.publisher = publisher;
        this.loop = loop;
        this.parts = parts;
    }

    CreateContentReply create(CreateContentRequest message, ObjectKind kind)
            throws StatusException, InterruptedException {
        var request = new ContentRequests.Create(
                new RequestId(message.getRequestId()),
                kind,
                message.getName(),
                Pairs.fromMessages(message.getLabelsList()),
                Bytes.of(message.getContent().toByteArray()),
                Optional.of(message.getTemplateDriver()).filter(driver -> !driver.isEmpty()));
        var id = parts.submit(request, message.getPartOfStack())
                .orElseGet(() -> ContentListings.idOf(publisher.state(), kind, message.getName()));
        return CreateContentReply.newBuilder().setId(id).build();
    }

    RemoveContentsReply remove(RemoveContentsRequest message, ObjectKind kind)
            throws StatusException, InterruptedException {
        var request = new ContentRequests.Remove(
                new RequestId(message.getRequestId()),
                kind,
                message.getNamesOrIdsList(),
                !message.getPartOfStack().isEmpty());
        return ServiceMessages.reply(Replies.await(loop.submit(request)));
    }

    LabelContentReply label(LabelContentRequest message, ObjectKind kind) throws StatusException, InterruptedException {
        var request = new LabelContent(
                new RequestId(message.getRequestId()),
                kind,
                message.getId(),
                Pairs.fromMessages(message.getLabelsList()));
        Replies.await(loop.submit(request));
        return LabelContentReply.getDefaultInstance();
    }
}
