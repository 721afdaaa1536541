package io.stackctl.plan;

import io.stackctl.cluster.ClusterState;
import io.stackctl.cluster.Network;
import io.stackctl.cluster.NetworkEncryption;
import io.stackctl.cluster.Node;
import io.stackctl.cluster.Vxlan;
import io.stackctl.spec.NetworkSpec;
import java.util.List;
import java.util.Optional;

/** Validates encrypted networks and produces their warnings. */
final class EncryptionCheck {
    private static final int MAX_LISTED_NODES = 5;

    private EncryptionCheck() {}

    /**
     * Refuses an encrypted network if a service publishes the WireGuard port, because nodes would route each other's
     * WireGuard packets to its tasks.
     */
    static Optional<Refusal> checkPort(ClusterState state, NetworkSpec spec) {
        return NetworkEncryption.ofNew(state, spec) ? portConflict(state, spec) : Optional.empty();
    }

    private static Optional<Refusal> portConflict(ClusterState state, NetworkSpec spec) {
        return DataPathCheck.ofPort(state, state.settings().wireguardPort())
                .map(conflict -> new Refusal.UnfitOption(
                        spec.name(),
                        conflict
                                + ", but nodes need it for encrypted networks: publish a different port, or change the nodes' "
                                + "port with \"stackctl swarm update --wireguard-port\""));
    }

    /**
     * Checks a plan for a WireGuard port conflict. The plan may add the encrypted network, the service that publishes
     * the port, or both. A conflict that already existed is ignored.
     */
    static Optional<Refusal> checkPort(PlanDraft draft) {
        int port = draft.state().settings().wireguardPort();
        boolean published = draft.planned.stream()
                .anyMatch(planned -> DataPathCheck.publishes(planned.after(), port)
                        && planned.before()
                                .filter(before -> DataPathCheck.publishes(before, port))
                                .isEmpty());
        var after = draft.state().with(draft.changes);
        return Owners.networks(after)
                .filter(network -> NetworkEncryption.of(after, network))
                .filter(network ->
                        published || draft.state().networks().get(network.id()).isEmpty())
                .flatMap(network -> portConflict(after, network.spec()).stream())
                .findFirst();
    }

    /** Whether the only change that needs a new network is an {@code encrypted} option that says what is already so. */
    static boolean onlyRestates(ClusterState state, Network live, NetworkSpec wanted) {
        return wanted.encrypted()
                && NetworkEncryption.isRequested(wanted) == NetworkEncryption.of(state, live)
                && SpecDiff.between(live.spec().withoutEncryptionOption(), wanted.withoutEncryptionOption())
                        .fields()
                        .stream()
                        .noneMatch(FieldChange::replacesTasks);
    }

    /** {@code live} is empty if the network does not exist yet. */
    static Optional<String> warning(ClusterState state, NetworkSpec spec, Optional<Network> live) {
        boolean encrypted =
                live.flatMap(Network::vxlan).filter(Vxlan::encrypted).isPresent();
        if (!(encrypted || NetworkEncryption.isRequested(spec)) || state.nodes().size() < 2) {
            return Optional.empty();
        }
        if (live.flatMap(Network::vxlan).filter(vxlan -> !vxlan.encrypted()).isPresent()) {
            return Optional.of("network " + spec.name()
                    + ": traffic between nodes is not encrypted, because the network was created before the cluster "
                    + "supported encryption; to encrypt it, remove its services and the network, then deploy again");
        }
        var unsupported = state.nodes()
                .values()
                .filter(node -> node.description().engine().isPresent() && !node.encrypts())
                .toList();
        return unsupported.isEmpty()
                ? Optional.empty()
                : Optional.of(
                        unsupportedWarning(spec, unsupported, state.nodes().size()));
    }

    private static String unsupportedWarning(NetworkSpec spec, List<Node> unsupported, int nodeCount) {
        if (unsupported.size() == nodeCount) {
            return "network " + spec.name()
                    + " is encrypted, but no node has WireGuard: all of its tasks are scheduled on one node";
        }
        var names = unsupported.stream()
                .limit(MAX_LISTED_NODES)
                .map(node -> node.description().hostname())
                .toList();
        return "network " + spec.name() + " is encrypted: " + String.join(", ", names)
                + (unsupported.size() > MAX_LISTED_NODES
                        ? " and " + (unsupported.size() - MAX_LISTED_NODES) + " more"
                        : "")
                + (unsupported.size() == 1 ? " has" : " have")
                + " no WireGuard and cannot run new tasks on this network while other nodes have tasks on it";
    }
}
