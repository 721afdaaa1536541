package io.stackctl.reconcile;

import io.stackctl.cluster.Change;
import io.stackctl.cluster.ClusterState;
import io.stackctl.cluster.DataPath;
import io.stackctl.cluster.Network;
import io.stackctl.cluster.NetworkEncryption;
import io.stackctl.cluster.Vxlan;
import java.util.Optional;
import java.util.TreeSet;

/** Allocates a VXLAN ID to each network, which connects its bridges across nodes. */
final class VxlanIds {
    /** The Ethernet MTU. Containers never get a larger MTU, even if the network between the hosts supports it. */
    private static final int ETHERNET_MTU = 1500;

    private VxlanIds() {}

    static void allocate(TickDraft draft) {
        for (var network : draft.state().networks()) {
            if (network.vxlan().isEmpty()
                    && !network.removing()
                    && network.subnet().isPresent()
                    && network.spec().spansNodes()
                    && draft.reconciles(network.stack())) {
                findFreeId(draft.state())
                        .ifPresent(id ->
                                draft.put(new Change.PutNetwork(network.with(newVxlan(draft.state(), network, id)))));
            }
        }
    }

    /**
     * The search starts at a cluster-specific offset, because a host may run nodes of several clusters. The offset also
     * advances with the cluster revision, which only increases, so an ID is reused only long after every node has
     * removed the network that last used it.
     */
    private static Optional<Integer> findFreeId(ClusterState state) {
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

    private static Vxlan newVxlan(ClusterState state, Network network, int id) {
        boolean encrypted = NetworkEncryption.ofNew(state, network.spec());
        return new Vxlan(id, mtu(state, encrypted ? Vxlan.WIREGUARD_OVERHEAD : 0), encrypted);
    }

    /**
     * The overlay MTU that fits within the smallest MTU that the nodes currently report for overlay traffic. {@code
     * extraOverhead} is the additional overhead per packet.
     */
    private static int mtu(ClusterState state, int extraOverhead) {
        int smallest = ETHERNET_MTU;
        for (var node : state.nodes()) {
            smallest = Math.min(
                    smallest, node.description().dataPath().map(DataPath::mtu).orElse(ETHERNET_MTU));
        }
        return Math.max(Vxlan.LEAST_MTU, smallest - Vxlan.OVERHEAD - extraOverhead);
    }
}
