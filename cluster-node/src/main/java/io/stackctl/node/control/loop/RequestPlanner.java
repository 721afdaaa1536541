package io.stackctl.node.control.loop;

import io.stackctl.cluster.Answered;
import io.stackctl.cluster.Change;
import io.stackctl.cluster.ClusterState;
import io.stackctl.cluster.Revision;
import io.stackctl.cluster.Workload;
import io.stackctl.node.control.containment.Activity;
import io.stackctl.node.control.containment.AffectedWorkloads;
import io.stackctl.node.control.containment.Bug;
import io.stackctl.node.control.containment.Quarantines;
import io.stackctl.node.trust.AuditLog;
import io.stackctl.plan.ImageCatalog;
import io.stackctl.policy.SpecPolicy;
import io.stackctl.view.StackPhase;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;

/** Adds requests to a turn and responds to them. A bug in a request's code fails that request and nothing else. */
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
    <T> void repeat(Message.Ask<T> ask, Answered answered) {
        respond(ask, () -> ask.request().again(answered));
    }

    <T> void plan(Message.Ask<T> ask, Turn turn, Request.Context context) {
        if (safeMode.filter(mode -> !mode.permits(ask.request())).isPresent()) {
            refuse(ask, Refusal.of(Refusal.Kind.CONFLICT, SAFE_MODE));
            return;
        }
        Bug.in(() -> add(ask, turn, context)).ifPresent(bug -> fail(ask, "nothing was changed", bug));
    }

    private <T> void add(Message.Ask<T> ask, Turn turn, Request.Context context) {
        var request = ask.request();
        switch (request.plan(turn.draft(), context)) {
            case Request.Planned.Refused<T>(var refusal) -> refuse(ask, refusal);
            case Request.Planned.Accepted<T>(var changes, var reply) ->
                PolicyRefusals.ofRequest(ask.principal(), turn.draft(), changes)
                        .or(() -> budget.refusal(turn.draft(), changes))
                        .or(() -> ImageCatalog.refusal(turn.draft(), changes)
                                .map(why -> Refusal.of(Refusal.Kind.INVALID, why)))
                        .ifPresentOrElse(refusal -> refuse(ask, refusal), () -> accept(ask, turn, changes, reply));
        }
    }

    private <T> void accept(Message.Ask<T> ask, Turn turn, List<Change> changes, Function<Revision, T> reply) {
        var id = ask.request().id();
        var reason = ask.request().reason();
        var caller = ask.principal().name();
        turn.add(reason, SpecPolicy.withScope(ask.principal().grant(), turn.draft(), changes), caller);
        turn.answer(id);
        turn.whenDone((revision, why) -> {
            if (revision == null) {
                ask.outcome().complete(new Outcome.Unknown<>(why));
            } else {
                if (!caller.isEmpty() && !changes.isEmpty()) {
                    AuditLog.changed(caller, reason, revision.value());
                }
                respond(ask, () -> reply.apply(revision));
            }
        });
        liftQuarantines(ask.request(), turn.draft(), changes);
    }

    /** A workload that an operator has changed gets a new attempt. If the bug persists, it is quarantined again. */
    private void liftQuarantines(Request<?> request, ClusterState draft, List<Change> changes) {
        var revision = draft.revision().next();
        changes.forEach(change ->
                AffectedWorkloads.of(draft, change).ifPresent(workload -> quarantines.changed(workload, revision)));
        if (request instanceof QuarantineRetry<?> retry) {
            StackPhase.find(draft, retry.stack(), false)
                    .ifPresent(stack -> quarantines.changed(new Workload.OfStack(stack.id()), revision));
        }
    }

    private <T> void respond(Message.Ask<T> ask, Supplier<T> reply) {
        Bug.in(() -> ask.outcome().complete(new Outcome.Done<>(reply.get())))
                .ifPresent(bug -> fail(ask, "the change was applied, but the response could not be built", bug));
    }

    private void fail(Message.Ask<?> ask, String effect, Bug bug) {
        quarantines.record(Activity.REQUEST, reason(ask), bug);
        refuse(ask, Refusal.of(Refusal.Kind.INTERNAL, effect + ": " + bug.forClient()));
    }

    private static String reason(Message.Ask<?> ask) {
        return Bug.attempt(ask.request()::reason, _ -> ask.request().getClass().getSimpleName());
    }

    static <T> void refuse(Message.Ask<T> ask, Refusal refusal) {
        if (!ask.principal().name().isEmpty()) {
            AuditLog.refused(ask.principal().name(), reason(ask), refusal.auditText());
        }
        ask.outcome().complete(new Outcome.Refused<>(refusal));
    }
}
