package io.stackctl.node.control.api;

import io.grpc.StatusException;
import io.stackctl.cluster.RequestId;
import io.stackctl.node.control.loop.ControlLoop;
import io.stackctl.node.control.loop.Publisher;
import io.stackctl.node.control.request.Lookup;
import io.stackctl.node.control.request.NetworkRequests;
import io.stackctl.node.control.rpc.Replies;
import io.stackctl.node.trust.Principal;
import io.stackctl.plan.Consent;
import io.stackctl.plan.NetworkPlans;
import io.stackctl.wire.DecodeException;
import io.stackctl.wire.NetworkSpecCodec;
import io.stackctl.wire.proto.CreateNetworkReply;
import io.stackctl.wire.proto.CreateNetworkRequest;
import io.stackctl.wire.proto.ListNetworksReply;
import io.stackctl.wire.proto.ListNetworksRequest;
import io.stackctl.wire.proto.RemoveContentsReply;
import io.stackctl.wire.proto.RemoveContentsRequest;

/** Handles client requests about networks. */
final class NetworkCalls {
    private final Publisher publisher;
    private final ControlLoop loop;
    private final StackParts parts;

    NetworkCalls(Publisher publisher, ControlLoop loop, StackParts parts) {
        this.publisher = publisher;
        this.loop = loop;
        this.parts = parts;
    }

    CreateNetworkReply create(CreateNetworkRequest message)
            throws StatusException, DecodeException, InterruptedException {
        var spec = NetworkSpecCodec.fromMessage(message.getSpec());
        var request = new NetworkRequests.Create(
                new RequestId(message.getRequestId()), spec, new Consent(message.getAcceptList(), ""));
        var created = parts.submit(request, message.getPartOfStack());
        var id = created.or(() -> Lookup.network(publisher.state(), spec.name())
                .map(network -> network.id().value()));
        var reply = CreateNetworkReply.newBuilder().setId(id.orElse(""));
        reply.addAllWarnings(NetworkPlans.warnings(publisher.state(), spec));
        return reply.build();
    }

    ListNetworksReply list(ListNetworksRequest message) {
        return new NetworkListings(Principal.current().visibleState(publisher.state()), message.getMembers())
                .list(message.getNamesOrIdsList());
    }

    RemoveContentsReply remove(RemoveContentsRequest message) throws StatusException, InterruptedException {
        new DetachmentWait(publisher).beforeRemovingNetworks(message.getNamesOrIdsList());
        var request = new NetworkRequests.Remove(
                new RequestId(message.getRequestId()),
                message.getNamesOrIdsList(),
                !message.getPartOfStack().isEmpty());
        return ServiceMessages.reply(Replies.await(loop.submit(request)));
    }
}
