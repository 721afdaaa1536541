package io.stackctl.view;

import io.stackctl.cluster.NetworkId;
import io.stackctl.cluster.NodeId;
import io.stackctl.cluster.Revision;
import io.stackctl.cluster.Table;
import java.util.ArrayList;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * The revisions at which the inputs of desired node states last changed. Most transactions concern few nodes, and this
 * identifies the others without computing their desired states. It may report a change that has no effect, but never
 * misses one.
 *
 * @param shared the last change that may concern every node
 * @param nodes later changes to a node or its tasks
 * @param networks later changes to a network, its DNS zone or its addresses
 */
public record LastChanges(Revision shared, Table<NodeId, Revision> nodes, Table<NetworkId, Revision> networks) {
    /** Anything may have changed in this revision. */
    public static LastChanges everything(Revision revision) {
        return new LastChanges(revision, Table.empty(), Table.empty());
    }

    /** Adds the changes of one transaction. */
    public LastChanges next(DesiredNodeStates before, DesiredNodeStates after) {
        var revision = after.state().revision();
        var changedNodes = new TreeSet<NodeId>();
        var changedNetworks = new TreeSet<NetworkId>();
        // When a node or network is removed, reset the tables, so that they do not keep entries for removed objects.
        var removed = new ArrayList<Object>();
        before.state().nodes().forEachChange(after.state().nodes(), (id, _) -> changedNodes.add(id), removed::add);
        before.state()
                .networks()
                .forEachChange(
                        after.state().networks(),
                        (id, network) -> {
                            changedNetworks.add(id);
                            // A node gets every network on which it has an address range for standalone containers, so
                            // a changed range affects the node.
                            changedNodes.addAll(network.ranges().keySet());
                            before.state()
                                    .networks()
                                    .get(id)
                                    .ifPresent(old ->
                                            changedNodes.addAll(old.ranges().keySet()));
                        },
                        removed::add);
        if (!removed.isEmpty() || affectsAllNodes(before, after)) {
            return everything(revision);
        }
        collect(before.byNode(), after.byNode(), changedNodes);
        collectNetworks(before.common(), after.common(), changedNetworks);
        return new LastChanges(
                shared, withRevision(nodes, changedNodes, revision), withRevision(networks, changedNetworks, revision));
    }

    /** Whether the node's desired state or registry credentials may have changed after the revision of {@code known}. */
    public boolean concern(DesiredNodeState known) {
        var since = known.revision();
        return shared.compareTo(since) > 0 || isAfter(nodes, known.node(), since) || concernNetworks(known);
    }

    /** Omits the networks that last changed in this revision or earlier, which makes {@link #concern} cheaper. */
    public LastChanges after(Revision revision) {
        var later = new TreeMap<NetworkId, Revision>();
        networks.forEach((network, changed) -> {
            if (changed.compareTo(revision) > 0) {
                later.put(network, changed);
            }
        });
        return new LastChanges(shared, nodes, TableMap.tableOf(later));
    }

    private boolean concernNetworks(DesiredNodeState known) {
        Map<NetworkId, DnsZone> zones = known.zones();
        var candidates =
                networks.size() < zones.size() ? networks.keys().filter(zones::containsKey) : zones.keySet().stream();
        return candidates.anyMatch(network -> isAfter(networks, network, known.revision()));
    }

    @SuppressWarnings("ReferenceEquality") // An equal but distinct object only costs an extra comparison per node.
    private static boolean affectsAllNodes(DesiredNodeStates before, DesiredNodeStates after) {
        return before.common().nodes() != after.common().nodes()
                || !before.frontends().equals(after.frontends())
                || !before.state().logins().equals(after.state().logins())
                || !before.state()
                        .settings()
                        .equalsExceptLastSubnet(after.state().settings());
    }

    /** Adds the networks whose DNS zone or addresses differ. */
    static void collectNetworks(SharedNodeState before, SharedNodeState after, Set<NetworkId> changed) {
        collect(before.zones().byNetwork(), after.zones().byNetwork(), changed);
        collect(before.endpoints().byNetwork(), after.endpoints().byNetwork(), changed);
        collect(before.services().byNetwork(), after.services().byNetwork(), changed);
    }

    private static <K extends Comparable<K>, V> void collect(Table<K, V> before, Table<K, V> after, Set<K> changed) {
        before.forEachChange(after, (key, _) -> changed.add(key), changed::add);
    }

    private static <K extends Comparable<K>> Table<K, Revision> withRevision(
            Table<K, Revision> table, Set<K> keys, Revision revision) {
        var next = table;
        for (var key : keys) {
            next = next.with(key, revision);
        }
        return next;
    }

    private static <K extends Comparable<K>> boolean isAfter(Table<K, Revision> table, K key, Revision since) {
        return table.get(key).filter(changed -> changed.compareTo(since) > 0).isPresent();
    }
}
