package io.stackctl.node.control.api;

import io.grpc.StatusException;
import io.stackctl.cluster.ClusterState;
import io.stackctl.cluster.Phase;
import io.stackctl.cluster.Stack;
import io.stackctl.cluster.StackRevision;
import io.stackctl.node.control.loop.PolicyRefusals;
import io.stackctl.node.control.registry.ImageDigests;
import io.stackctl.node.control.registry.UncheckedImages;
import io.stackctl.node.control.request.Lookup;
import io.stackctl.node.control.request.PlanRefusals;
import io.stackctl.node.control.request.StackRequests;
import io.stackctl.node.control.rpc.Replies;
import io.stackctl.node.trust.AuditLog;
import io.stackctl.node.trust.Principal;
import io.stackctl.plan.Hazard;
import io.stackctl.plan.ObjectKind;
import io.stackctl.plan.PlanStep;
import io.stackctl.plan.Planned;
import io.stackctl.plan.Refusal;
import io.stackctl.plan.StackPlan;
import io.stackctl.view.StackPhase;
import io.stackctl.wire.DecodeException;
import io.stackctl.wire.Pairs;
import io.stackctl.wire.PlanCodec;
import io.stackctl.wire.proto.DeployReply;
import io.stackctl.wire.proto.DeployRequest;
import io.stackctl.wire.proto.PlanMessage;
import java.time.Instant;
import java.util.List;
import java.util.stream.Stream;

/** Builds the responses to deploy, rollback and plan requests. */
final class DeployReplies {
    /** Maximum warnings per deploy; more would drown out the deploy's own output. */
    private static final int MAX_TASK_WARNINGS = 20;

    private DeployReplies() {}

    /**
     * Builds the response to a deploy, with warnings.
     *
     * @param after a cluster state that includes the deploy
     */
    static DeployReply reply(
            StackRequests.Deployed deployed, String stack, UncheckedImages unchecked, ClusterState after) {
        var reply = reply(deployed, stack, after).toBuilder()
                .addAllWarnings(unchecked.messages())
                .addAllUnchecked(unchecked.services());
        deployed.plan().ifPresent(plan -> reply.addAllWarnings(unchangedTaskWarnings(after, plan)));
        DataPathWarning.warning(after, stack).ifPresent(reply::addWarnings);
        return reply.build();
    }

    static DeployReply reply(StackRequests.Deployed deployed, String stack, ClusterState after) {
        var reply = DeployReply.newBuilder().setRevision(deployed.revision().value());
        deployed.plan().ifPresent(plan -> {
            reply.addAllWarnings(plan.warnings());
            reply.setChanged(plan.changesStack()).setStackRevision(plan.to());
            plan.steps().forEach(step -> reply.addSteps(PlanCodec.toMessage(step)));
            plan.dataLoss().forEach(loss -> reply.addDataLoss(PlanCodec.toMessage(loss)));
        });
        deployed.firstAppliedAt().ifPresent(time -> addRevisionAt(reply, time, stack, after));
        return reply.build();
    }

    /** Adds the downtime of a deploy. It is committed already, so its rehearsal does not delay the rollout. */
    static DeployReply withDowntime(DeployReply reply, StackRequests.Deployed begun, PlanRehearsals rehearsals)
            throws InterruptedException {
        if (!reply.getChanged() || begun.plan().isEmpty()) {
            return reply;
        }
        return rehearsals
                .downtimeOfDeploy(begun.before().orElseThrow(), begun.plan().get())
                .map(downtime -> reply.toBuilder().setDowntime(downtime).build())
                .orElse(reply);
    }

    /** The rollback is committed already, so its rehearsal runs beside it. */
    static DeployReply ofRollback(
            StackRequests.Deployed begun, StackRequests.Rollback request, ClusterState after, PlanRehearsals rehearsals)
            throws InterruptedException {
        var builder = reply(begun, request.stack(), after).toBuilder();
        request.remainder(after)
                .ifPresent(left -> builder.setRemainder(left.reason())
                        .addAllRemainderAdvice(left.alternative().map(Refusal.Declined.Alternative::text).stream()
                                .toList()));
        DeployReply reply = builder.build();
        if (!reply.getChanged() || begun.plan().isEmpty()) {
            return reply;
        }
        return reply.toBuilder()
                .setRollbackPlan(rehearsals.describeRollback(
                        begun.before().orElseThrow(), begun.plan().get()))
                .build();
    }

