package io.stackctl.reconcile;

import io.stackctl.cluster.Change;
import io.stackctl.cluster.ClusterState;
import io.stackctl.cluster.DataPath;
import io.stackctl.cluster.Network;
import io.stackctl.cluster.Vxlan;
import java.util.Optional;
import java.util.TreeSet;

/** Joins the bridges that a network has on several nodes, by giving it a number in their tunnels. */
final class VxlanIds {
    /** Of an Ethernet frame; containers get no larger packets, whatever the machines between them take. */
    private static final int USUAL_MTU = 1500;

    private VxlanIds() {}

    static void give(Draft draft) {
        if (!draft.state().settings().joinsNodes()) {
            return;
        }
        for (var network : draft.state().networks()) {
            if (network.vxlan().isEmpty()
                    && !network.removing()
                    && network.subnet().isPresent()
                    && reachesNodes(network)
                    && draft.reconciles(network.stack())) {
                free(draft.state())
                        .ifPresent(
                                id -> draft.put(new Change.PutNetwork(network.with(made(draft.state(), network, id)))));
            }
        }
    }

    /** Whether networks of that kind are joined. */
    static boolean reachesNodes(Network network) {
        return switch (network.spec().driver()) {
            case "", "overlay", "bridge" -> true;
            default -> false;
        };
    }

    /**
     * Begins at a number of the cluster's own, for a machine may have nodes of several, and goes on with the revision, which only
     * grows: a number comes back long after the last node has forgotten the network that had it before.
     */
    private static Optional<Integer> free(ClusterState state) {
        var taken = new TreeSet<Integer>();
        for (var network : state.networks()) {
            network.vxlan().ifPresent(vxlan -> taken.add(vxlan.id()));
        }
        int count = Vxlan.LAST - Vxlan.FIRST + 1;
        long first = Math.floorMod(
                        state.settings().id().map(id -> id.value().hashCode()).orElse(0), count)
                + state.revision().value();
        for (int step = 0; step <= taken.size() && step < count; step++) {
            int id = Vxlan.FIRST + (int) ((first + step) % count);
            if (!taken.contains(id)) {
                return Optional.of(id);
            }
        }
        return Optional.empty();
    }

    private static Vxlan made(ClusterState state, Network network, int id) {
        boolean encrypted = state.settings().encrypts() && network.spec().encrypted();
        return new Vxlan(id, mtu(state, encrypted ? Vxlan.WIREGUARD_OVERHEAD : 0), encrypted);
    }

    /** What fits on the smallest way between nodes, as they know it now; {@code more}: that packets grow by. */
    private static int mtu(ClusterState state, int more) {
        int smallest = USUAL_MTU;
        for (var node : state.nodes()) {
            smallest = Math.min(
                    smallest, node.description().dataPath().map(DataPath::mtu).orElse(USUAL_MTU));
        }
        return Math.max(Vxlan.LEAST_MTU, smallest - Vxlan.OVERHEAD - more);
    }
}
