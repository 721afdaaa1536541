package io.stackctl.view;

import io.stackctl.cluster.Change;
import io.stackctl.cluster.ClusterState;
import io.stackctl.cluster.Network;
import io.stackctl.cluster.NetworkId;
import io.stackctl.cluster.Node;
import io.stackctl.cluster.NodeId;
import io.stackctl.cluster.Service;
import io.stackctl.cluster.ServiceId;
import io.stackctl.cluster.Serving;
import io.stackctl.cluster.Table;
import io.stackctl.cluster.Task;
import io.stackctl.cluster.TaskKey;
import io.stackctl.identity.ComposeIdentity;
import io.stackctl.identity.SharedNames;
import io.stackctl.spec.Ipv4Address;
import io.stackctl.spec.project.ProjectLifecycle;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * The desired states of all nodes at one revision. Updated incrementally, so the cost depends on the transaction and on
 * the nodes that it affects, not on the size of the cluster.
 *
 * @param byNode the tasks of each node
 * @param names the DNS names by network, then by service
 * @param frontends the published ports by service
 * @param common the part that all nodes share
 */
public record DesiredNodeStates(
        ClusterState state,
        Table<NodeId, Table<TaskKey, TaskAssignment>> byNode,
        Table<NetworkId, Table<ServiceId, SortedMap<String, List<Ipv4Address>>>> names,
        Table<ServiceId, List<Frontend>> frontends,
        SharedNodeState common) {

    /** Computes everything from the full state. Called once, when a manager starts or has loaded a snapshot. */
    public static DesiredNodeStates of(ClusterState state) {
        return of(state, ViewGuard.NONE);
    }

    /**
     * Computes everything from the full state. {@code guard} can keep an exception for one service from affecting the
     * others.
     */
    public static DesiredNodeStates of(ClusterState state, ViewGuard guard) {
        var tasks = Table.<NodeId, Table<TaskKey, TaskAssignment>>empty();
        var endpoints = Endpoints.NONE;
        for (var task : state.tasks().values().toList()) {
            tasks = GuardedViews.withAssignment(guard, tasks, state, task);
            endpoints = GuardedViews.with(guard, endpoints, state, task);
        }
        var services = ServiceAddresses.NONE;
        for (var service : state.services()) {
            services = GuardedViews.with(guard, services, state, service);
        }
        var attachedNetworks = new TreeSet<NetworkId>();
        for (var node : state.nodes()) {
            var attached = AttachedContainers.of(state, node.id());
            endpoints = endpoints.with(state, node.id(), attached);
            attached.forEach(container -> attachedNetworks.add(container.network()));
        }
        for (var network : state.networks()) {
            endpoints = endpoints.with(network.id(), NodeBridges.of(state, network.id()));
        }
        return new DesiredNodeStates(
                        state,
                        tasks,
                        Table.empty(),
                        Table.empty(),
                        new SharedNodeState(
                                Zones.NONE.with(state, Table.empty(), List.of()),
                                Frontends.inOrder(Table.empty()),
                                Endpoints.NONE,
                                TransitNodes.of(state),
                                ServiceAddresses.NONE))
                .withZones(DnsHosts.of(Zones.NONE, state))
                .withServices(
                        guard,
                        state.services().keys().toList(),
                        new TreeSet<>(),
                        attachedNetworks,
                        endpoints,
                        TransitNodes.of(state),
                        services);
    }

    /**
     * Returns the desired node states after a transaction with these changes. Only the net result counts: a
     * transaction may change a task and then remove it together with its spec. {@code guard} can keep an exception for
     * one service from affecting the others.
     */
    public DesiredNodeStates next(ClusterState after, List<Change> changes, ViewGuard guard) {
        var changed = changedObjects(after, changes);
        var rerouted = changed.nodes().stream()
                .filter(node -> !hasSameNetworking(after, node))
                .toList();
        // The tasks of a lost node keep their names and routes until the reconciler changes them.
        boolean meshChanged = !rerouted.isEmpty()
                || changed.nodes().stream()
                        .anyMatch(node -> TransitNodes.isDown(state, node) != TransitNodes.isDown(after, node));
        var tasks = new TreeSet<>(changed.tasks());
        for (var node : rerouted) {
            byNode.get(node).ifPresent(assignments -> assignments.keys().forEach(tasks::add));
        }
        var services = new TreeSet<>(changed.services());
        var withOtherBackends = new TreeSet<>(changed.services());
        for (var key : tasks) {
            services.add(key.service());
            if (isServing(state, key) || isServing(after, key)) {
                withOtherBackends.add(key.service());
            }
        }

        var bridgeNetworks = NodeBridges.changedNetworks(state, after, changed.networks(), changed.nodes());
        var attachedNetworks = new TreeSet<NetworkId>();
        var attached = withAttachedContainers(withoutBridges(bridgeNetworks), after, changed.nodes(), attachedNetworks);
        return new DesiredNodeStates(after, assignments(guard, after, tasks), names, frontends, common)
                .withZones(DnsHosts.next(common.zones(), state, after, tasks, changed.services(), attachedNetworks))
                .withServices(
                        guard,
                        services,
                        changed.services(),
                        attachedNetworks,
                        withBridges(endpoints(guard, attached, after, tasks), after, bridgeNetworks),
                        meshChanged ? TransitNodes.of(after) : common.nodes(),
                        addresses(guard, after, withOtherBackends));
    }

    private static boolean isServing(ClusterState state, TaskKey key) {
        return state.tasks()
                .get(key)
                .filter(task -> task.serving() instanceof Serving.InRotation)
                .isPresent();
    }

    /** The objects that a transaction changed, directly or through their spec, files or network names. */
    private record ChangedObjects(
            SortedSet<ServiceId> services,
            SortedSet<TaskKey> tasks,
            SortedSet<NodeId> nodes,
            SortedSet<NetworkId> networks) {}

    private ChangedObjects changedObjects(ClusterState after, List<Change> changes) {
        var services = new TreeSet<ServiceId>();
        var tasks = new TreeSet<TaskKey>();
        var nodes = new TreeSet<NodeId>();
        var networks = new TreeSet<NetworkId>();
        var deleted = new TreeSet<AssignedFile.ContentKey>();
        for (var change : changes) {
            switch (change) {
                case Change.PutTask(var task) -> tasks.add(task.key());
                case Change.RemoveTask(var key) -> tasks.add(key);
                case Change.RemoveSpec(var key) -> services.add(key.service());
                case Change.PutSpec(var key, var _) -> {
                    services.add(key.service());
                    if (state.specs().contains(key)) {
                        after.tasks().of(key.service()).forEach(task -> tasks.add(task.key()));
                    }
                }
                case Change.PutService(var service) -> {
                    services.add(service.id());
                    if (changesProjectSpec(after, service.id()) || changesAgentSettings(after, service.id())) {
                        after.tasks().of(service.id()).forEach(task -> tasks.add(task.key()));
                    }
                }
                case Change.RemoveService(var id) -> services.add(id);
                case Change.PutNetwork(var network) -> networks.add(network.id());
                case Change.RemoveNetwork(var id) -> networks.add(id);
                case Change.PutNode(var node) -> nodes.add(node.id());
                case Change.RemoveNode(var id) -> nodes.add(id);
                case Change.RemoveSecret(var id) ->
                    deleted.add(new AssignedFile.ContentKey(AssignedFile.Kind.SECRET, id.value()));
                case Change.RemoveConfig(var id) ->
                    deleted.add(new AssignedFile.ContentKey(AssignedFile.Kind.CONFIG, id.value()));
                case Change.PutSettings _,
                        Change.PutTrust _,
                        Change.PutStack _,
                        Change.RemoveStack _,
                        Change.PutSecret _,
                        Change.PutConfig _,
                        Change.PutLogins _,
                        Change.RemoveLogins _,
                        Change.PutRequestResult _,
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
                        Change.PutReplicaFiles _,
                        Change.RemoveReplicaFiles _,
                        Change.PutDeployRecord _,
                        Change.RemoveDeployRecord _,
                        Change.PutAcceptedCommand _,
                        Change.RemoveAcceptedCommand _,
                        Change.PutFormerVirtualIps _,
                        Change.RemoveFormerVirtualIps _,
                        Change.RemoveRequestResults _,
                        Change.NoteUse _ -> {}
            }
        }
        tasks.addAll(tasksMounting(deleted));
        services.forEach(id -> tasks.addAll(tasksSharingNames(after, id)));
        services.addAll(servicesOnRenamedNetworks(after, networks));
        return new ChangedObjects(services, tasks, nodes, networks);
    }

    /** The tasks that start or cease to share a container name with the service. */
    private List<TaskKey> tasksSharingNames(ClusterState after, ServiceId id) {
        var previous = state.services().get(id).flatMap(service -> SharedNames.claim(state, service));
        var current = after.services().get(id).flatMap(service -> SharedNames.claim(after, service));
        if (previous.map(ComposeIdentity::names).equals(current.map(ComposeIdentity::names))) {
            return List.of();
        }
        return Stream.concat(previous.stream(), current.stream())
                .flatMap(claim -> byNode.values()
                        .flatMap(Table::values)
                        .filter(task -> ProjectLifecycle.applies(task.spec())
                                && SharedNames.between(task.spec(), claim)
                                        .findAny()
                                        .isPresent()))
                .map(TaskAssignment::key)
                .toList();
    }

    private boolean hasSameNetworking(ClusterState after, NodeId node) {
        return Endpoints.address(state, node).equals(Endpoints.address(after, node))
                && transit(state, node).equals(transit(after, node))
                && TransitNodes.key(state, node).equals(TransitNodes.key(after, node))
                && TransitNodes.hasIpv6(state, node) == TransitNodes.hasIpv6(after, node)
                && TaskHostname.expandsIdentically(state, after, node);
    }

    private Table<NodeId, Table<TaskKey, TaskAssignment>> assignments(
            ViewGuard guard, ClusterState after, SortedSet<TaskKey> touched) {
        var next = byNode;
        for (var key : touched) {
            var task = after.tasks().get(key);
            next = without(next, key, task.flatMap(Task::node));
            next = task.isPresent() ? GuardedViews.withAssignment(guard, next, after, task.get()) : next;
        }
        return next;
    }

    private boolean changesAgentSettings(ClusterState after, ServiceId id) {
        var previous = state.services().get(id).map(Service::spec).flatMap(state.specs()::get);
        var current = after.services().get(id).map(Service::spec).flatMap(after.specs()::get);
        return previous.isPresent() && current.isPresent() && Assignments.areAffected(previous.get(), current.get());
    }

    /**
     * Whether the spec of a project's service changed. Its tasks' assignments must then be rebuilt, because they
     * include settings of the service's current spec.
     */
    private boolean changesProjectSpec(ClusterState after, ServiceId id) {
        var previous = state.services().get(id).map(Service::spec);
        var current = after.services().get(id).map(Service::spec);
        return !previous.equals(current)
                && (current.flatMap(after.specs()::get)
                                .filter(ProjectLifecycle::applies)
                                .isPresent()
                        || previous.flatMap(state.specs()::get)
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

    /**
     * The tasks that mount any of these deleted secrets and configs. Such tasks can exist, because ended tasks stay
     * assigned to their node.
     */
    private List<TaskKey> tasksMounting(Collection<AssignedFile.ContentKey> contents) {
        return contents.isEmpty()
                ? List.of()
                : byNode.values()
                        .flatMap(Table::values)
                        .filter(task ->
                                task.files().stream().map(AssignedFile::content).anyMatch(contents::contains))
                        .map(TaskAssignment::key)
                        .toList();
    }

    private DesiredNodeStates withZones(Zones zones) {
        return new DesiredNodeStates(
                state,
                byNode,
                names,
                frontends,
                new SharedNodeState(zones, common.frontends(), common.endpoints(), common.nodes(), common.services()));
    }

    /**
     * Updates the virtual IPs of the services. All old ones are removed first, because another service may already have
     * reused one.
     */
    private ServiceAddresses addresses(ViewGuard guard, ClusterState after, SortedSet<ServiceId> touched) {
        var next = common.services();
        for (var id : touched) {
            next = state.services().get(id).map(next::without).orElse(next);
        }
        for (var id : touched) {
            var accumulated = next;
            next = after.services()
                    .get(id)
                    .map(service -> GuardedViews.with(guard, accumulated, after, service))
                    .orElse(next);
        }
        return next;
    }

    /**
     * Updates the endpoints with the standalone containers that these nodes now report.
     *
     * @param attachedNetworks collects the networks whose DNS names may have changed
     */
    private Endpoints withAttachedContainers(
            Endpoints before, ClusterState after, SortedSet<NodeId> nodes, SortedSet<NetworkId> attachedNetworks) {
        var next = before;
        for (var node : nodes) {
            var previous = AttachedContainers.of(state, node);
            var current = AttachedContainers.of(after, node);
            if (!previous.equals(current) || !Endpoints.address(state, node).equals(Endpoints.address(after, node))) {
                next = next.without(previous).with(after, node, current);
                previous.forEach(container -> attachedNetworks.add(container.network()));
                current.forEach(container -> attachedNetworks.add(container.network()));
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
            var accumulated = next;
            next = after.tasks()
                    .get(key)
                    .map(task -> GuardedViews.with(guard, accumulated, after, task))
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
     * The services for which a network name may now refer to a different network, because a network was created or
     * removed. Other changes to a network, such as address allocation, affect no service.
     */
    private List<ServiceId> servicesOnRenamedNetworks(ClusterState after, Collection<NetworkId> networks) {
        var changed = new TreeSet<String>();
        for (var id : networks) {
            var previous = state.networks()
                    .get(id)
                    .filter(network -> !network.removing())
                    .map(Network::name);
            var current = after.networks()
                    .get(id)
                    .filter(network -> !network.removing())
                    .map(Network::name);
            if (!previous.equals(current)) {
                previous.ifPresent(changed::add);
                current.ifPresent(changed::add);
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
    public DesiredNodeState desiredState(NodeId node) {
        return new NodeStateAssembler(this, node).fromScratch();
    }

    /** Like {@link #desiredState}, but reuses the unchanged parts of {@code known}, the node's state in {@code before}. */
    public DesiredNodeState desiredStateAfter(
            DesiredNodeStates before, DesiredNodeState known, Comparisons comparisons) {
        return new NodeStateAssembler(this, known.node()).from(before, known, comparisons);
    }

    Optional<Transit> transit(NodeId node) {
        return transit(state, node)
                .filter(address -> common.nodes().hostAddresses().containsKey(address))
                .map(address -> new Transit(
                        address,
                        state.settings().dataPathPort(),
                        state.settings().dataPathRange().prefix(),
                        common.nodes(),
                        state.settings().wireguardPort()));
    }

    private static Optional<Ipv4Address> transit(ClusterState state, NodeId node) {
        return state.nodes().get(node).flatMap(Node::transit);
    }

    /** Removes a task from its previous node, unless that node is {@code currentNode}. */
    private Table<NodeId, Table<TaskKey, TaskAssignment>> without(
            Table<NodeId, Table<TaskKey, TaskAssignment>> assignments, TaskKey key, Optional<NodeId> currentNode) {
        var previous = state.tasks().get(key).flatMap(Task::node);
        if (previous.isEmpty() || previous.equals(currentNode)) {
            return assignments;
        }
        var remaining = assignments.get(previous.get()).orElse(Table.empty()).without(key);
        return remaining.isEmpty() ? assignments.without(previous.get()) : assignments.with(previous.get(), remaining);
    }

    /**
     * {@code touched} lists the services whose names, ports or tasks may have changed, and {@code changedServices} the subset
     * that changed themselves. {@code attachedNetworks} lists the networks whose standalone containers changed.
     */
    @SuppressWarnings("ReferenceEquality") // An equal but distinct table only costs an extra sort.
    private DesiredNodeStates withServices(
            ViewGuard guard,
            Collection<ServiceId> touched,
            SortedSet<ServiceId> changedServices,
            SortedSet<NetworkId> attachedNetworks,
            Endpoints endpoints,
            TransitNodes nodes,
            ServiceAddresses addresses) {
        var allNames = names;
        var allFrontends = frontends;
        var changedZones = new TreeSet<>(attachedNetworks);
        var networksByService = NameTable.networksOf(names, touched);
        for (var id : touched) {
            var service = state.services().get(id);
            var previousNames = allNames;
            allNames = guard.attempt(
                    id,
                    () -> true,
                    () -> NameTable.with(
                            state,
                            previousNames,
                            id,
                            service,
                            networksByService.getOrDefault(id, List.of()),
                            changedServices.contains(id),
                            changedZones),
                    () -> previousNames);
            var before = allFrontends.get(id).orElse(List.of());
            var serviceFrontends = service.map(found ->
                            guard.attempt(id, () -> true, () -> Frontends.of(state, found, before), () -> before))
                    .orElse(List.of());
            if (!serviceFrontends.equals(before)) {
                allFrontends =
                        serviceFrontends.isEmpty() ? allFrontends.without(id) : allFrontends.with(id, serviceFrontends);
            }
        }
        var zones = common.zones().with(state, allNames, changedZones);
        boolean frontendsUnchanged = allFrontends == frontends;
        var inOrder = frontendsUnchanged ? common.frontends() : Frontends.inOrder(allFrontends);
        var newCommon = new SharedNodeState(zones, inOrder, endpoints, nodes, addresses);
        return new DesiredNodeStates(state, byNode, allNames, allFrontends, newCommon);
    }
}
