package io.stackctl.view;

import io.stackctl.spec.Immutable;
import io.stackctl.spec.Ipv4Address;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * The changes to the DNS zone of a network.
 *
 * @param changed names that are new or resolve to different addresses
 * @param removed names that were removed
 * @param hosts containers that are new or changed
 * @param removedHosts addresses that no container has any more
 */
public record ZoneDelta(
        SortedMap<String, AddressChange> changed,
        SortedSet<String> removed,
        SortedMap<Ipv4Address, DnsHost> hosts,
        SortedSet<Ipv4Address> removedHosts) {
    public ZoneDelta {
        changed = Immutable.sorted((Map<String, AddressChange>) changed);
        removed = Immutable.sorted((Collection<String>) removed);
        hosts = Immutable.sorted((Map<Ipv4Address, DnsHost>) hosts);
        removedHosts = Immutable.sorted((Collection<Ipv4Address>) removedHosts);
    }

    static ZoneDelta between(DnsZone before, DnsZone after) {
        var changed = new TreeMap<String, AddressChange>();
        after.names().forEach((name, addresses) -> {
            var old = before.names().get(name);
            if (!addresses.equals(old)) {
                changed.put(name, AddressChange.between(old == null ? List.of() : old, addresses));
            }
        });
        var removed = new TreeSet<>(before.names().keySet());
        removed.removeAll(after.names().keySet());
        var hosts = new TreeMap<Ipv4Address, DnsHost>();
        var removedHosts = new TreeSet<Ipv4Address>();
        before.hosts().forEachChange(after.hosts(), hosts::put, removedHosts::add);
        return new ZoneDelta(changed, removed, hosts, removedHosts);
    }

    boolean isEmpty() {
        return changed.isEmpty() && removed.isEmpty() && hosts.isEmpty() && removedHosts.isEmpty();
    }

    DnsZone appliedTo(DnsZone before) {
        var names = new TreeMap<String, List<Ipv4Address>>(before.names());
        names.keySet().removeAll(removed);
        changed.forEach((name, change) -> names.put(name, change.appliedTo(names.getOrDefault(name, List.of()))));
        var updatedHosts = before.hosts();
        for (var address : removedHosts) {
            updatedHosts = updatedHosts.without(address);
        }
        for (var host : hosts.entrySet()) {
            updatedHosts = updatedHosts.with(host.getKey(), host.getValue());
        }
        return new DnsZone(names, updatedHosts);
    }
}
