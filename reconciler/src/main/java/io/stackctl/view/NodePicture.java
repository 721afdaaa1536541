package io.stackctl.view;

import io.stackctl.cluster.NetworkId;
import io.stackctl.cluster.NodeId;
import io.stackctl.cluster.Revision;
import io.stackctl.cluster.Table;
import io.stackctl.cluster.TaskKey;
import io.stackctl.spec.Immutable;
import io.stackctl.spec.Ipv4Address;
import io.stackctl.spec.PortSpec;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;

/**
 * All that one node must do and know at one revision. A node that follows it needs nothing else of the state, but the
 * contents that its tasks' files name.
 *
 * @param tasks all that are placed here, ended ones too: their containers are kept for their logs until the managers
 *     forget the task and it leaves the picture
 * @param networks those that a task here is on
 * @param zones names of services by network, for the networks above
 * @param frontends published ports of the cluster with the tasks behind them, in order of port, protocol and address
 * @param endpoints for each network above that has a {@link Tunnel}: the addresses of all its tasks, each with the address of
 *     the node that has the task
 * @param transit how this node and others pass on to each other what comes to published ports; empty when they do not
 * @param services for each network above that has a {@link Tunnel}: the services' own addresses on it, each with the addresses
 *     of the tasks that serve there, in ascending order; without any, who connects is refused at once
 */
public record NodePicture(
        Revision revision,
        NodeId node,
        SortedMap<TaskKey, TaskAssignment> tasks,
        SortedMap<NetworkId, NetworkAssignment> networks,
        SortedMap<NetworkId, DnsZone> zones,
        List<Frontend> frontends,
        SortedMap<NetworkId, Table<Ipv4Address, String>> endpoints,
        Optional<Transit> transit,
        SortedMap<NetworkId, Table<Ipv4Address, List<Ipv4Address>>> services) {
    public NodePicture {
        tasks = Immutable.sorted((Map<TaskKey, TaskAssignment>) tasks);
        networks = Immutable.sorted((Map<NetworkId, NetworkAssignment>) networks);
        zones = Immutable.sorted((Map<NetworkId, DnsZone>) zones);
        frontends = List.copyOf(frontends);
        endpoints = Immutable.sorted((Map<NetworkId, Table<Ipv4Address, String>>) endpoints);
        services = Immutable.sorted((Map<NetworkId, Table<Ipv4Address, List<Ipv4Address>>>) services);
    }

    /** Of a node whose containers reach those of the same node alone. */
    public NodePicture(
            Revision revision,
            NodeId node,
            SortedMap<TaskKey, TaskAssignment> tasks,
            SortedMap<NetworkId, NetworkAssignment> networks,
            SortedMap<NetworkId, DnsZone> zones,
            List<Frontend> frontends) {
        this(
                revision,
                node,
                tasks,
                networks,
                zones,
                frontends,
                Immutable.emptyMap(),
                Optional.empty(),
                Immutable.emptyMap());
    }

    /** The same with other names and published ports. */
    public NodePicture with(SortedMap<NetworkId, DnsZone> otherZones, List<Frontend> otherFrontends) {
        return new NodePicture(
                revision, node, tasks, networks, otherZones, otherFrontends, endpoints, transit, services);
    }

    /** A service whose port was in host mode until now: its own containers have the port for as long as they run. */
    public boolean isHeldByOwnTask(Frontend frontend) {
        return tasks.values().stream()
                .filter(task -> task.key().service().equals(frontend.service()))
                .flatMap(task -> task.spec().ports().stream())
                .anyMatch(port -> port.mode() == PortSpec.PublishMode.HOST
                        && port.protocol() == frontend.protocol()
                        && port.published().equals(Optional.of(frontend.port())));
    }
}
