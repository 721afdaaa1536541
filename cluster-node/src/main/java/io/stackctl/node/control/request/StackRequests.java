package io.stackctl.node.control.request;

import io.stackctl.cluster.Change;
import io.stackctl.cluster.ClusterState;
import io.stackctl.cluster.RequestId;
import io.stackctl.cluster.RequestResult;
import io.stackctl.cluster.Revision;
import io.stackctl.cluster.SealedLogin;
import io.stackctl.cluster.reason.RevisionOrigin;
import io.stackctl.node.control.loop.CronEvaluator;
import io.stackctl.node.control.loop.RandomIds;
import io.stackctl.node.control.loop.Request;
import io.stackctl.node.control.loop.RequestError;
import io.stackctl.node.control.loop.Risk;
import io.stackctl.plan.Checkout;
import io.stackctl.plan.Consent;
import io.stackctl.plan.Contents;
import io.stackctl.plan.DeployOptions;
import io.stackctl.plan.Hazard;
import io.stackctl.plan.PlanContext;
import io.stackctl.plan.PlanStep;
import io.stackctl.plan.Planned;
import io.stackctl.plan.Refusal;
import io.stackctl.plan.ReportedInputs;
import io.stackctl.plan.RollbackOptions;
import io.stackctl.plan.StackPlan;
import io.stackctl.plan.StackPlanner;
import io.stackctl.plan.StackRemoval;
import io.stackctl.plan.StackRollback;
import io.stackctl.release.RollbackIntent;
import io.stackctl.spec.Immutable;
import io.stackctl.spec.StackSpec;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.stream.Stream;

/** Requests that deploy and remove whole stacks. Each request is one atomic transaction. */
public final class StackRequests {
    private StackRequests() {}

    /**
     * The result of a deploy. The plan is empty for a retry of a completed request.
     *
     * @param before the state that the plan was computed from, at the time of the plan
     */
    public record Deployed(
            Revision revision,
            Optional<StackPlan> plan,
            Optional<ClusterState> before,
            Optional<Instant> firstAppliedAt) {
        static Deployed ofRetry(RequestResult result) {
            return new Deployed(result.revision(), Optional.empty(), Optional.empty(), Optional.of(result.at()));
        }
    }

    /**
     * Deploys a stack.
     *
     * @param logins the registry credentials to store, by service and registry
     * @param observed the hazards that only the nodes can see
     */
    public record Deploy(
            RequestId id,
            StackSpec stack,
            Contents contents,
            SortedMap<String, SortedMap<String, SealedLogin>> logins,
            DeployOptions options,
            String author,
            String message,
            Optional<String> gitRevision,
            RevisionOrigin origin,
            DefaultRollbackOrders defaultOrders,
            Checkout checkout,
            List<Hazard> observed)
            implements Request<Deployed> {

        public Deploy withObserved(List<Hazard> hazards) {
            return new Deploy(
                    id,
                    stack,
                    contents,
                    logins,
                    options,
                    author,
                    message,
                    gitRevision,
                    origin,
                    defaultOrders,
                    checkout,
                    hazards);
        }

        @Override
        public String reason() {
            return "deploy " + stack.name();
        }

        @Override
        public Planned<Deployed> plan(ClusterState state, Context context) {
            var problem = stack.services().stream()
                    .flatMap(service -> service.schedule().flatMap(CronEvaluator::problem).stream())
                    .findFirst();
            if (problem.isPresent()) {
                return new Planned.Refused<>(RequestError.of(RequestError.Kind.INVALID, problem.get()));
            }
            var planContext =
                    new PlanContext(context.now(), context.ids(), author, message, gitRevision, origin, checkout);

            return planned(
                    withObservedHazards(
                            StackPlanner.deploy(state, effectiveStack(state), options, contents, planContext)),
                    state,
                    context.now(),
                    new Consent(options.accepted(), author).withLabelsOf(stack.services()),
                    logins);
        }

        /** Returns the exact plan that the deploy would apply to that state. */
        public io.stackctl.plan.Planned preview(ClusterState state) {
            return withObservedHazards(preview(state, effectiveStack(state), options));
        }

        private io.stackctl.plan.Planned withObservedHazards(io.stackctl.plan.Planned planned) {
            return planned instanceof io.stackctl.plan.Planned.Accepted(var plan)
                    ? new io.stackctl.plan.Planned.Accepted(
                            plan.withHazards(Stream.concat(plan.hazards().stream(), observed.stream())
                                    .toList()))
                    : planned;
        }

        private io.stackctl.plan.Planned preview(ClusterState state, StackSpec spec, DeployOptions chosen) {
            var planContext =
                    new PlanContext(state.at(), new RandomIds(), author, message, gitRevision, origin, checkout);
            return StackPlanner.plan(state, spec, chosen, contents, planContext);
        }

        private StackSpec effectiveStack(ClusterState state) {
            var unreviewed = new DeployOptions(
                    options.prune(),
                    true,
                    Optional.empty(),
                    options.onFailure(),
                    options.keep(),
                    options.canary(),
                    options.renewAnonymousVolumes(),
                    options.timeout(),
                    options.accepted(),
                    ReportedInputs.NONE,
                    options.start(),
                    options.forceRecreate());
            return defaultOrders.keepIfUnchanged(stack, state, trial -> preview(state, trial, unreviewed));
        }

        @Override
        public Deployed replyToRetry(RequestResult result) {
            return Deployed.ofRetry(result);
        }
    }

