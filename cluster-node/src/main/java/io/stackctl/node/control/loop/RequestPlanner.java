package io.stackctl.node.control.loop;

import io.stackctl.cluster.Change;
import io.stackctl.cluster.ClusterState;
import io.stackctl.cluster.RequestResult;
import io.stackctl.cluster.Revision;
import io.stackctl.cluster.Workload;
import io.stackctl.node.control.containment.AffectedWorkloads;
import io.stackctl.node.control.containment.Bug;
import io.stackctl.node.control.containment.Quarantines;
import io.stackctl.node.metrics.Activity;
import io.stackctl.node.trust.AuditLog;
import io.stackctl.plan.ImageCatalog;
import io.stackctl.policy.SpecPolicy;
import io.stackctl.release.CommandOrder;
import io.stackctl.view.StackPhase;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * Adds requests to a control loop iteration and responds to them. A bug in a request's code fails that request and
 * nothing else.
 */
final class RequestPlanner {
    private static final String SAFE_MODE =
            "the leader runs in safe mode, which serves only reads, backups and rm: restart its stackd without --safe-mode";

    private final Quarantines quarantines;
    private final Optional<SafeMode> safeMode;
    private final ContentBudget budget = ContentBudget.ofThisProcess();

    RequestPlanner(Quarantines quarantines, Optional<SafeMode> safeMode) {
        this.quarantines = quarantines;
        this.safeMode = safeMode;
    }

    /** Responds to the retry of a request that was applied before. */
    <T> void respondToRetry(Message.Submission<T> submission, RequestResult result) {
        respond(submission, () -> submission.request().replyToRetry(result));
    }

    <T> void plan(Message.Submission<T> submission, LoopIteration iteration, Request.Context context) {
        if (safeMode.filter(mode -> !mode.permits(submission.request())).isPresent()) {
            refuse(submission, RequestError.of(RequestError.Kind.CONFLICT, SAFE_MODE));
            return;
        }
        Bug.catching(() -> add(submission, iteration, context))
                .ifPresent(bug -> fail(submission, "nothing was changed", bug));
    }

    private <T> void add(Message.Submission<T> submission, LoopIteration iteration, Request.Context context) {
        Function<List<Change>, Optional<RequestError>> forbidden =
                changes -> PolicyRefusals.ofRequest(submission.principal(), iteration.draft(), changes);
        switch (HazardGate.decide(submission.request(), iteration.draft(), context, forbidden)) {
            case Request.Planned.Refused<T>(var refusal) -> refuse(submission, refusal);
            case Request.Planned.Accepted<T>(var changes, var reply) ->
                forbidden
                        .apply(changes)
                        .or(() -> budget.refusal(iteration.draft(), changes))
                        .or(() -> ImageCatalog.refusal(iteration.draft(), changes)
                                .map(cause -> RequestError.of(RequestError.Kind.INVALID, cause)))
                        .ifPresentOrElse(
                                refusal -> refuse(submission, refusal),
                                () -> accept(submission, iteration, changes, reply));
        }
    }

    private <T> void accept(
            Message.Submission<T> submission,
            LoopIteration iteration,
            List<Change> changes,
            Function<Revision, T> reply) {
        var id = submission.request().id();
        var reason = submission.request().reason();
        var caller = submission.principal().name();
        iteration.add(reason, SpecPolicy.withScope(submission.principal().grant(), iteration.draft(), changes), caller);
        iteration.recordResult(id);
        iteration.whenDone((revision, cause) -> {
            if (revision == null) {
                submission.outcome().complete(new Outcome.Unknown<>(cause));
            } else {
                if (!caller.isEmpty() && !changes.stream().allMatch(CommandOrder::isBookkeeping)) {
                    AuditLog.changed(caller, reason, revision.value());
                }
                respond(submission, () -> reply.apply(revision));
            }
        });
        liftQuarantines(submission.request(), iteration.draft(), changes);
    }

    /**
     * A workload that an operator has changed is released from quarantine. If the bug persists, it is quarantined
     * again.
     */
    private void liftQuarantines(Request<?> request, ClusterState draft, List<Change> changes) {
        var revision = draft.revision().next();
        changes.forEach(change -> AffectedWorkloads.of(draft, change)
                .ifPresent(workload -> quarantines.recordChange(workload, revision)));
        if (request instanceof QuarantineRetry<?> retry) {
            StackPhase.find(draft, retry.stack(), false)
                    .ifPresent(stack -> quarantines.recordChange(new Workload.OfStack(stack.id()), revision));
        }
    }

    private <T> void respond(Message.Submission<T> submission, Supplier<T> reply) {
        Bug.catching(() -> submission.outcome().complete(new Outcome.Done<>(reply.get())))
                .ifPresent(bug -> fail(submission, "the change was applied, but the response could not be built", bug));
    }

    private void fail(Message.Submission<?> submission, String effect, Bug bug) {
        quarantines.record(Activity.REQUEST, reason(submission), bug);
        refuse(submission, RequestError.of(RequestError.Kind.INTERNAL, effect + ": " + bug.clientMessage()));
    }

    private static String reason(Message.Submission<?> submission) {
        return Bug.attempt(
                submission.request()::reason,
                _ -> submission.request().getClass().getSimpleName());
    }

    static <T> void refuse(Message.Submission<T> submission, RequestError refusal) {
        if (!submission.principal().name().isEmpty()) {
            AuditLog.refused(submission.principal().name(), reason(submission), refusal.auditText());
        }
        submission.outcome().complete(new Outcome.Refused<>(refusal));
    }
}
