package io.stackctl.view;

import io.stackctl.cluster.ClusterState;
import io.stackctl.cluster.NetworkId;
import io.stackctl.cluster.Service;
import io.stackctl.cluster.ServiceId;
import io.stackctl.cluster.Table;
import io.stackctl.spec.EndpointMode;
import io.stackctl.spec.Immutable;
import io.stackctl.spec.Ipv4Address;
import io.stackctl.spec.Namespace;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;

/** The DNS zones of all networks, computed once for all nodes. */
public record Zones(Table<NetworkId, Zone> byNetwork) {
    public static final Zones NONE = new Zones(Table.empty());

    private static final String TASKS_PREFIX = "tasks.";
    private static final Zone EMPTY = new Zone(new DnsZone(new TreeMap<>()), new DnsZone(new TreeMap<>()));

    /**
     * Two variants of the same zone, because not all nodes support virtual IPs.
     *
     * @param toTasks the variant for nodes that do not support virtual IPs
     * @param toServices the variant in which a service name resolves to its virtual IP, if it has one
     */
    public record Zone(DnsZone toTasks, DnsZone toServices) {}

    Zone of(NetworkId network) {
        return byNetwork.get(network).orElse(EMPTY);
    }

    /** Rebuilds the zones of the given networks. */
    Zones with(
            ClusterState state,
            Table<NetworkId, Table<ServiceId, SortedMap<String, List<Ipv4Address>>>> names,
            Collection<NetworkId> networks) {
        var next = byNetwork;
        for (var network : networks) {
            var byService = names.get(network).orElse(Table.empty());
            next = put(
                    next,
                    network,
                    zone(state, network, byService, of(network).toTasks().hosts()));
        }
        return new Zones(next);
    }

    /** Replaces the hosts of some networks. */
    Zones withHosts(SortedMap<NetworkId, Table<Ipv4Address, DnsHost>> changed) {
        var next = byNetwork;
        for (var entry : changed.entrySet()) {
            var zone = of(entry.getKey());
            var hosts = entry.getValue();
            if (!hosts.equals(zone.toTasks().hosts())) {
                next = put(
                        next,
                        entry.getKey(),
                        new Zone(
                                new DnsZone(zone.toTasks().names(), hosts),
                                new DnsZone(zone.toServices().names(), hosts)));
            }
        }
        return new Zones(next);
    }

    /** Keeps an equal zone as the same object, which makes later comparisons cheap. */
    private static Table<NetworkId, Zone> put(Table<NetworkId, Zone> zones, NetworkId network, Zone zone) {
        if (zone.equals(EMPTY)) {
            return zones.without(network);
        }
        return zones.get(network).equals(Optional.of(zone)) ? zones : zones.with(network, zone);
    }

    /**
     * Builds the DNS zone of a network. An alias that several services share resolves to all of them, except that tasks
     * resolve it within their own stack first. An alias never adds addresses to the record for another service's full
     * name.
     */
    private static Zone zone(
            ClusterState state,
            NetworkId network,
            Table<ServiceId, SortedMap<String, List<Ipv4Address>>> byService,
            Table<Ipv4Address, DnsHost> hosts) {
        var toTasks = new TreeMap<String, List<Ipv4Address>>();
        var toServices = new TreeMap<String, List<Ipv4Address>>();
        boolean shared = isShared(state, byService);
        var byFullName = new TreeMap<String, Service>();
        byService
                .keys()
                .flatMap(id -> state.services().get(id).stream())
                .forEach(service -> byFullName.put(service.name().toLowerCase(Locale.ROOT), service));
        byService.forEach((id, names) -> {
            var service = state.services().get(id);
            var stack = shared ? stack(state, service) : Optional.<String>empty();
            var address = service.flatMap(found -> virtualIp(state, found, network));
            var virtualIpNames = address.isPresent()
                    ? serviceNames(state, service.orElseThrow(), network)
                    : Immutable.<String>sorted(new TreeSet<>());
            names.forEach((name, tasks) -> {
                if (DnsZone.isReserved(name)) {
                    return;
                }
                var backends = virtualIpNames.contains(name) ? List.of(address.orElseThrow()) : tasks;
                var host = name.startsWith(TASKS_PREFIX) ? name.substring(TASKS_PREFIX.length()) : name;
                var fullName = service.map(Service::name).orElse("");
                var nameOwner = Optional.ofNullable(byFullName.get(host)).filter(_ -> !fullName.equalsIgnoreCase(host));
                if (nameOwner.isEmpty()) {
                    toTasks.merge(name, tasks, Zones::union);
                    toServices.merge(name, backends, Zones::union);
                }
                // A standalone service named db must not capture a stack's queries for that stack's own db service.
                stack.filter(stackName -> nameOwner.isEmpty()
                                || (!stack(state, nameOwner).equals(stack)
                                        && (!host.contains("_") || fullName.equalsIgnoreCase(stackName + "_" + host))))
                        .map(stackName -> DnsZone.ofStack(name, stackName))
                        .ifPresent(scopedName -> {
                            toTasks.merge(scopedName, tasks, Zones::union);
                            toServices.merge(scopedName, backends, Zones::union);
                        });
            });
        });
        for (var name : byFullName.keySet()) {
            toTasks.put(DnsZone.serviceKey(name), List.of());
            toServices.put(DnsZone.serviceKey(name), List.of());
        }
        for (var attached : AttachedContainers.on(state, network)) {
            for (var name : attached.names()) {
                if (DnsZone.isReserved(name)) {
                    continue;
                }
                // A standalone container must not take over a service's name.
                toTasks.putIfAbsent(name, List.of(attached.address()));
                toServices.putIfAbsent(name, List.of(attached.address()));
            }
        }
        return new Zone(new DnsZone(toTasks, hosts), new DnsZone(toServices, hosts));
    }

    /** Whether services of several stacks use the network. Standalone services together count as one more stack. */
    private static boolean isShared(
            ClusterState state, Table<ServiceId, SortedMap<String, List<Ipv4Address>>> byService) {
        return byService
                        .keys()
                        .map(id -> stack(state, state.services().get(id)))
                        .distinct()
                        .limit(2)
                        .count()
                > 1;
    }

    private static Optional<String> stack(ClusterState state, Optional<Service> service) {
        return service.flatMap(known -> Namespace.of(state.spec(known)));
    }

    /**
     * A service that was switched to {@code dnsrr} keeps its virtual IP for clients that cached it, but DNS
     * no longer returns it.
     */
    private static Optional<Ipv4Address> virtualIp(ClusterState state, Service service, NetworkId network) {
        return state.spec(service).endpointMode() == EndpointMode.VIP
                ? Optional.ofNullable(service.addresses().get(network))
                : Optional.empty();
    }

    private static SortedSet<String> serviceNames(ClusterState state, Service service, NetworkId network) {
        var spec = state.spec(service);
        var name = state.networks().get(network).orElseThrow().name();
        var names = new TreeSet<String>();
        for (var attachment : spec.networks()) {
            if (attachment.network().equals(name)) {
                names.addAll(attachment.names(spec.name()));
            }
        }
        return names;
    }

    private static List<Ipv4Address> union(List<Ipv4Address> first, List<Ipv4Address> second) {
        var all = new TreeSet<>(first);
        all.addAll(second);
        return List.copyOf(all);
    }
}
