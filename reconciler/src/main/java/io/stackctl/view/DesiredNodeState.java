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
import java.util.Optional;
import java.util.SortedMap;

/**
 * The desired state of one node at one revision. A node needs nothing else from the cluster state, except the secrets
 * and configs that its tasks mount.
 *
 * @param tasks all tasks assigned to the node, including ended tasks, whose containers are kept for their logs until
 *     the managers delete the task
 * @param networks the networks that these tasks use
 * @param zones the DNS zone of each of these networks
 * @param frontends the cluster's published ports with their tasks, ordered by port, protocol and address
 * @param endpoints for each network with a {@link Tunnel}, every task address mapped to the address of the task's node
 * @param transit how nodes forward routing mesh traffic to each other; empty if they do not
 * @param services for each network with a {@link Tunnel}, every virtual IP mapped to the sorted addresses of its
 *     serving tasks; connections to a virtual IP without tasks are refused immediately
 */
public record DesiredNodeState(
        Revision revision,
        NodeId node,
        SortedMap<TaskKey, TaskAssignment> tasks,
        SortedMap<NetworkId, NetworkAssignment> networks,
        SortedMap<NetworkId, DnsZone> zones,
        List<Frontend> frontends,
        SortedMap<NetworkId, Table<Ipv4Address, String>> endpoints,
        Optional<Transit> transit,
        SortedMap<NetworkId, Table<Ipv4Address, List<Ipv4Address>>> services) {
    public DesiredNodeState {
        tasks = TableMap.immutable(tasks);
        networks = TableMap.immutable(networks);
        zones = TableMap.immutable(zones);
        frontends = List.copyOf(frontends);
        endpoints = TableMap.immutable(endpoints);
        services = TableMap.immutable(services);
    }

    /** For a node without overlay networking. */
    public DesiredNodeState(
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

    /** Returns a copy with different DNS zones and published ports. */
    public DesiredNodeState with(SortedMap<NetworkId, DnsZone> otherZones, List<Frontend> otherFrontends) {
        return new DesiredNodeState(
                revision, node, tasks, networks, otherZones, otherFrontends, endpoints, transit, services);
    }

    /**
     * Whether a task of the same service on this node still binds the port in host mode. After a port is switched from
     * host mode to ingress mode, old tasks keep it bound for as long as they run.
     */
    public boolean isHeldByOwnTask(Frontend frontend) {
        return tasks.values().stream()
                .filter(task -> task.key().service().equals(frontend.service()))
                .flatMap(task -> task.spec().ports().stream())
                .anyMatch(port -> port.mode() == PortSpec.PublishMode.HOST
                        && port.protocol() == frontend.protocol()
                        && port.published().equals(Optional.of(frontend.port())));
    }
}
