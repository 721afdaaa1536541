package io.stackctl.view;

import io.stackctl.cluster.NetworkId;
import io.stackctl.cluster.Table;
import io.stackctl.spec.Ipv4Address;
import java.util.Collections;
import java.util.Map;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.BiFunction;

/** The changes to one network's table of addresses. All nodes on the network share one instance. */
record AddressTableDelta<D>(SortedMap<Ipv4Address, D> put, SortedSet<Ipv4Address> removed) {
    static <V> AddressTableDelta<V> between(Table<Ipv4Address, V> before, Table<Ipv4Address, V> after) {
        return between(before, after, (_, value) -> value);
    }

    /** {@code describe} receives each new or changed row. */
    static <V, D> AddressTableDelta<D> between(
            Table<Ipv4Address, V> before, Table<Ipv4Address, V> after, BiFunction<Ipv4Address, V, D> describe) {
        var put = new TreeMap<Ipv4Address, D>();
        var removed = new TreeSet<Ipv4Address>();
        before.forEachChange(after, (address, value) -> put.put(address, describe.apply(address, value)), removed::add);
        return new AddressTableDelta<>(
                Collections.unmodifiableSortedMap(put), Collections.unmodifiableSortedSet(removed));
    }

    void addTo(
            NetworkId network,
            Map<NetworkId, SortedMap<Ipv4Address, D>> allPut,
            Map<NetworkId, SortedSet<Ipv4Address>> allRemoved) {
        if (!put.isEmpty()) {
            allPut.put(network, put);
        }
        if (!removed.isEmpty()) {
            allRemoved.put(network, removed);
        }
    }
}
