package io.stackctl.plan;

import io.stackctl.cluster.ClusterState;
import io.stackctl.cluster.Network;
import io.stackctl.cluster.SpecKey;
import io.stackctl.cluster.StackRevision;
import java.util.Collection;
import java.util.List;

/** Finds the networks that a rollback cannot restore. A revision stores only network IDs, not their settings. */
final class RecreatedNetworks {
    private RecreatedNetworks() {}

    /** One reason for each network of the stack that the revision's services use and that was since recreated. */
    static List<Refusal> since(PlanDraft draft, StackRevision target) {
        return since(draft, target, target.services().values());
    }

    /** The same for one spec, since the last revision that ran it. Empty if no retained revision did. */
    static List<Refusal> since(PlanDraft draft, SpecKey key) {
        return draft.owner().flatMap(draft.state().stacks()::get).stream()
                .flatMap(stack -> stack.revisions().reversed().stream())
                .filter(revision -> revision.specs().contains(key))
                .findFirst()
                .map(revision -> since(draft, revision, List.of(key)))
                .orElse(List.of());
    }

    private static List<Refusal> since(PlanDraft draft, StackRevision target, Collection<SpecKey> specs) {
        ClusterState state = draft.state();
        boolean allRemain = target.networks().stream()
                .allMatch(id -> state.networks()
                        .get(id)
                        .filter(network -> !network.removing())
                        .isPresent());
        if (allRemain) {
            return List.of();
        }
        return specs.stream()
                .flatMap(key -> state.spec(key).networks().stream())
                .flatMap(attachment -> Owners.network(state, attachment.network()).stream())
                .filter(network ->
                        draft.owns(network.stack()) && !target.networks().contains(network.id()))
                .map(Network::name)
                .distinct()
                .<Refusal>map(name -> new Refusal.UnfitOption(
                        name,
                        "it was recreated after revision " + target.number()
                                + ", so a rollback cannot restore its settings; deploy that revision's compose files,"
                                + " and rename the network if it is in use"))
                .toList();
    }
}
