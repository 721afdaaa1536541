package io.stackctl.node.control.request;

import io.stackctl.cluster.Change;
import io.stackctl.cluster.ClusterState;
import io.stackctl.cluster.Progress;
import io.stackctl.cluster.RequestId;
import io.stackctl.cluster.RequestResult;
import io.stackctl.cluster.Revision;
import io.stackctl.cluster.SealedLogin;
import io.stackctl.cluster.Service;
import io.stackctl.cluster.ServiceId;
import io.stackctl.cluster.SpecKey;
import io.stackctl.cluster.SpecVersion;
import io.stackctl.node.control.loop.Request;
import io.stackctl.node.control.loop.RequestError;
import io.stackctl.node.control.loop.Risk;
import io.stackctl.plan.Consent;
import io.stackctl.plan.Owners;
import io.stackctl.plan.PlanContext;
import io.stackctl.plan.PlanStep;
import io.stackctl.plan.Planned;
import io.stackctl.plan.ServicePlans;
import io.stackctl.plan.StoppedServices;
import io.stackctl.spec.DnsName;
import io.stackctl.spec.Immutable;
import io.stackctl.spec.Namespace;
import io.stackctl.spec.ServiceSpec;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.function.Function;

/** Requests that create, update and remove individual services. Rules and messages follow Docker. */
public final class ServiceRequests {
    private ServiceRequests() {}

    /**
     * The result of a service request.
     *
     * @param service the service after the request; empty for a retry of a completed request
     */
    public record Result(
            Revision revision,
            Optional<Service> service,
            List<PlanStep> steps,
            boolean changed,
            List<String> warnings) {
        static Result ofRetry(RequestResult result) {
            return new Result(result.revision(), Optional.empty(), List.of(), true, List.of());
        }
    }

    public record Create(
            RequestId id,
            ServiceSpec spec,
            boolean partOfDeploy,
            boolean allowPending,
            SortedMap<String, SortedMap<String, SealedLogin>> logins,
            Consent consent)
            implements Request<Result> {
        @Override
        public String reason() {
            return "create service " + spec.name();
        }

        @Override
        public Planned<Result> plan(ClusterState state, Context context) {
            if (DnsName.tooLong(spec.name())) {
                return invalid("name must be " + DnsName.LONGEST + " characters or fewer");
            }
            if (!DnsName.valid(spec.name())) {
                return invalid("name must be valid as a DNS name component");
            }
            var outcome = ServicePlans.create(state, spec, allowPending, planContext(context));
            return planned(
                    outcome,
                    state,
                    Optional.of(spec),
                    false,
                    logins,
                    change -> risk(state, spec, change, partOfDeploy, consent));
        }

        @Override
        public Result replyToRetry(RequestResult result) {
            return Result.ofRetry(result);
        }
    }

    /**
     * Updates a service. With {@code recordNoOp}, an update that changes nothing still replaces the previous spec;
     * see {@link #recordNoOpUpdate}. {@code partOfDeploy} is set for a call of {@code docker stack deploy}.
     */
    public record Update(
            RequestId id,
            ServiceId service,
            SpecVersion basedOn,
            ServiceSpec spec,
            boolean start,
            boolean recordNoOp,
            boolean partOfDeploy,
            boolean allowPending,
            SortedMap<String, SortedMap<String, SealedLogin>> logins,
            Consent consent)
            implements Request<Result> {
        @Override
        public String reason() {
            return "update service " + spec.name();
        }

        @Override
        public Planned<Result> plan(ClusterState state, Context context) {
            var live = Lookup.service(state, service.value());
            if (live.isEmpty()) {
                return unknownServiceRefusal(state, spec.name());
            }
            if (!spec.name().equals(live.get().name())) {
                return invalid("renaming services is not supported");
            }
            var planContext = planContext(context);
            boolean held = partOfDeploy && StoppedServices.staysStoppedInStepwiseDeploy(state, live.get());
            var outcome = start && live.get().stopped() && !held
                    ? ServicePlans.updateAndStart(state, live.get(), basedOn, spec, allowPending, planContext)
                    : ServicePlans.update(state, live.get(), basedOn, spec, allowPending, planContext);
            return planned(
                    recordNoOpUpdate(live.get(), outcome),
                    state,
                    Optional.of(spec),
                    partOfDeploy,
                    logins,
                    change -> risk(state, spec, change, partOfDeploy, consent));
        }

        /**
         * As in swarm mode, an update that changes nothing still clears the status of a rollback, and with {@code
         * recordNoOp} makes the current spec the previous one. An unfinished rollout keeps its previous spec, because a failed rollout is rolled
         * back to that spec.
         */
        private ServicePlans.Outcome recordNoOpUpdate(Service live, ServicePlans.Outcome outcome) {
            boolean finished =
                    live.progress() instanceof Progress.Settled || live.progress() instanceof Progress.RolledBack;
            var after = (recordNoOp ? live.withPrevious(live.version()) : live).with(Progress.SETTLED);
            if (finished
                    && !after.equals(live)
                    && outcome instanceof ServicePlans.Outcome.Accepted(var _, var steps, var changes)
                    && changes.stream().noneMatch(Change.PutService.class::isInstance)) {
                var all = new ArrayList<>(changes);
                all.add(new Change.PutService(after));
                return new ServicePlans.Outcome.Accepted(after, steps, all);
            }
            return outcome;
        }

        @Override
        public Result replyToRetry(RequestResult result) {
            return Result.ofRetry(result);
        }
    }

