package io.stackctl.node.control.api;

import io.grpc.StatusException;
import io.stackctl.node.control.loop.ControlLoop;
import io.stackctl.node.control.loop.Publisher;
import io.stackctl.node.control.loop.QuarantineRetry;
import io.stackctl.node.control.probe.PortCheck;
import io.stackctl.node.control.rpc.Replies;
import io.stackctl.wire.DecodeException;
import io.stackctl.wire.proto.DeployReply;
import io.stackctl.wire.proto.DeployRequest;
import io.stackctl.wire.proto.PlanMessage;
import java.util.List;

/** Handles deploy and plan requests, which carry the spec of a whole stack. */
final class DeployCalls {
    private final Publisher publisher;
    private final ControlLoop loop;
    private final ImageDigests digests;
    private final PortCheck ports;

    DeployCalls(Publisher publisher, ControlLoop loop, ImageDigests digests, PortCheck ports) {
        this.publisher = publisher;
        this.loop = loop;
        this.digests = digests;
        this.ports = ports;
    }

    DeployReply deploy(DeployRequest message) throws StatusException, DecodeException, InterruptedException {
        var read = DeployRequests.read(message, publisher.state(), digests);
        var stack = read.request().stack();
        var taken = message.getInheritsPorts()
                ? List.<String>of()
                : ports.check(read.request().id(), stack.services());
        var deployed = Replies.await(loop.ask(new QuarantineRetry<>(read.request(), stack.name())));
        return DeployReplies.reply(deployed, stack.name(), read.unchecked(), publisher.state()).toBuilder()
                .addAllWarnings(taken)
                .build();
    }

    PlanMessage preview(DeployRequest message) throws StatusException, DecodeException {
        return DeployReplies.preview(message, publisher.state(), digests);
    }
}
