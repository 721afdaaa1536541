package io.stackctl.view;

import io.stackctl.cluster.ClusterState;
import io.stackctl.cluster.NetworkId;
import io.stackctl.cluster.Phase;
import io.stackctl.cluster.Service;
import io.stackctl.cluster.ServiceId;
import io.stackctl.cluster.Serving;
import io.stackctl.cluster.Slot;
import io.stackctl.cluster.Table;
import io.stackctl.cluster.Task;
import io.stackctl.cluster.TaskKey;
import io.stackctl.spec.Immutable;
import io.stackctl.spec.Ipv4Address;
import io.stackctl.spec.Namespace;
import io.stackctl.spec.ServiceSpec;
import io.stackctl.spec.project.ProjectLifecycle;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;

/** Updates the {@link DnsHost}s of each network from one state to the next, at a cost proportional to what changed. */
final class DnsHosts {
    private static final int SHORT_ID_LENGTH = 12;

    private final Zones zones;
    private final SortedMap<NetworkId, Table<Ipv4Address, DnsHost>> changed = new TreeMap<>();

    private DnsHosts(Zones zones) {
        this.zones = zones;
    }

    /** Rebuilds all hosts from the state. */
    static Zones of(Zones zones, ClusterState state) {
        var hosts = new DnsHosts(zones);
        zones.byNetwork().keys().forEach(network -> hosts.changed.put(network, Table.empty()));
        state.networks().keys().forEach(network -> hosts.addAttached(state, network));
        state.tasks().values().forEach(task -> hosts.add(state, task));
        return zones.withHosts(hosts.changed);
    }

    /**
     * Updates the hosts after a transaction.
     *
     * @param tasks the tasks that changed, or whose node changed
     * @param services the services that changed
     * @param attachedNetworks the networks whose standalone containers changed
     */
    static Zones next(
            Zones zones,
            ClusterState before,
            ClusterState after,
            Collection<TaskKey> tasks,
            Collection<ServiceId> services,
            Collection<NetworkId> attachedNetworks) {
        var touched = new TreeSet<>(tasks);
        for (var id : services) {
            if (!virtualIps(before, id).equals(virtualIps(after, id))) {
                after.tasks().of(id).forEach(task -> touched.add(task.key()));
            }
        }
        var hosts = new DnsHosts(zones);
        // One transaction can release an address and assign it again, so all removals come first.
        touched.forEach(key -> before.tasks().get(key).ifPresent(hosts::remove));
        for (var network : attachedNetworks) {
            AttachedContainers.on(before, network).forEach(container -> hosts.remove(network, container.address()));
            hosts.addAttached(after, network);
        }
        touched.forEach(key -> after.tasks().get(key).ifPresent(task -> hosts.add(after, task)));
        return zones.withHosts(hosts.changed);
    }

    /**
     * The virtual IPs through which starting tasks can be reached. With {@code x-park} there are none, because clients
     * wait for a healthy task instead.
     */
    private static SortedMap<NetworkId, Ipv4Address> virtualIps(ClusterState state, ServiceId id) {
        return state.services()
                .get(id)
                .filter(service -> state.spec(service).ports().stream()
                        .allMatch(port -> port.parkTimeout().isEmpty()))
                .map(Service::addresses)
                .orElse(Immutable.emptyMap());
    }

    private static boolean isListed(Task task) {
        return task.alive() && task.node().isPresent() && !task.addresses().isEmpty();
    }

    private void add(ClusterState state, Task task) {
        if (!isListed(task)) {
            return;
        }
        var spec = state.spec(task.spec());
        var name = TaskPlaceholders.containerName(spec.name(), task.slot(), task.id())
                .toLowerCase(Locale.ROOT);
        var shortId = task.status()
                .container()
                .map(id ->
                        id.substring(0, Math.min(SHORT_ID_LENGTH, id.length())).toLowerCase(Locale.ROOT));
        var aliases = Stream.of(shortId, TaskHostname.of(state, task, spec), composeName(task, spec))
                .flatMap(Optional::stream)
                .distinct()
                .toList();
        var stack = Namespace.of(spec).map(label -> label.toLowerCase(Locale.ROOT));
        var hostState = stateOf(task);
        var virtualIps = hostState == DnsHost.State.STARTING
                ? virtualIps(state, task.service())
                : Immutable.<NetworkId, Ipv4Address>emptyMap();
        for (var taskAddress : task.addresses()) {
            var virtualIp = Optional.ofNullable(virtualIps.get(taskAddress.network()));
            put(
                    taskAddress.network(),
                    taskAddress.address(),
                    new DnsHost(name, aliases, Optional.of(task.service()), stack, hostState, virtualIp));
        }
    }

    /** The container name that Compose generates, such as {@code shop-db-1}. */
    private static Optional<String> composeName(Task task, ServiceSpec spec) {
        if (!ProjectLifecycle.applies(spec) || !(task.slot() instanceof Slot.Replica(int number))) {
            return Optional.empty();
        }
        return Namespace.of(spec)
                .filter(stack -> spec.name().startsWith(stack + "_"))
                .map(stack -> stack + "-" + spec.name().substring(stack.length() + 1) + "-" + number)
                .map(name -> name.toLowerCase(Locale.ROOT));
    }

    private static DnsHost.State stateOf(Task task) {
        if (task.serving() instanceof Serving.InRotation) {
            return DnsHost.State.SERVING;
        }
        if (ServiceDnsNames.isStarting(task)) {
            return DnsHost.State.STARTING;
        }
        return task.occupiesSlot() && task.phase().compareTo(Phase.STARTING) < 0
                ? DnsHost.State.ASSIGNED
                : DnsHost.State.STOPPING;
    }

    private void addAttached(ClusterState state, NetworkId network) {
        for (var container : AttachedContainers.on(state, network)) {
            container.names().stream()
                    .findFirst()
                    .ifPresent(name -> put(
                            network,
                            container.address(),
                            new DnsHost(
                                    name,
                                    List.of(),
                                    Optional.empty(),
                                    Optional.empty(),
                                    DnsHost.State.SERVING,
                                    Optional.empty())));
        }
    }

    private void remove(Task task) {
        if (isListed(task)) {
            task.addresses().forEach(taskAddress -> remove(taskAddress.network(), taskAddress.address()));
        }
    }

    private void put(NetworkId network, Ipv4Address address, DnsHost host) {
        changed.put(network, hostsOn(network).with(address, host));
    }

    private void remove(NetworkId network, Ipv4Address address) {
        changed.put(network, hostsOn(network).without(address));
    }

    private Table<Ipv4Address, DnsHost> hostsOn(NetworkId network) {
        return changed.getOrDefault(network, zones.of(network).toTasks().hosts());
    }
}
