package io.stackctl.view;

import io.stackctl.cluster.NetworkId;
import io.stackctl.cluster.NetworkIndex;
import io.stackctl.cluster.NodeId;
import io.stackctl.cluster.Table;
import io.stackctl.cluster.TaskKey;
import io.stackctl.spec.Ipv4Address;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.function.BiFunction;

/** Assembles the desired state of one node from the views that all nodes share. */
final class NodeStateAssembler {
    private static final BiFunction<DesiredNodeStates, DesiredNodeStates, ChangedNetworks> CHANGED_NETWORKS =
            ChangedNetworks::between;

    private final DesiredNodeStates views;
    private final NodeId node;
    private final Table<TaskKey, TaskAssignment> tasks;
    private final boolean supportsVirtualIps;
    private Table<NetworkId, NetworkAssignment> networks = Table.empty();
    private Table<NetworkId, DnsZone> zones = Table.empty();
    private Table<NetworkId, Table<Ipv4Address, String>> endpoints = Table.empty();
    private Table<NetworkId, Table<Ipv4Address, List<Ipv4Address>>> virtualIps = Table.empty();

    /**
     * The networks that differ between two states.
     *
     * @param reconfigured those that may also have other settings on the nodes that already had them
     * @param anyAttachable whether one of them has or had address ranges, which nodes get without a task
     */
    private record ChangedNetworks(Set<NetworkId> ids, Set<NetworkId> reconfigured, boolean anyAttachable) {
        static ChangedNetworks between(DesiredNodeStates before, DesiredNodeStates after) {
            Set<NetworkId> ids = new LinkedHashSet<>();
            before.state().networks().forEachChange(after.state().networks(), (id, _) -> ids.add(id), ids::add);
            boolean anyAttachable = ids.stream().anyMatch(id -> hasRanges(before, id) || hasRanges(after, id));
            Set<NetworkId> reconfigured = new LinkedHashSet<>(ids);
            reconfigured.removeIf(id -> onlyGainedAddresses(before, after, id));
            LastChanges.collectNetworks(before.common(), after.common(), ids);
            return new ChangedNetworks(ids, reconfigured, anyAttachable);
        }

        private static boolean onlyGainedAddresses(DesiredNodeStates before, DesiredNodeStates after, NetworkId id) {
            var old = before.state().networks().get(id).orElse(null);
            var current = after.state().networks().get(id).orElse(null);
            return old != null
                    && current != null
                    && current.gateways().entrySet().containsAll(old.gateways().entrySet())
                    && current.with(old.gateways(), old.lastGiven()).equals(old);
        }

        private static boolean hasRanges(DesiredNodeStates views, NetworkId id) {
            return views.state()
                    .networks()
                    .get(id)
                    .filter(network -> !network.ranges().isEmpty())
                    .isPresent();
        }
    }

    NodeStateAssembler(DesiredNodeStates views, NodeId node) {
        this.views = views;
        this.node = node;
        this.tasks = views.byNode().get(node).orElse(Table.empty());
        this.supportsVirtualIps = views.state()
                .nodes()
                .get(node)
                .filter(found -> found.description().serviceAddresses())
                .isPresent();
    }

    DesiredNodeState fromScratch() {
        networkIds().forEach(this::put);
        return build();
    }

    /** Computes only the networks that differ from {@code before}, in which the node had the state {@code known}. */
    DesiredNodeState from(DesiredNodeStates before, DesiredNodeState known, Comparisons comparisons) {
        boolean sameNodeAndSettings =
                before.state().nodes().get(node).equals(views.state().nodes().get(node))
                        && before.state()
                                .settings()
                                .equalsExceptLastSubnet(views.state().settings());
        if (!sameNodeAndSettings) {
            return fromScratch();
        }
        networks = TableMap.tableOf(known.networks());
        zones = TableMap.tableOf(known.zones());
        endpoints = TableMap.tableOf(known.endpoints());
        virtualIps = TableMap.tableOf(known.services());
        var changed = comparisons.between(before, views, CHANGED_NETWORKS);
        for (var id : changed.ids().size() < zones.size()
                ? changed.ids()
                : known.zones().keySet()) {
            if (changed.ids().contains(id) && zones.contains(id)) {
                update(id, changed);
            }
        }
        var knownTasks = TableMap.tableOf(known.tasks());
        var readdressed = new ArrayList<TaskKey>();
        knownTasks.forEachChange(
                tasks,
                (old, current) -> old.addresses().equals(current.addresses()),
                (key, _) -> readdressed.add(key),
                readdressed::add);
        if (changed.anyAttachable() || readdressed.stream().anyMatch(knownTasks::contains)) {
            joinAndLeaveNetworks();
        } else {
            // A node that only gained tasks leaves no network.
            readdressed.forEach(
                    key -> tasks.get(key).orElseThrow().addresses().forEach(address -> put(address.network())));
        }
        return build();
    }

    private void joinAndLeaveNetworks() {
        var missing = networkIds();
        zones.forEach((id, _) -> {
            if (!missing.remove(id)) {
                remove(id);
            }
        });
        missing.forEach(this::put);
    }

    private Set<NetworkId> networkIds() {
        Set<NetworkId> ids = new LinkedHashSet<>();
        for (var task : tasks) {
            for (var address : task.addresses()) {
                ids.add(address.network());
            }
        }
        NetworkIndex.withRanges(views.state())
                .filter(network -> network.ranges().containsKey(node))
                .forEach(network -> ids.add(network.id()));
        return ids;
    }

    private void update(NetworkId id, ChangedNetworks changed) {
        if (changed.reconfigured().contains(id) || !networks.contains(id)) {
            put(id);
        } else {
            putAddresses(id, endpoints.contains(id));
        }
    }

    private void put(NetworkId id) {
        var network = Assignments.of(views.state(), id, node);
        networks = network.isPresent() ? networks.with(id, network.get()) : networks.without(id);
        putAddresses(id, network.flatMap(NetworkAssignment::tunnel).isPresent());
    }

    private void putAddresses(NetworkId id, boolean spansNodes) {
        var common = views.common();
        var zone = common.zones().of(id);
        endpoints = spansNodes ? endpoints.with(id, common.endpoints().of(id)) : endpoints.without(id);
        virtualIps = spansNodes ? virtualIps.with(id, common.services().of(id)) : virtualIps.without(id);
        zones = zones.with(id, supportsVirtualIps && spansNodes ? zone.toServices() : zone.toTasks());
    }

    private void remove(NetworkId id) {
        networks = networks.without(id);
        endpoints = endpoints.without(id);
        virtualIps = virtualIps.without(id);
        zones = zones.without(id);
    }

    private DesiredNodeState build() {
        return new DesiredNodeState(
                views.state().revision(),
                node,
                new TableMap<>(tasks),
                new TableMap<>(networks),
                new TableMap<>(zones),
                views.common().frontends(),
                new TableMap<>(endpoints),
                views.transit(node),
                new TableMap<>(virtualIps));
    }
}
