package io.stackctl.plan;

import io.stackctl.cluster.Change;
import io.stackctl.cluster.Network;
import io.stackctl.spec.Immutable;
import io.stackctl.spec.NetworkAttachment;
import io.stackctl.spec.NetworkSpec;
import io.stackctl.spec.PortSpec;
import io.stackctl.spec.ServiceSpec;
import java.util.List;
import java.util.Optional;

/**
 * The network on which load balancers reach the tasks of a service that publishes ports but has no network. It belongs
 * to no stack, is created on first use, and is never removed.
 */
final class IngressNetwork {
    private IngressNetwork() {}

    /** Attaches the spec to the ingress network if it needs it. */
    static ServiceSpec attachIfNeeded(PlanDraft draft, ServiceSpec spec) {
        boolean publishes = spec.ports().stream().anyMatch(port -> port.mode() == PortSpec.PublishMode.INGRESS);
        if (!publishes || !spec.networks().isEmpty()) {
            return spec;
        }
        if (Owners.network(draft.state(), NetworkSpec.INGRESS).isEmpty()) {
            draft.changes.add(new Change.PutNetwork(network(draft)));
        }
        return spec.withNetworks(
                List.of(new NetworkAttachment(NetworkSpec.INGRESS, List.of(), Immutable.emptyMap(), Optional.empty())));
    }

    private static Network network(PlanDraft draft) {
        return NetworkPlans.newNetwork(
                new NetworkSpec(
                        NetworkSpec.INGRESS,
                        "overlay",
                        Immutable.emptyMap(),
                        false,
                        false,
                        Immutable.emptyMap(),
                        List.of()),
                Optional.empty(),
                draft.context());
    }
}
