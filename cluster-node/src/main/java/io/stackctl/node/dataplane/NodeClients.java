package io.stackctl.node.dataplane;

import io.stackctl.cluster.NetworkId;
import io.stackctl.cluster.Table;
import io.stackctl.cluster.TaskAddress;
import io.stackctl.cluster.TaskKey;
import io.stackctl.node.dataplane.dns.DnsTable;
import io.stackctl.node.dataplane.tunnel.Inet;
import io.stackctl.node.docker.Labels;
import io.stackctl.spec.Immutable;
import io.stackctl.spec.Ipv4Address;
import io.stackctl.spec.Namespace;
import io.stackctl.view.DesiredNodeState;
import io.stackctl.view.NetworkAssignment;
import io.stackctl.view.TaskAssignment;
import java.net.InetAddress;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.Locale;
import java.util.Optional;
import java.util.SortedMap;

/**
 * This node's containers by address, as the DNS server sees them. Updated incrementally from one desired node state to
 * the next.
 *
 * @param tasks the tasks of the desired node state that this index reflects
 * @param hosts the containers that these tasks can look up, on any node
 */
record NodeClients(
        SortedMap<TaskKey, TaskAssignment> tasks,
        SortedMap<NetworkId, NetworkAssignment> networks,
        Table<Ipv4Address, LocalTask> byAddress,
        HostIndex hosts) {
    /**
     * The engine's resolver forwards to the daemon's DNS server, so listing it under {@code dns} is the same as the
     * default.
     */
    private static final String EMBEDDED_RESOLVER = "127.0.0.11";

    static final NodeClients NONE =
            new NodeClients(Immutable.emptyMap(), Immutable.emptyMap(), Table.empty(), HostIndex.EMPTY);

    /** {@code network} is the network on which the task has the address. */
    record LocalTask(TaskAssignment task, NetworkId network, DnsTable.Client client) {}

    NodeClients next(DesiredNodeState nodeState) {
        // A container's upstream resolvers depend on its networks, so rebuild the whole index when the networks change.
        var previous = networks.equals(nodeState.networks()) ? this : NONE;
        var changed = new HashSet<TaskAddress>();
        for (var task : nodeState.tasks().values()) {
            if (!task.equals(previous.tasks.get(task.key()))) {
                changed.addAll(task.addresses());
            }
        }
        for (var task : previous.tasks.values()) {
            if (!task.equals(nodeState.tasks().get(task.key()))) {
                changed.addAll(task.addresses());
            }
        }
        var index = hosts.next(nodeState);
        var next = previous.byAddress;
        for (var assigned : changed) {
            next = next.without(assigned.address());
        }
        for (var task : nodeState.tasks().values()) {
            for (var assigned : task.addresses()) {
                if (changed.contains(assigned)
                        && next.get(assigned.address())
                                .map(other -> ownsAddressInsteadOf(task, other.task(), assigned, index))
                                .orElse(true)) {
                    next = next.with(
                            assigned.address(), new LocalTask(task, assigned.network(), client(nodeState, task)));
                }
            }
        }
        return new NodeClients(nodeState.tasks(), nodeState.networks(), next, index);
    }

    /**
     * Whether {@code task} rather than {@code other} owns an address that both have. A task that has ended stays on the
     * node for its logs while a new task reuses its address, which always happens with a fixed address.
     */
    private static boolean ownsAddressInsteadOf(
            TaskAssignment task, TaskAssignment other, TaskAddress address, HostIndex index) {
        return index.zone(address.network())
                .all()
                .get(address.address())
                .map(holder -> holder.name().equalsIgnoreCase(Labels.containerName(task)))
                .orElseGet(() -> task.desired().compareTo(other.desired()) < 0);
    }

    private static DnsTable.Client client(DesiredNodeState nodeState, TaskAssignment task) {
        var networks = task.addresses().stream()
                .map(assigned -> assigned.network().value())
                .toList();
        return new DnsTable.Client(networks, stack(task), upstream(nodeState, task), true, Optional.of(task.key()));
    }

    /** Returns the task's stack name in lower case, as in DNS zones. */
    static Optional<String> stack(TaskAssignment task) {
        return Namespace.of(task.spec()).map(stack -> stack.toLowerCase(Locale.ROOT));
    }

    private static DnsTable.ExternalDns upstream(DesiredNodeState nodeState, TaskAssignment task) {
        var servers = new ArrayList<InetAddress>();
        for (var server : task.spec().container().dns().servers()) {
            Ipv4Address.parse(server)
                    .filter(_ -> !server.equals(EMBEDDED_RESOLVER))
                    .map(Inet::of)
                    .ifPresent(servers::add);
        }
        if (!servers.isEmpty()) {
            return new DnsTable.ExternalDns.Servers(servers);
        }
        boolean internalOnly = !task.addresses().isEmpty()
                && task.addresses().stream()
                        .allMatch(assigned -> Optional.ofNullable(
                                        nodeState.networks().get(assigned.network()))
                                .map(network -> network.spec().internal())
                                .orElse(false));
        return internalOnly ? new DnsTable.ExternalDns.NoResolver() : new DnsTable.ExternalDns.HostResolvers();
    }
}
