package io.stackctl.node.control.loop;

import io.stackctl.cluster.Change;
import io.stackctl.cluster.ClusterState;
import io.stackctl.spec.Ipv4Address;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeSet;

/**
 * Assigns a transit address to each node that takes part in overlay networks. Other nodes use this address to forward
 * routing mesh traffic to the node's tasks.
 */
final class TransitAddresses {
    private TransitAddresses() {}

    /** Assigns addresses to nodes that have none, or whose address is outside the current range. */
    static List<Change> changes(ClusterState state) {
        var range = state.settings().dataPathRange();
        var withoutAddress = state.nodes()
                .values()
                .filter(node -> node.transit().filter(range::contains).isEmpty()
                        && node.description().dataPath().isPresent())
                .toList();
        if (withoutAddress.isEmpty()) {
            return List.of();
        }
        var taken = new TreeSet<Ipv4Address>();
        state.nodes().forEach(node -> node.transit().ifPresent(taken::add));
        var changes = new ArrayList<Change>();
        var address = range.first();
        for (var node : withoutAddress) {
            while (!taken.add(address)) {
                address = address.plus(1);
            }
            if (!address.equals(range.broadcast()) && range.contains(address)) {
                changes.add(new Change.PutNode(node.with(address)));
            }
        }
        return List.copyOf(changes);
    }
}
