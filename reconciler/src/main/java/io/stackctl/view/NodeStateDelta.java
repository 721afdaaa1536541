package io.stackctl.view;

import io.stackctl.cluster.NetworkId;
import io.stackctl.cluster.Table;
import io.stackctl.cluster.TaskKey;
import io.stackctl.spec.Immutable;
import io.stackctl.spec.Ipv4Address;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.BiFunction;

/**
 * The changes that take a node from one desired state to the next.
 *
 * @param zones complete zones, except those covered by {@code names}
 * @param frontends all frontends, if any changed and the change is not covered by {@code ports}
 * @param endpoints addresses that are new or have moved to another node
 * @param removedEndpoints addresses that are no longer in use; those of a removed network are dropped with it
 * @param transit present if it changed; it is never removed while the node belongs to the cluster
 * @param services the changes to the tasks behind virtual IPs
 * @param names the changes to zones that the node already has
 * @param ports the changes to the frontends
 */
public record NodeStateDelta(
        SortedMap<TaskKey, TaskAssignment> tasks,
        SortedSet<TaskKey> removedTasks,
        SortedMap<NetworkId, NetworkAssignment> networks,
        SortedSet<NetworkId> removedNetworks,
        SortedMap<NetworkId, DnsZone> zones,
        SortedSet<NetworkId> removedZones,
        Optional<List<Frontend>> frontends,
        SortedMap<NetworkId, SortedMap<Ipv4Address, String>> endpoints,
        SortedMap<NetworkId, SortedSet<Ipv4Address>> removedEndpoints,
        Optional<Transit> transit,
        ServiceAddressDelta services,
        SortedMap<NetworkId, ZoneDelta> names,
        FrontendDelta ports) {
    private static final BiFunction<DnsZone, DnsZone, ZoneDelta> ZONE_DIFF = ZoneDelta::between;

    private static final BiFunction<List<Frontend>, List<Frontend>, Optional<FrontendDelta>> FRONTEND_DIFF =
            FrontendDelta::tryBetween;
    private static final BiFunction<Table<Ipv4Address, String>, Table<Ipv4Address, String>, AddressTableDelta<String>>
            ENDPOINT_DIFF = AddressTableDelta::between;

    public NodeStateDelta {
        tasks = Immutable.sorted((Map<TaskKey, TaskAssignment>) tasks);
        removedTasks = Immutable.sorted((Collection<TaskKey>) removedTasks);
        networks = Immutable.sorted((Map<NetworkId, NetworkAssignment>) networks);
        removedNetworks = Immutable.sorted((Collection<NetworkId>) removedNetworks);
        zones = Immutable.sorted((Map<NetworkId, DnsZone>) zones);
        removedZones = Immutable.sorted((Collection<NetworkId>) removedZones);
        endpoints = Immutable.sorted((Map<NetworkId, SortedMap<Ipv4Address, String>>) endpoints);
        removedEndpoints = Immutable.sorted((Map<NetworkId, SortedSet<Ipv4Address>>) removedEndpoints);
        names = Immutable.sorted((Map<NetworkId, ZoneDelta>) names);
    }

    /** {@code comparisons} is shared by all callers that send the same change to other nodes. */
    public static NodeStateDelta between(DesiredNodeState before, DesiredNodeState after, Comparisons comparisons) {
        return between(
                before,
                after,
                addedOrChanged(before.zones(), after.zones()),
                before.frontends().equals(after.frontends()) ? Optional.empty() : Optional.of(after.frontends()),
                comparisons,
                Immutable.emptyMap(),
                FrontendDelta.NONE);
    }

    /** Computes a smaller delta that contains only the changes within DNS zones and published ports. */
    public static NodeStateDelta inDetail(DesiredNodeState before, DesiredNodeState after) {
        return inDetail(before, after, Comparisons.UNCACHED);
    }

    /** {@code comparisons} is shared by all callers that send the same change to other nodes. */
    public static NodeStateDelta inDetail(DesiredNodeState before, DesiredNodeState after, Comparisons comparisons) {
        var zones = new TreeMap<NetworkId, DnsZone>();
        var names = new TreeMap<NetworkId, ZoneDelta>();
        TableMap.forEachReplaced(before.zones(), after.zones(), (network, zone) -> {
            var old = before.zones().get(network);
            if (old == null) {
                zones.put(network, zone);
            } else {
                names.put(network, comparisons.between(old, zone, ZONE_DIFF));
            }
        });
        names.values().removeIf(ZoneDelta::isEmpty);
        var ports = comparisons.between(before.frontends(), after.frontends(), FRONTEND_DIFF);
        return between(
                before,
                after,
                zones,
                ports.isEmpty() ? Optional.of(after.frontends()) : Optional.empty(),
                comparisons,
                names,
                ports.orElse(FrontendDelta.NONE));
    }

    private static NodeStateDelta between(
            DesiredNodeState before,
            DesiredNodeState after,
            SortedMap<NetworkId, DnsZone> zones,
            Optional<List<Frontend>> frontends,
            Comparisons comparisons,
            SortedMap<NetworkId, ZoneDelta> names,
            FrontendDelta ports) {
        var endpoints = new TreeMap<NetworkId, SortedMap<Ipv4Address, String>>();
        var removedAddresses = new TreeMap<NetworkId, SortedSet<Ipv4Address>>();
        TableMap.forEachReplaced(before.endpoints(), after.endpoints(), (network, current) -> {
            var old = before.endpoints().getOrDefault(network, Table.empty());
            comparisons.between(old, current, ENDPOINT_DIFF).addTo(network, endpoints, removedAddresses);
        });
        return new NodeStateDelta(
                addedOrChanged(before.tasks(), after.tasks()),
                removed(before.tasks(), after.tasks()),
                addedOrChanged(before.networks(), after.networks()),
                removed(before.networks(), after.networks()),
                zones,
                removed(before.zones(), after.zones()),
                frontends,
                endpoints,
                removedAddresses,
                after.transit()
                        .filter(current -> before.transit()
                                .filter(old -> old.equalTo(current, comparisons))
                                .isEmpty()),
                ServiceAddressDelta.between(before, after, comparisons),
                names,
                ports);
    }

    public boolean isEmpty() {
        return tasks.isEmpty()
                && removedTasks.isEmpty()
                && networks.isEmpty()
                && removedNetworks.isEmpty()
                && zones.isEmpty()
                && removedZones.isEmpty()
                && frontends.isEmpty()
                && endpoints.isEmpty()
                && removedEndpoints.isEmpty()
                && transit.isEmpty()
                && services.isEmpty()
                && names.isEmpty()
                && ports.isEmpty();
    }

    /** Returns the node's desired state after applying this delta. */
    public DesiredNodeState appliedTo(DesiredNodeState before, io.stackctl.cluster.Revision revision) {
        var newEndpoints = endpointsAfter(before);
        return new DesiredNodeState(
                revision,
                before.node(),
                merged(before.tasks(), tasks, removedTasks),
                merged(before.networks(), networks, removedNetworks),
                zonesAfter(before),
                ports.appliedTo(frontends.orElse(before.frontends())),
                newEndpoints,
                transit.or(before::transit),
                services.appliedTo(before, Immutable.sorted(newEndpoints.keySet())));
    }

    private SortedMap<NetworkId, DnsZone> zonesAfter(DesiredNodeState before) {
        var after = merged(before.zones(), zones, removedZones);
        names.forEach((network, delta) -> after.computeIfPresent(network, (_, zone) -> delta.appliedTo(zone)));
        return after;
    }

    private SortedMap<NetworkId, Table<Ipv4Address, String>> endpointsAfter(DesiredNodeState before) {
        var after = new TreeMap<>(before.endpoints());
        after.keySet().removeAll(removedNetworks);
        networks.forEach((id, network) -> {
            if (network.tunnel().isPresent()) {
                after.putIfAbsent(id, Table.empty());
            } else {
                after.remove(id);
            }
        });
        removedEndpoints.forEach((network, addresses) -> after.computeIfPresent(network, (_, table) -> {
            var remaining = table;
            for (var address : addresses) {
                remaining = remaining.without(address);
            }
            return remaining;
        }));
        endpoints.forEach((network, addresses) -> {
            var table = after.getOrDefault(network, Table.empty());
            for (var entry : addresses.entrySet()) {
                table = table.with(entry.getKey(), entry.getValue());
            }
            after.put(network, table);
        });
        return after;
    }

    private static <K extends Comparable<K>, V> SortedMap<K, V> addedOrChanged(
            SortedMap<K, V> before, SortedMap<K, V> after) {
        var put = new TreeMap<K, V>();
        TableMap.tableOf(before).forEachChange(TableMap.tableOf(after), put::put, _ -> {});
        return put;
    }

    private static <K extends Comparable<K>, V> SortedSet<K> removed(SortedMap<K, V> before, SortedMap<K, V> after) {
        var removed = new TreeSet<K>();
        TableMap.tableOf(before).forEachChange(TableMap.tableOf(after), (_, _) -> true, (_, _) -> {}, removed::add);
        return removed;
    }

    private static <K extends Comparable<K>, V> SortedMap<K, V> merged(
            SortedMap<K, V> before, SortedMap<K, V> put, SortedSet<K> removed) {
        var merged = new TreeMap<>(before);
        merged.putAll(put);
        merged.keySet().removeAll(removed);
        return merged;
    }
}
