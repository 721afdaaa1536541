package io.stackctl.view;

import io.stackctl.spec.Immutable;
import io.stackctl.spec.Ipv4Address;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.SortedSet;
import java.util.TreeSet;

/** The difference between two sorted lists of addresses. */
public record AddressChange(SortedSet<Ipv4Address> added, SortedSet<Ipv4Address> gone) {
    public AddressChange {
        added = Immutable.sorted((Collection<Ipv4Address>) added);
        gone = Immutable.sorted((Collection<Ipv4Address>) gone);
    }

    static AddressChange between(List<Ipv4Address> before, List<Ipv4Address> after) {
        var added = new TreeSet<Ipv4Address>();
        var removed = new TreeSet<Ipv4Address>();
        ListChanges.between(before, after, Comparator.naturalOrder(), added::add, removed::add);
        return new AddressChange(added, removed);
    }

    List<Ipv4Address> appliedTo(List<Ipv4Address> before) {
        var all = new TreeSet<>(before);
        all.removeAll(gone);
        all.addAll(added);
        return List.copyOf(all);
    }
}