    public record Rollback(RequestId id, String nameOrId, boolean keepSecrets, Consent consent)
            implements Request<Result> {
        @Override
        public String reason() {
            return "roll back service " + nameOrId;
        }

        @Override
        public Planned<Result> plan(ClusterState state, Context context) {
            return Lookup.service(state, nameOrId)
                    .map(live -> plan(state, live, context))
                    .orElseGet(() -> unknownServiceRefusal(state, nameOrId));
        }

        private Planned<Result> plan(ClusterState state, Service live, Context context) {
            var outcome = ServicePlans.rollback(state, live, keepSecrets, planContext(context));
            Optional<ServiceSpec> previous =
                    live.previous().flatMap(version -> state.specs().get(new SpecKey(live.id(), version)));
            String stack = Owners.name(state, live.stack()).orElse("");
            return planned(
                    outcome,
                    state,
                    previous,
                    false,
                    Immutable.emptyMap(),
                    change -> new Risk(ServicePlans.rollbackHazards(state, live, change), consent, stack));
        }

        @Override
        public Result replyToRetry(RequestResult result) {
            return Result.ofRetry(result);
        }
    }

    /** Removes services. Each unknown service gets its own error. */
    public record Remove(RequestId id, List<String> namesOrIds) implements Request<List<ContentRequests.Removal>> {
        @Override
        public String reason() {
            return "remove service " + String.join(", ", namesOrIds);
        }

        @Override
        public Planned<List<ContentRequests.Removal>> plan(ClusterState state, Context context) {
            var changes = new ArrayList<Change>();
            var removals = new ArrayList<ContentRequests.Removal>();
            var draft = state;
            for (var nameOrId : namesOrIds) {
                var live = Lookup.service(draft, nameOrId);
                if (live.isEmpty()) {
                    var message = ServicePlans.unknown(state, nameOrId).message();
                    removals.add(new ContentRequests.Removal(nameOrId, Optional.of(message)));
                } else {
                    var planned = ServicePlans.remove(draft, live.get(), planContext(context));
                    removals.add(new ContentRequests.Removal(nameOrId, Optional.empty()));
                    changes.addAll(planned);
                    draft = draft.with(planned);
                }
            }
            return new Planned.Accepted<>(changes, _ -> List.copyOf(removals));
        }

        @Override
        public List<ContentRequests.Removal> replyToRetry(RequestResult result) {
            return ContentRequests.successfulRemovals(namesOrIds);
        }
    }

    private static PlanContext planContext(Request.Context context) {
        return new PlanContext(context.now(), context.ids(), "", "", Optional.empty());
    }

    private static Request.Planned<Result> planned(
            ServicePlans.Outcome outcome,
            ClusterState before,
            Optional<ServiceSpec> requested,
            boolean partOfDeploy,
            SortedMap<String, SortedMap<String, SealedLogin>> logins,
            Function<ServicePlans.Outcome.Accepted, Risk> risk) {
        return switch (outcome) {
            case ServicePlans.Outcome.Refused(var reasons) ->
                new Request.Planned.Refused<>(PlanRefusals.refusal(reasons));
            case ServicePlans.Outcome.Accepted accepted -> {
                var warnings = ServicePlans.warnings(before, requested.orElseThrow(), accepted, partOfDeploy);
                yield new Request.Planned.Accepted<>(
                                LoginChanges.addTo(before, accepted.changes(), logins),
                                revision -> new Result(
                                        revision,
                                        Optional.of(accepted.service()),
                                        accepted.steps(),
                                        !accepted.changes().isEmpty(),
                                        warnings))
                        .with(risk.apply(accepted));
            }
        };
    }

    private static Risk risk(
            ClusterState before,
            ServiceSpec spec,
            ServicePlans.Outcome.Accepted change,
            boolean partOfDeploy,
            Consent consent) {
        String stack = Owners.name(before, change.service().stack())
                .orElseGet(() -> spec.labels().getOrDefault(Namespace.LABEL, ""));
        return new Risk(
                ServicePlans.hazards(before, spec, change, partOfDeploy), consent.withLabelsOf(List.of(spec)), stack);
    }

    private static Request.Planned<Result> unknownServiceRefusal(ClusterState state, String nameOrId) {
        return new Request.Planned.Refused<>(PlanRefusals.refusal(List.of(ServicePlans.unknown(state, nameOrId))));
    }

    private static Request.Planned<Result> invalid(String message) {
        return new Request.Planned.Refused<>(RequestError.of(RequestError.Kind.INVALID, message));
    }
}
