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
 * @param here this node's address, as it appears in {@code all}
 * @param foreign the entries that are on other nodes
 */
record RemoteAddresses(Table<Ipv4Address, String> all, Optional<String> here, Table<Ipv4Address, String> foreign) {
    static final RemoteAddresses NONE = new RemoteAddresses(Table.empty(), Optional.empty(), Table.empty());

    RemoteAddresses next(Table<Ipv4Address, String> endpoints, Optional<String> node) {
        var known = here.equals(node) ? this : NONE;
        var changes = new Object() {
            Table<Ipv4Address, String> left = known.foreign;
        };
        known.all.forEachChange(
                endpoints,
                (address, nodeAddress) -> changes.left = node.equals(Optional.of(nodeAddress))
                        ? changes.left.without(address)
                        : changes.left.with(address, nodeAddress),
                address -> changes.left = changes.left.without(address));
        return new RemoteAddresses(endpoints, node, changes.left);
    }

    /**
     * Returns the addresses on other nodes. {@code own} lists the local addresses, which are excluded while this node's
     * own address is unknown.
     */
    Table<Ipv4Address, String> besides(Collection<Ipv4Address> own) {
        var left = foreign;
        if (here.isEmpty()) {
            for (var address : own) {
                left = left.without(address);
            }
        }
        return left;
    }
}
