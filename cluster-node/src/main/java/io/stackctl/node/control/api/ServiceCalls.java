package io.stackctl.node.control.api;

import io.grpc.StatusException;
import io.stackctl.cluster.RequestId;
import io.stackctl.node.control.loop.ControlLoop;
import io.stackctl.node.control.loop.Publisher;
import io.stackctl.node.control.probe.PortCheck;
import io.stackctl.node.control.registry.ImageDigests;
import io.stackctl.node.control.registry.UncheckedImages;
import io.stackctl.node.control.request.IfUnchanged;
import io.stackctl.node.control.request.Lookup;
import io.stackctl.node.control.request.ServiceRequests;
import io.stackctl.node.control.rpc.Replies;
import io.stackctl.wire.DecodeException;
import io.stackctl.wire.SeenVersionCodec;
import io.stackctl.wire.proto.CreateServiceRequest;
import io.stackctl.wire.proto.RemoveContentsReply;
import io.stackctl.wire.proto.RemoveContentsRequest;
import io.stackctl.wire.proto.RollbackServiceRequest;
import io.stackctl.wire.proto.ServiceReply;
import io.stackctl.wire.proto.UpdateServiceRequest;
import java.util.List;

/** Handles client requests for individual services. */
final class ServiceCalls {
    private final Publisher publisher;
    private final ControlLoop loop;
    private final ImageDigests digests;
    private final StackParts parts;
    private final PortCheck ports;
    private final VolumeSurvey volumes;

    ServiceCalls(
            Publisher publisher,
            ControlLoop loop,
            ImageDigests digests,
            StackParts parts,
            PortCheck ports,
            VolumeSurvey volumes) {
        this.publisher = publisher;
        this.loop = loop;
        this.digests = digests;
        this.parts = parts;
        this.ports = ports;
        this.volumes = volumes;
    }

    ServiceReply create(CreateServiceRequest message) throws StatusException, DecodeException, InterruptedException {
        var decoded = ServiceMessages.read(message, publisher.state(), digests);
        var portWarnings =
                ports.check(decoded.request().id(), List.of(decoded.request().spec()));
        var discovered = volumes.find(List.of(decoded.request().spec()));
        var notes = discovered.notes(publisher.state());
        var result = new DisprovenHazards(volumes)
                .submit(discovered.wrap(decoded.request()), request -> parts.submit(request, message.getPartOfStack()));
        var current = Lookup.service(publisher.state(), decoded.request().spec().name());
        return ServiceMessages.reply(result, current, decoded.unchecked()).toBuilder()
                .addAllWarnings(portWarnings)
                .addAllWarnings(ports.firewallWarnings(List.of(decoded.request().spec())))
                .addAllWarnings(notes)
                .build();
    }

    ServiceReply update(UpdateServiceRequest message) throws StatusException, DecodeException, InterruptedException {
        var decoded = ServiceMessages.read(message, publisher.state(), digests);
        var portWarnings =
                ports.check(decoded.request().id(), List.of(decoded.request().spec()));
        var discovered = volumes.find(List.of(decoded.request().spec()));
        var notes = discovered.notes(publisher.state());
        var result = new DisprovenHazards(volumes)
                .submit(
                        IfUnchanged.of(
                                discovered.wrap(decoded.request()), SeenVersionCodec.fromMessage(message.getSeen())),
                        request -> parts.submit(request, message.getPartOfStack()));
        var current = Lookup.service(publisher.state(), message.getServiceId());
        return ServiceMessages.reply(result, current, decoded.unchecked()).toBuilder()
                .addAllWarnings(portWarnings)
                .addAllWarnings(ports.firewallWarnings(List.of(decoded.request().spec())))
                .addAllWarnings(notes)
                .build();
    }

    ServiceReply rollback(RollbackServiceRequest message)
            throws StatusException, DecodeException, InterruptedException {
        var result = Replies.await(loop.submit(
                IfUnchanged.of(ServiceMessages.read(message), SeenVersionCodec.fromMessage(message.getSeen()))));
        var current = Lookup.service(publisher.state(), message.getNameOrId());
        return ServiceMessages.reply(result, current, UncheckedImages.NONE);
    }

    RemoveContentsReply remove(RemoveContentsRequest message) throws StatusException, InterruptedException {
        new DetachmentWait(publisher).beforeRemovingServices(message.getNamesOrIdsList(), message.getPartOfStack());
        var request = new ServiceRequests.Remove(new RequestId(message.getRequestId()), message.getNamesOrIdsList());
        return ServiceMessages.reply(parts.remove(request, message.getPartOfStack()));
    }
}
