package io.stackctl.view;

import io.stackctl.cluster.Change;
import io.stackctl.cluster.ClusterState;
import io.stackctl.cluster.Network;
import io.stackctl.cluster.NetworkId;
import io.stackctl.cluster.NetworkIndex;
import io.stackctl.cluster.Node;
import io.stackctl.cluster.NodeId;
import io.stackctl.cluster.Service;
import io.stackctl.cluster.ServiceId;
import io.stackctl.cluster.Table;
import io.stackctl.cluster.Task;
import io.stackctl.cluster.TaskKey;
import io.stackctl.spec.Ipv4Address;
import io.stackctl.spec.project.ProjectLifecycle;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * The desired states of all nodes at one revision. Updated incrementally, so the cost depends on the transaction and on
 * the nodes that it affects, not on the size of the cluster.
 *
 * @param byNode the tasks of each node
 * @param names the DNS names by network, then by service
 * @param frontends the published ports by service
 * @param common the part that all nodes share
 */
public record Pictures(
        ClusterState state,
        Table<NodeId, Table<TaskKey, TaskAssignment>> byNode,
        Table<NetworkId, Table<ServiceId, SortedMap<String, List<Ipv4Address>>>> names,
        Table<ServiceId, List<Frontend>> frontends,
        Common common) {
    /** For nodes without overlay networking. */
    public Pictures(
            ClusterState state,
            Table<NodeId, Table<TaskKey, TaskAssignment>> byNode,
            Table<NetworkId, Table<ServiceId, SortedMap<String, List<Ipv4Address>>>> names,
            Table<ServiceId, List<Frontend>> frontends) {
        this(
                state,
                byNode,
                names,
                frontends,
                new Common(
                        Zones.NONE.with(state, names, names.keys().toList()),
                        Frontends.inOrder(frontends),
                        Endpoints.NONE,
                        TransitNodes.of(state),
                        ServiceAddresses.NONE));
    }

    /** Computes everything from the full state. Called once, when a manager starts or has loaded a snapshot. */
    public static Pictures of(ClusterState state) {
        return of(state, ViewGuard.NONE);
    }

    /**
     * Computes everything from the full state. {@code guard} can isolate a failure in the views of a single service.
     */
    public static Pictures of(ClusterState state, ViewGuard guard) {
        var tasks = Table.<NodeId, Table<TaskKey, TaskAssignment>>empty();
        var endpoints = Endpoints.NONE;
        for (var task : state.tasks().values().toList()) {
            tasks = GuardedViews.assigned(guard, tasks, state, task);
            endpoints = GuardedViews.with(guard, endpoints, state, task);
        }
        var services = ServiceAddresses.NONE;
        for (var service : state.services()) {
            services = GuardedViews.with(guard, services, state, service);
        }
        var joined = new TreeSet<NetworkId>();
        for (var node : state.nodes()) {
            var attached = AttachedContainers.of(state, node.id());
            endpoints = endpoints.with(state, node.id(), attached);
            attached.forEach(container -> joined.add(container.network()));
        }
        for (var network : state.networks()) {
            endpoints = endpoints.with(network.id(), NodeBridges.of(state, network.id()));
        }
        return new Pictures(state, tasks, Table.empty(), Table.empty())
                .withZones(DnsHosts.of(Zones.NONE, state))
                .withServices(
                        guard,
                        state.services().keys().toList(),
                        new TreeSet<>(),
                        joined,
                        endpoints,
                        TransitNodes.of(state),
                        services);
    }

    /**
     * Returns the desired node states after a transaction with these changes. Only the net result counts: a transaction
     * may change a task and then remove it together with its spec.
     */
    public Pictures next(ClusterState after, List<Change> changes) {
        return next(after, changes, ViewGuard.NONE);
    }

    /** Applies a transaction. {@code guard} can isolate a failure in the views of a single service. */
    public Pictures next(ClusterState after, List<Change> changes, ViewGuard guard) {
        var services = new TreeSet<ServiceId>();
        var tasks = new TreeSet<TaskKey>();
        var moved = new TreeSet<NodeId>();
        var networks = new TreeSet<NetworkId>();
        var deleted = new TreeSet<AssignedFile.ContentKey>();
        for (var change : changes) {
            switch (change) {
                case Change.PutTask(var task) -> tasks.add(task.key());
                case Change.RemoveTask(var key) -> tasks.add(key);
                case Change.PutSpec(var key, var _) -> {
                    if (state.specs().contains(key)) {
                        after.tasks().of(key.service()).forEach(task -> tasks.add(task.key()));
                    }
                }
                case Change.PutService(var service) -> {
                    services.add(service.id());
                    if (changesProjectSpec(after, service.id())) {
                        after.tasks().of(service.id()).forEach(task -> tasks.add(task.key()));
                    }
                }
                case Change.RemoveService(var id) -> services.add(id);
                case Change.PutNetwork(var network) -> networks.add(network.id());
                case Change.RemoveNetwork(var id) -> networks.add(id);
                case Change.PutNode(var node) -> moved.add(node.id());
                case Change.RemoveNode(var id) -> moved.add(id);
                case Change.RemoveSecret(var id) ->
                    deleted.add(new AssignedFile.ContentKey(AssignedFile.Kind.SECRET, id.value()));
                case Change.RemoveConfig(var id) ->
                    deleted.add(new AssignedFile.ContentKey(AssignedFile.Kind.CONFIG, id.value()));
                case Change.PutSettings _,
                        Change.PutTrust _,
                        Change.PutStack _,
                        Change.RemoveStack _,
                        Change.RemoveSpec _,
                        Change.PutSecret _,
                        Change.PutConfig _,
                        Change.PutLogins _,
                        Change.RemoveLogins _,
                        Change.PutAnswer _,
                        Change.PutQuarantine _,
                        Change.RemoveQuarantine _,
                        Change.PutVolume _,
                        Change.RemoveVolume _,
                        Change.PutImage _,
                        Change.RemoveImage _,
                        Change.PutWebhook _,
                        Change.RemoveWebhook _,
                        Change.PutBackupRepository _,
                        Change.RemoveBackupRepository _,
                        Change.PutBackupStatus _,
                        Change.RemoveBackupStatus _,
                        Change.RemoveAnswers _,
                        Change.NoteUse _ -> {}
            }
        }
        tasks.addAll(mounting(deleted));
        services.addAll(renamed(after, networks));
        var bridged = NodeBridges.changed(state, after, networks, moved);
        var joined = new TreeSet<NetworkId>();
        var attached = attached(withoutBridges(bridged), after, moved, joined);
        moved.removeIf(node -> Endpoints.address(state, node).equals(Endpoints.address(after, node))
                && transit(state, node).equals(transit(after, node))
                && TransitNodes.isDown(state, node) == TransitNodes.isDown(after, node)
                && TransitNodes.key(state, node).equals(TransitNodes.key(after, node))
                && TransitNodes.hasIpv6(state, node) == TransitNodes.hasIpv6(after, node)
                && TaskHostname.unchanged(state, after, node));
        for (var node : moved) {
            byNode.get(node).ifPresent(placed -> placed.keys().forEach(tasks::add));
        }
        var restated = new TreeSet<>(services);
        tasks.forEach(key -> services.add(key.service()));
        var placed = byNode;
        for (var key : tasks) {
            var task = after.tasks().get(key);
            placed = without(placed, key, task.flatMap(Task::node));
            placed = task.isPresent() ? GuardedViews.assigned(guard, placed, after, task.get()) : placed;
        }
        return new Pictures(after, placed, names, frontends, common)
                .withZones(DnsHosts.next(common.zones(), state, after, tasks, restated, joined))
                .withServices(
                        guard,
                        services,
                        restated,
                        joined,
                        withBridges(endpoints(guard, attached, after, tasks), after, bridged),
                        moved.isEmpty() ? common.nodes() : TransitNodes.of(after),
                        addresses(guard, after, services));
    }

    /** The assignments of a project's tasks include settings of their service's current spec. */
    private boolean changesProjectSpec(ClusterState after, ServiceId id) {
        var was = state.services().get(id).map(Service::spec);
        var is = after.services().get(id).map(Service::spec);
        return !was.equals(is)
                && (is.flatMap(after.specs()::get)
                                .filter(ProjectLifecycle::applies)
                                .isPresent()
                        || was.flatMap(state.specs()::get)
                                .filter(ProjectLifecycle::applies)
                                .isPresent()
                        || after.tasks()
                                .of(id)
                                .values()
                                .anyMatch(task -> after.specs()
                                        .get(task.spec())
                                        .filter(ProjectLifecycle::applies)
                                        .isPresent()));
    }

    /** Tasks that have ended stay assigned, and may outlive their secrets and configs. */
    private List<TaskKey> mounting(Collection<AssignedFile.ContentKey> contents) {
        return contents.isEmpty()
                ? List.of()
                : byNode.values()
                        .flatMap(Table::values)
                        .filter(task ->
                                task.files().stream().map(AssignedFile::content).anyMatch(contents::contains))
                        .map(TaskAssignment::key)
                        .toList();
    }

    private Pictures withZones(Zones zones) {
        return new Pictures(
                state,
                byNode,
                names,
                frontends,
                new Common(zones, common.frontends(), common.endpoints(), common.nodes(), common.services()));
    }

    /** As with task addresses, all old virtual IPs are removed first. */
    private ServiceAddresses addresses(ViewGuard guard, ClusterState after, SortedSet<ServiceId> touched) {
        var next = common.services();
        for (var id : touched) {
            next = state.services().get(id).map(next::without).orElse(next);
        }
        for (var id : touched) {
            var put = next;
            next = after.services()
                    .get(id)
                    .map(service -> GuardedViews.with(guard, put, after, service))
                    .orElse(next);
        }
        return next;
    }

    /**
     * Updates the endpoints with the standalone containers that these nodes now report.
     *
     * @param joined collects the networks whose DNS names may have changed
     */
    private Endpoints attached(
            Endpoints before, ClusterState after, SortedSet<NodeId> nodes, SortedSet<NetworkId> joined) {
        var next = before;
        for (var node : nodes) {
            var was = AttachedContainers.of(state, node);
            var is = AttachedContainers.of(after, node);
            if (!was.equals(is) || !Endpoints.address(state, node).equals(Endpoints.address(after, node))) {
                next = next.without(was).with(after, node, is);
                was.forEach(container -> joined.add(container.network()));
                is.forEach(container -> joined.add(container.network()));
            }
        }
        return next;
    }

    /** An address that one task released may already belong to another, so all old addresses are removed first. */
    private Endpoints endpoints(ViewGuard guard, Endpoints before, ClusterState after, SortedSet<TaskKey> touched) {
        var next = before;
        for (var key : touched) {
            next = state.tasks().get(key).map(next::without).orElse(next);
        }
        for (var key : touched) {
            var put = next;
            next = after.tasks()
                    .get(key)
                    .map(task -> GuardedViews.with(guard, put, after, task))
                    .orElse(next);
        }
        return next;
    }

    private Endpoints withoutBridges(Collection<NetworkId> changed) {
        var next = common.endpoints();
        for (var network : changed) {
            next = next.without(network, NodeBridges.of(state, network));
        }
        return next;
    }

    private static Endpoints withBridges(Endpoints before, ClusterState after, Collection<NetworkId> changed) {
        var next = before;
        for (var network : changed) {
            next = next.with(network, NodeBridges.of(after, network));
        }
        return next;
    }

    /**
     * The services for which a network name may now refer to a different network. Empty if the network only got
     * addresses.
     */
    private List<ServiceId> renamed(ClusterState after, Collection<NetworkId> networks) {
        var changed = new TreeSet<String>();
        for (var id : networks) {
            var was = state.networks()
                    .get(id)
                    .filter(network -> !network.removing())
                    .map(Network::name);
            var is = after.networks()
                    .get(id)
                    .filter(network -> !network.removing())
                    .map(Network::name);
            if (!was.equals(is)) {
                was.ifPresent(changed::add);
                is.ifPresent(changed::add);
            }
        }
        if (changed.isEmpty()) {
            return List.of();
        }
        return after.services()
                .values()
                .filter(service -> after.specs().get(service.spec()).stream()
                        .flatMap(spec -> spec.networks().stream())
                        .anyMatch(attachment -> changed.contains(attachment.network())))
                .map(Service::id)
                .toList();
    }

    /** The desired state of the node. */
    public NodePicture picture(NodeId node) {
        var tasks = new TreeMap<TaskKey, TaskAssignment>();
        var networks = new TreeMap<NetworkId, NetworkAssignment>();
        var zones = new TreeMap<NetworkId, DnsZone>();
        var reached = new TreeMap<NetworkId, Table<Ipv4Address, String>>();
        var served = new TreeMap<NetworkId, Table<Ipv4Address, List<Ipv4Address>>>();
        boolean addressed = state.nodes()
                .get(node)
                .filter(it -> it.description().serviceAddresses())
                .isPresent();
        byNode.get(node).orElse(Table.empty()).forEach(tasks::put);
        var present = networksOf(tasks.values());
        NetworkIndex.withRanges(state)
                .filter(network -> network.ranges().containsKey(node))
                .forEach(network -> present.add(network.id()));
        for (var id : present) {
            Assignments.of(state, id, node).ifPresent(network -> {
                networks.put(id, network);
                network.tunnel().ifPresent(_ -> {
                    reached.put(id, common.endpoints().of(id));
                    served.put(id, common.services().of(id));
                });
            });
            var zone = common.zones().of(id);
            zones.put(id, addressed && served.containsKey(id) ? zone.toServices() : zone.toTasks());
        }
        return new NodePicture(
                state.revision(), node, tasks, networks, zones, common.frontends(), reached, transit(node), served);
    }

    private Optional<Transit> transit(NodeId node) {
        return transit(state, node)
                .filter(own -> common.nodes().ways().containsKey(own))
                .map(own -> new Transit(
                        own,
                        state.settings().dataPathPort(),
                        state.settings().dataPathRange().prefix(),
                        common.nodes(),
                        state.settings().wireguardPort()));
    }

    private static Optional<Ipv4Address> transit(ClusterState state, NodeId node) {
        return state.nodes().get(node).flatMap(Node::transit);
    }

    private static SortedSet<NetworkId> networksOf(Collection<TaskAssignment> tasks) {
        var ids = new TreeSet<NetworkId>();
        tasks.forEach(task -> task.addresses().forEach(given -> ids.add(given.network())));
        return ids;
    }

    /** Removes a task from its previous node, unless that node is {@code still}. */
    private Table<NodeId, Table<TaskKey, TaskAssignment>> without(
            Table<NodeId, Table<TaskKey, TaskAssignment>> placed, TaskKey key, Optional<NodeId> still) {
        var was = state.tasks().get(key).flatMap(Task::node);
        if (was.isEmpty() || was.equals(still)) {
            return placed;
        }
        var rest = placed.get(was.get()).orElse(Table.empty()).without(key);
        return rest.isEmpty() ? placed.without(was.get()) : placed.with(was.get(), rest);
    }

    /**
     * {@code touched} lists the services whose names, ports or tasks may have changed, and {@code restated} the subset
     * that changed themselves. {@code joined} lists the networks whose standalone containers changed.
     */
    @SuppressWarnings("ReferenceEquality") // An equal but distinct table only costs an extra sort.
    private Pictures withServices(
            ViewGuard guard,
            Collection<ServiceId> touched,
            SortedSet<ServiceId> restated,
            SortedSet<NetworkId> joined,
            Endpoints endpoints,
            TransitNodes nodes,
            ServiceAddresses addresses) {
        var allNames = names;
        var allFrontends = frontends;
        var named = new TreeSet<>(joined);
        var namedOn = NameTable.networksOf(names, touched);
        for (var id : touched) {
            var service = state.services().get(id);
            var known = allNames;
            allNames = guard.attempt(
                    id,
                    () -> true,
                    () -> NameTable.with(
                            state,
                            known,
                            id,
                            service,
                            namedOn.getOrDefault(id, List.of()),
                            restated.contains(id),
                            named),
                    () -> known);
            var before = allFrontends.get(id).orElse(List.of());
            var own = service.map(found ->
                            guard.attempt(id, () -> true, () -> Frontends.of(state, found, before), () -> before))
                    .orElse(List.of());
            if (!own.equals(before)) {
                allFrontends = own.isEmpty() ? allFrontends.without(id) : allFrontends.with(id, own);
            }
        }
        var zones = common.zones().with(state, allNames, named);
        boolean same = allFrontends == frontends;
        var inOrder = same ? common.frontends() : Frontends.inOrder(allFrontends);
        var all = new Common(zones, inOrder, endpoints, nodes, addresses);
        return new Pictures(state, byNode, allNames, allFrontends, all);
    }
}
