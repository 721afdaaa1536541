package io.stackctl.node.dataplane.tunnel;

import io.stackctl.cluster.Table;
import io.stackctl.spec.Ipv4Address;
import java.util.Collection;
import java.util.Optional;

/**
 * The addresses of a network that are on other nodes; the bridge learns local addresses by itself. Updated
 * incrementally from one desired node state to the next.
 *
 * @param all the node of each address, as published by the managers
 * @param localNode this node's address, as it appears in {@code all}
 * @param remote the entries that are on other nodes
 */
record RemoteAddresses(Table<Ipv4Address, String> all, Optional<String> localNode, Table<Ipv4Address, String> remote) {
    static final RemoteAddresses NONE = new RemoteAddresses(Table.empty(), Optional.empty(), Table.empty());

    RemoteAddresses next(Table<Ipv4Address, String> endpoints, Optional<String> node) {
        var previous = localNode.equals(node) ? this : NONE;
        var changes = new Object() {
            Table<Ipv4Address, String> result = previous.remote;
        };
        previous.all.forEachChange(
                endpoints,
                (address, nodeAddress) -> changes.result = node.equals(Optional.of(nodeAddress))
                        ? changes.result.without(address)
                        : changes.result.with(address, nodeAddress),
                address -> changes.result = changes.result.without(address));
        return new RemoteAddresses(endpoints, node, changes.result);
    }

    /**
     * Returns the addresses on other nodes. While this node's own address is unknown, local entries cannot be
     * recognized by their node, so {@code localAddresses} are removed explicitly.
     */
    Table<Ipv4Address, String> excluding(Collection<Ipv4Address> localAddresses) {
        var result = remote;
        if (localNode.isEmpty()) {
            for (var address : localAddresses) {
                result = result.without(address);
            }
        }
        return result;
    }
}
