package io.stackctl.node.control.api;

import io.grpc.Status;
import io.grpc.StatusException;
import io.stackctl.cluster.Bytes;
import io.stackctl.cluster.RequestId;
import io.stackctl.node.control.loop.ControlLoop;
import io.stackctl.node.control.loop.Publisher;
import io.stackctl.node.control.request.ContentRequests;
import io.stackctl.node.control.request.LabelContent;
import io.stackctl.node.control.rpc.Replies;
import io.stackctl.plan.ObjectKind;
import io.stackctl.spec.ContentVersion;
import io.stackctl.spec.RunOnce;
import io.stackctl.spec.archive.ArchiveConfigs;
import io.stackctl.spec.archive.ArchiveLimits;
import io.stackctl.spec.archive.InvalidArchive;
import io.stackctl.wire.ArchiveCodec;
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
        var labels = Pairs.fromMessages(message.getLabelsList());
        boolean isTemporaryArchive = kind == ObjectKind.CONFIG
                && labels.containsKey(RunOnce.TEMPORARY_LABEL)
                && message.getTemplateDriver().equals(ArchiveConfigs.DRIVER);
        var request = new ContentRequests.Create(
                new RequestId(message.getRequestId()),
                kind,
                message.getName(),
                labels,
                Bytes.of(message.getContent().toByteArray()),
                Optional.of(message.getTemplateDriver()).filter(driver -> !driver.isEmpty()),
                isTemporaryArchive ? Optional.of(verifyArchive(message)) : Optional.empty());
        var id = parts.submit(request, message.getPartOfStack())
                .orElseGet(() -> ContentListings.idOf(publisher.state(), kind, message.getName()));
        return CreateContentReply.newBuilder().setId(id).build();
    }

    /** Runs outside the control loop, because it unpacks the archive. */
    private static ContentVersion verifyArchive(CreateContentRequest message) throws StatusException {
        if (message.getContent().size() > ArchiveLimits.STACK_BYTES) {
            throw invalidArchive(message, "it is larger than " + ArchiveLimits.STACK_BYTES + " bytes");
        }
        try {
            return ArchiveCodec.verify(message.getContent().toByteArray());
        } catch (InvalidArchive invalid) {
            throw invalidArchive(message, String.valueOf(invalid.getMessage()));
        }
    }

    private static StatusException invalidArchive(CreateContentRequest message, String reason) {
        return Status.INVALID_ARGUMENT
                .withDescription("config " + message.getName() + " is not a valid archive of project files: " + reason)
                .asException();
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
