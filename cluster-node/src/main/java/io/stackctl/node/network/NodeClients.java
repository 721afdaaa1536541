package io.stackctl.node.network;

import io.stackctl.cluster.NetworkId;
import io.stackctl.cluster.Table;
import io.stackctl.cluster.TaskKey;
import io.stackctl.node.dns.DnsTable;
import io.stackctl.node.tunnel.Inet;
import io.stackctl.spec.Immutable;
import io.stackctl.spec.Ipv4Address;
import io.stackctl.spec.Namespace;
import io.stackctl.view.NetworkAssignment;
import io.stackctl.view.NodePicture;
import io.stackctl.view.TaskAssignment;
import java.net.InetAddress;
import java.util.ArrayList;
import java.util.Locale;
import java.util.Optional;
import java.util.SortedMap;

/**
 * The containers of this node by their addresses, as the name server knows them. Goes on from one picture to the next by what differs.
 *
 * @param tasks of the picture that it is for
 */
record NodeClients(
        SortedMap<TaskKey, TaskAssignment> tasks,
        SortedMap<NetworkId, NetworkAssignment> networks,
        Table<Ipv4Address, Here> byAddress) {
    static final NodeClients NONE = new NodeClients(Immutable.emptyMap(), Immutable.emptyMap(), Table.empty());

    /** {@code network}: the one on which the task has the address. */
    record Here(TaskAssignment task, NetworkId network, DnsTable.Client client) {}

    NodeClients next(NodePicture picture) {
        // Whom a container may ask for the rest follows from its networks.
        var known = networks.equals(picture.networks()) ? this : NONE;
        var changed = new ArrayList<TaskAssignment>();
        picture.tasks().forEach((key, task) -> {
            if (!task.equals(known.tasks.get(key))) {
                changed.add(task);
            }
        });
        var next = known.byAddress;
        for (var task : known.tasks.values()) {
            if (!task.equals(picture.tasks().get(task.key()))) {
                for (var given : task.addresses()) {
                    next = next.without(given.address());
                }
            }
        }
        for (var task : changed) {
            var client = client(picture, task);
            for (var given : task.addresses()) {
                next = next.with(given.address(), new Here(task, given.network(), client));
            }
        }
        return new NodeClients(picture.tasks(), picture.networks(), next);
    }

    private static DnsTable.Client client(NodePicture picture, TaskAssignment task) {
        var networks =
                task.addresses().stream().map(given -> given.network().value()).toList();
        return new DnsTable.Client(
                networks,
                Namespace.of(task.spec()).map(stack -> stack.toLowerCase(Locale.ROOT)),
                outside(picture, task));
    }

    private static DnsTable.Outside outside(NodePicture picture, TaskAssignment task) {
        var servers = new ArrayList<InetAddress>();
        for (var server : task.spec().container().naming().servers()) {
            Ipv4Address.parse(server).map(Inet::of).ifPresent(servers::add);
        }
        if (!servers.isEmpty()) {
            return new DnsTable.Outside.Servers(servers);
        }
        boolean internalOnly = !task.addresses().isEmpty()
                && task.addresses().stream()
                        .allMatch(
                                given -> Optional.ofNullable(picture.networks().get(given.network()))
                                        .map(network -> network.spec().internal())
                                        .orElse(false));
        return internalOnly ? new DnsTable.Outside.Nobody() : new DnsTable.Outside.HostResolvers();
    }
}