    private static Request.Planned<Deployed> planned(
            io.stackctl.plan.Planned planned,
            ClusterState before,
            Instant now,
            Consent consent,
            SortedMap<String, SortedMap<String, SealedLogin>> logins) {

        return switch (planned) {
            case io.stackctl.plan.Planned.Refused(var reasons) ->
                new Request.Planned.Refused<>(PlanRefusals.refusal(reasons));
            case io.stackctl.plan.Planned.Accepted(var plan) ->
                new Request.Planned.Accepted<>(
                                LoginChanges.addTo(before, plan.changes(), logins),
                                revision -> new Deployed(
                                        revision,
                                        Optional.of(plan),
                                        Optional.of(before.restoredAs(before.revision(), now)),
                                        Optional.empty()))
                        .with(new Risk(plan.hazards(), consent, plan.stack()));
        };
    }

    /** Rolls back a whole stack. */
    public record Rollback(
            RequestId id, String stack, RollbackIntent intent, String author, String message, RollbackOptions options)
            implements Request<Deployed> {

        @Override
        public String reason() {
            return "roll back " + stack;
        }

        /** What the rollback leaves of the release that it was meant to undo. {@code after} includes the rollback. */
        public Optional<Refusal.Declined> remainder(ClusterState after) {
            return switch (intent) {
                case RollbackIntent.Abort _, RollbackIntent.ToRevision _ -> Optional.empty();
                case RollbackIntent.Back _, RollbackIntent.BackFrom _ ->
                    StackRollback.remainder(after, stack, options.purpose());
            };
        }

        @Override
        public Planned<Deployed> plan(ClusterState state, Context context) {
            var planContext = new PlanContext(context.now(), context.ids(), author, message, Optional.empty());
            return planned(
                    StackRollback.forIntent(state, stack, intent, options, planContext),
                    state,
                    context.now(),
                    new Consent(options.accepted(), author),
                    Immutable.emptyMap());
        }

        @Override
        public Deployed replyToRetry(RequestResult result) {
            return Deployed.ofRetry(result);
        }
    }

    /** The removal of one stack and its objects. {@code steps} is empty if the stack did not exist. */
    public record Removal(String stack, Optional<List<PlanStep>> steps) {}

    /** The result of a removal, per stack. The list is empty for a retry of a completed request. */
    public record Removed(Revision revision, List<Removal> removals) {
        public Removed {
            removals = List.copyOf(removals);
        }
    }

    /**
     * Removes stacks. An unknown stack is reported and does not block the others; a refused removal fails the whole
     * request.
     */
    public record Remove(RequestId id, List<String> names, boolean dryRun) implements Request<Removed> {

        @Override
        public String reason() {
            return "remove " + String.join(", ", names);
        }

        @Override
        public Planned<Removed> plan(ClusterState state, Context context) {
            var changes = new ArrayList<Change>();
            var removals = new ArrayList<Removal>();
            var draft = state;
            for (var name : names) {
                switch (StackRemoval.plan(draft, name, context.now())) {
                    case StackRemoval.Outcome.Refused(var reasons) -> {
                        return new Planned.Refused<>(PlanRefusals.refusal(reasons));
                    }
                    case StackRemoval.Outcome.Nothing _ -> removals.add(new Removal(name, Optional.empty()));
                    case StackRemoval.Outcome.Removing(var steps, var removalChanges) -> {
                        removals.add(new Removal(name, Optional.of(steps)));
                        changes.addAll(removalChanges);
                        draft = draft.with(removalChanges);
                    }
                }
            }
            return new Planned.Accepted<>(dryRun ? List.of() : changes, revision -> new Removed(revision, removals));
        }

        @Override
        public Removed replyToRetry(RequestResult result) {
            return new Removed(result.revision(), List.of());
        }
    }
}
