package io.stackctl.reconcile;

import io.stackctl.cluster.Change;
import io.stackctl.cluster.Network;
import io.stackctl.cluster.Node;
import io.stackctl.cluster.Vxlan;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Allocates each node an address range on every attachable network. The node's engine assigns addresses from that range
 * to standalone containers without contacting a manager.
 */
final class AttachedRanges {
    private AttachedRanges() {}

    static void allocate(TickDraft draft) {
        for (var network : draft.state().networks()) {
            if (!network.spec().attachable()
                    || network.removing()
                    || network.vxlan().isEmpty()
                    || !draft.reconciles(network.stack())) {
                continue;
            }
            for (var node : draft.state().nodes()) {
                if (node.transit().isPresent()
                        && canReachOtherNodes(draft, network, node)
                        && !network.ranges().containsKey(node.id())
                        && !allocate(draft, network, node)) {
                    break;
                }
            }
        }
    }

    /** On a node without WireGuard, a container attached to an encrypted network would be isolated. */
    private static boolean canReachOtherNodes(TickDraft draft, Network network, Node node) {
        return node.encrypts()
                || draft.state().nodes().size() == 1
                || !network.vxlan().map(Vxlan::encrypted).orElse(false);
    }

    /** Returns false if the network has no free range or the tick has reached its change limit. */
    private static boolean allocate(TickDraft draft, Network found, Node node) {
        draft.addresses().load(draft.state(), List.of(found.id()));
        var network = draft.state().networks().get(found.id()).orElseThrow();
        var range = ReservedAddresses.reclaimFor(
                draft,
                network,
                reserved -> AddressUsage.isInUpperHalf(network, reserved),
                () -> draft.addresses().freeRange(network));
        if (range.isEmpty()) {
            return false;
        }
        var gateway = Optional.ofNullable(network.gateways().get(node.id()))
                .or(() -> ReservedAddresses.reclaimFor(
                        draft, network, () -> draft.addresses().gateway(network)));
        if (gateway.isEmpty()) {
            return false;
        }
        var ranges = new TreeMap<>(network.ranges());
        ranges.put(node.id(), range.get());
        var gateways = new TreeMap<>(network.gateways());
        gateways.put(node.id(), gateway.get());
        var next = network.with(gateways, network.lastGiven()).withRanges(ranges);
        if (!draft.put(new Change.PutNetwork(next))) {
            return false;
        }
        draft.addresses().markUsed(next, gateway.get());
        draft.addresses().markUsed(next, range.get());
        return true;
    }
}
