package io.stackctl.node.control.request;

import io.stackctl.cluster.Change;
import io.stackctl.cluster.ClusterState;
import io.stackctl.cluster.RequestId;
import io.stackctl.cluster.RequestResult;
import io.stackctl.node.control.loop.Request;
import io.stackctl.node.control.loop.RequestError;
import io.stackctl.node.control.loop.Risk;
import io.stackctl.plan.Consent;
import io.stackctl.plan.NetworkPlans;
import io.stackctl.plan.PlainTextHazards;
import io.stackctl.plan.PlanContext;
import io.stackctl.plan.Planned;
import io.stackctl.spec.DnsName;
import io.stackctl.spec.NetworkSpec;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Requests that create and remove standalone networks. Rules and messages follow Docker. */
public final class NetworkRequests {
    private NetworkRequests() {}

    /** Creates a network. Returns its ID, or empty for a retry of a completed request. */
    public record Create(RequestId id, NetworkSpec spec, Consent consent) implements Request<Optional<String>> {

        @Override
        public String reason() {
            return "create network " + spec.name();
        }

        @Override
        public Planned<Optional<String>> plan(ClusterState state, Context context) {
            if (DnsName.tooLong(spec.name())) {
                return invalid("name must be " + DnsName.LONGEST + " characters or fewer");
            }
            if (!DnsName.valid(spec.name())) {
                return invalid("name must be valid as a DNS name component");
            }
            var planContext = new PlanContext(context.now(), context.ids(), "", "", Optional.empty());
            return switch (NetworkPlans.create(state, spec, planContext)) {
                case NetworkPlans.Outcome.Refused(var refusal) ->
                    new Planned.Refused<>(PlanRefusals.refusal(List.of(refusal)));
                case NetworkPlans.Outcome.Accepted(var network, var changes) ->
                    new Planned.Accepted<>(
                                    changes, _ -> Optional.of(network.id().value()))
                            .with(new Risk(
                                    PlainTextHazards.ofNewNetworks(state, changes, state.with(changes)),
                                    consent.withLabelOf(spec),
                                    Risk.AcceptedBy.NETWORK_LABEL));
            };
        }

        private static Planned<Optional<String>> invalid(String message) {
            return new Planned.Refused<>(RequestError.of(RequestError.Kind.INVALID, message));
        }

        @Override
        public Optional<String> replyToRetry(RequestResult result) {
            return Optional.empty();
        }
    }

    /** Removes networks. Each failed removal gets its own error. */
    public record Remove(RequestId id, List<String> namesOrIds, boolean stepwise)
            implements Request<List<ContentRequests.Removal>> {

        @Override
        public String reason() {
            return "remove network " + String.join(", ", namesOrIds);
        }

        @Override
        public Planned<List<ContentRequests.Removal>> plan(ClusterState state, Context context) {
            var changes = new ArrayList<Change>();
            var removals = new ArrayList<ContentRequests.Removal>();
            var draft = state;
            for (var nameOrId : namesOrIds) {
                var current = draft;
                var outcome = Lookup.network(current, nameOrId)
                        .map(live -> NetworkPlans.remove(current, live, stepwise))
                        .orElseGet(() -> new NetworkPlans.Outcome.Refused(NetworkPlans.unknown(current, nameOrId)));
                switch (outcome) {
                    case NetworkPlans.Outcome.Refused(var refusal) ->
                        removals.add(new ContentRequests.Removal(nameOrId, Optional.of(refusal.message())));
                    case NetworkPlans.Outcome.Accepted(var _, var planned) -> {
                        removals.add(new ContentRequests.Removal(nameOrId, Optional.empty()));
                        changes.addAll(planned);
                        draft = draft.with(planned);
                    }
                }
            }
            return new Planned.Accepted<>(changes, _ -> List.copyOf(removals));
        }

        @Override
        public List<ContentRequests.Removal> replyToRetry(RequestResult result) {
            return ContentRequests.successfulRemovals(namesOrIds);
        }
    }
}
