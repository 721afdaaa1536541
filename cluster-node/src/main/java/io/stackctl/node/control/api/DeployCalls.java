package io.stackctl.node.control.api;

import io.grpc.StatusException;
import io.stackctl.cluster.ClusterState;
import io.stackctl.cluster.CommandStart;
import io.stackctl.cluster.Grant;
import io.stackctl.cluster.RequestId;
import io.stackctl.node.control.loop.ControlLoop;
import io.stackctl.node.control.loop.Publisher;
import io.stackctl.node.control.loop.QuarantineRetry;
import io.stackctl.node.control.probe.BindCheck;
import io.stackctl.node.control.probe.ComposeDataCheck;
import io.stackctl.node.control.probe.PortCheck;
import io.stackctl.node.control.registry.ImageDigests;
import io.stackctl.node.control.request.OrderedRequests;
import io.stackctl.node.control.request.StackRequests;
import io.stackctl.node.control.rpc.Replies;
import io.stackctl.node.trust.Principal;
import io.stackctl.plan.Hazard;
import io.stackctl.plan.Planned;
import io.stackctl.policy.Permission;
import io.stackctl.policy.SpecPolicy;
import io.stackctl.spec.ServiceSpec;
import io.stackctl.spec.StackSpec;
import io.stackctl.wire.DecodeException;
import io.stackctl.wire.SpecCodec;
import io.stackctl.wire.proto.DeployReply;
import io.stackctl.wire.proto.DeployRequest;
import io.stackctl.wire.proto.PlanMessage;
import java.util.List;
import java.util.function.Supplier;

/** Handles deploy and plan requests, which carry the spec of a whole stack. */
final class DeployCalls {
    private final Publisher publisher;
    private final ControlLoop loop;
    private final ImageDigests digests;
    private final PortCheck ports;
    private final VolumeSurvey volumes;
    private final PlanRehearsals rehearsals = new PlanRehearsals();

    DeployCalls(Publisher publisher, ControlLoop loop, ImageDigests digests, PortCheck ports, VolumeSurvey volumes) {
        this.publisher = publisher;
        this.loop = loop;
        this.digests = digests;
        this.ports = ports;
        this.volumes = volumes;
    }

    /** {@code isRelease} is false if the deploy only prepares a one-off command. */
    DeployReply deploy(DeployRequest message, CommandStart start, boolean isRelease)
            throws StatusException, DecodeException, InterruptedException {
        var decoded = DeployRequests.read(message, publisher.state(), digests);
        if (decoded.imageFailure().isPresent()) {
            throw new DecodeException(
                    "nothing was changed: " + decoded.imageFailure().get());
        }
        var stack = decoded.request().stack();
        new DetachmentWait(publisher).beforeDeploying(stack);
        var portWarnings = message.getInheritsPorts()
                ? List.<String>of()
                : ports.check(decoded.request().id(), stack.services());
        var bindWarnings = checkBinds(message, stack, () -> decoded.request().preview(publisher.state()));
        volumes.requireExternalVolumes(stack.services());
        var discovered = volumes.find(stack.services());
        var writerWarnings = volumes.checkOtherWriters(stack.services());
        var deploy = decoded.request().withObserved(composeData(message, stack, discovered));
        var before = publisher.state();
        var notes = discovered.notes(before);
        var deployed = new DisprovenHazards(volumes)
                .submit(
                        new OrderedRequests.Deploy(
                                discovered.wrap(deploy), deploy, message.getSkippedServicesList(), start, isRelease),
                        request -> Replies.await(loop.submit(new QuarantineRetry<>(request, stack.name()))));
        var reply = DeployReplies.reply(deployed, stack.name(), decoded.unchecked(), publisher.state());
        return DeployReplies.withDowntime(reply, deployed, rehearsals).toBuilder()
                .clearDataLoss()
                .addAllDataLoss(volumes.withoutEmptyVolumes(reply.getDataLossList(), before))
                .addAllWarnings(portWarnings)
                .addAllWarnings(ports.firewallWarnings(stack.services()))
                .addAllWarnings(bindWarnings)
                .addAllWarnings(notes)
                .addAllWarnings(writerWarnings)
                .build();
    }