    /** A retry has no plan. Without its revision, the client would take its own release for someone else's. */
    private static void addRevisionAt(DeployReply.Builder reply, Instant time, String stack, ClusterState state) {
        for (StackRevision revision :
                StackPhase.find(state, stack, false).map(Stack::revisions).orElse(List.of())) {
            if (!revision.at().isAfter(time)) {
                reply.setStackRevision(revision.number())
                        .setChanged(revision.at().equals(time));
            }
        }
    }

    /**
     * Plans the deploy against the current state. Warnings are included only on request, because older CLIs reject a
     * plan that has them.
     */
    static PlanMessage preview(
            DeployRequest message,
            ClusterState state,
            ImageDigests digests,
            PlanRehearsals rehearsals,
            List<Hazard> observed)
            throws StatusException, DecodeException, InterruptedException {
        var decoded = DeployRequests.read(message, state, digests);
        var plan = decoded.request().withObserved(observed).preview(state);
        var refusal = PolicyRefusals.ofChanges(
                Principal.current().grant(), state, requireAccepted(plan).changes());
        if (refusal.isPresent()) {
            AuditLog.refused(
                    Principal.current().name(),
                    "plan " + message.getStack().getName(),
                    refusal.get().auditText());
            throw Replies.refused(refusal.get());
        }
        // A deploy that checks itself before a build shows no plan, and should not wait for a rehearsal.
        PlanMessage rehearsed = message.getCheckPorts()
                ? PlanCodec.toMessage(requireAccepted(plan)).toBuilder()
                        .setFailure(decoded.imageFailure().orElse(""))
                        .build()
                : rehearsals.describe(state, requireAccepted(plan));
        var unchecked = decoded.unchecked()
                .withWarnings(decoded.imageFailure().map(failure -> "the deploy would fail: " + failure).stream()
                        .toList());
        return message.getTakesWarnings() ? planWithWarnings(rehearsed, plan, unchecked, state) : rehearsed;
    }

    /**
     * Adds the warnings to the plan's message.
     *
     * @param unchecked the images that could not be checked
     * @param state the cluster state that the plan was computed from
     */
    private static PlanMessage planWithWarnings(
            PlanMessage message, Planned planned, UncheckedImages unchecked, ClusterState state)
            throws StatusException {
        var plan = requireAccepted(planned);
        return message.toBuilder()
                .addAllWarnings(unchecked.messages())
                .addAllWarnings(plan.warnings())
                .addAllWarnings(unchangedTaskWarnings(state, plan))
                .addAllUnchecked(unchecked.services())
                .addAllUnresolvedImages(Pairs.toMessages(unchecked.errors()))
                .build();
    }

    static StackPlan requireAccepted(Planned planned) throws StatusException {
        return switch (planned) {
            case Planned.Accepted(var plan) -> plan;
            case Planned.Refused(var reasons) -> throw Replies.refused(PlanRefusals.refusal(reasons));
        };
    }

    /**
     * Returns the warnings of tasks that a deploy leaves unchanged, such as that their image was rebuilt under the same
     * name. New tasks report their own warnings as they start.
     */
    private static List<String> unchangedTaskWarnings(ClusterState state, StackPlan plan) {
        return plan.steps().stream()
                .filter(step ->
                        step instanceof PlanStep.Keep(var subject, var _) && subject.kind() == ObjectKind.SERVICE)
                .map(step -> step.subject().name())
                .flatMap(service -> unchangedTaskWarnings(state, service))
                .distinct()
                .limit(MAX_TASK_WARNINGS)
                .toList();
    }

    private static Stream<String> unchangedTaskWarnings(ClusterState state, String service) {
        return Lookup.serviceByName(state, service).stream()
                .flatMap(live -> state.tasks().of(live.id()).values())
                .filter(task -> task.alive() && task.phase() == Phase.RUNNING)
                .flatMap(task -> task.status().warnings().stream())
                .map(text -> "service " + service + ": " + text);
    }
}