    DeployReply replyToRollback(StackRequests.Deployed begun, StackRequests.Rollback request)
            throws InterruptedException {
        return DeployReplies.ofRollback(begun, request, publisher.state(), rehearsals);
    }

    PlanMessage preview(DeployRequest message) throws StatusException, DecodeException, InterruptedException {
        var stack = SpecCodec.fromMessage(message.getStack());
        new DetachmentWait(publisher).beforeDeploying(stack);
        volumes.requireExternalVolumes(stack.services());
        var discovered = volumes.find(stack.services());
        var writerWarnings = volumes.checkOtherWriters(stack.services());
        var state = publisher.state();
        var planned = DeployReplies.preview(
                message,
                discovered.applyLocations(state),
                digests,
                rehearsals,
                composeData(message, stack, discovered));
        var plan = planned.toBuilder()
                .clearDataLoss()
                .addAllDataLoss(volumes.withoutEmptyVolumes(planned.getDataLossList(), state))
                .clearHazards()
                .addAllHazards(new DisprovenHazards(volumes).removeFrom(planned.getHazardsList()))
                .build();
        // A port conflict names the process that holds the port on a node, so only callers that may deploy get this
        // check.
        if (message.getCheckPorts()
                && !message.getInheritsPorts()
                && Principal.current().grant().role() != Grant.Role.VIEW) {
            var _ = ports.check(new RequestId(message.getRequestId()), stack.services());
        }
        var findings = bindFindings(message, stack);
        if (findings.refusal().isPresent()) {
            throw Replies.refused(findings.refusal().get());
        }
        return message.getTakesWarnings()
                ? plan.toBuilder()
                        .addAllWarnings(ports.firewallWarnings(stack.services()))
                        .addAllWarnings(findings.missingOnSomeNodes())
                        .addAllWarnings(discovered.notes(state))
                        .addAllWarnings(writerWarnings)
                        .build()
                : plan;
    }

    /** Only an admin may name a directory, because the result reveals whether it has files. */
    private List<Hazard> composeData(DeployRequest message, StackSpec stack, DiscoveredVolumes discovered)
            throws InterruptedException {
        var client = Principal.current().grant().role() == Grant.Role.ADMIN
                ? new ComposeDataCheck.Client(message.getClientHost(), message.getProjectDirectory())
                : ComposeDataCheck.Client.UNKNOWN;
        return ports.composeDataCheck().check(stack, client, publisher.state(), discovered::hasData);
    }

    /**
     * Checks that the bind mount sources exist, and returns warnings for those missing on some nodes. If the planner
     * also refuses the deploy, its reasons are reported instead of a missing source.
     */
    private List<String> checkBinds(DeployRequest message, StackSpec stack, Supplier<Planned> plan)
            throws StatusException, InterruptedException {
        var findings = bindFindings(message, stack);
        if (findings.refusal().isPresent()) {
            DeployReplies.requireAccepted(plan.get());
            throw Replies.refused(findings.refusal().get());
        }
        return findings.missingOnSomeNodes();
    }

    /** Skips the bind mount check for a retry of an applied request, which must get the original response. */
    private BindCheck.Findings bindFindings(DeployRequest message, StackSpec stack) throws InterruptedException {
        var state = publisher.state();
        boolean retry =
                !message.getRequestId().isEmpty() && state.requests().contains(new RequestId(message.getRequestId()));
        return message.getAllowPending() || retry
                ? BindCheck.Findings.NONE
                : ports.bindCheck().check(probeableServices(stack, state), state);
    }

    /**
     * Returns the services whose bind mounts the caller is permitted to use. Only these are checked, because the check
     * reveals whether a host path exists.
     */
    private static List<ServiceSpec> probeableServices(StackSpec stack, ClusterState state) {
        var grant = Principal.current().grant();
        var policy = new SpecPolicy(grant);
        return stack.services().stream()
                .filter(service -> grant.role() == Grant.Role.ADMIN
                        || policy.check(state, service).stream()
                                .noneMatch(violation -> violation.needs().kind() == Permission.Kind.BIND))
                .toList();
    }
}
