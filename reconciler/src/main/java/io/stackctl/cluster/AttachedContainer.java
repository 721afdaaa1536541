package io.stackctl.cluster;

import io.stackctl.spec.Ipv4Address;
import java.util.Comparator;
import java.util.List;

/**
 * A standalone container that a user started on a node and attached to a cluster network. It is not a task.
 *
 * @param names the DNS names by which tasks reach it, in lower case
 */
public record AttachedContainer(NetworkId network, Ipv4Address address, List<String> names)
        implements Comparable<AttachedContainer> {
    private static final Comparator<AttachedContainer> ORDER =
            Comparator.comparing(AttachedContainer::network).thenComparing(AttachedContainer::address);

    public AttachedContainer {
        names = List.copyOf(names);
    }

    @Override
    public int compareTo(AttachedContainer other) {
        return ORDER.compare(this, other);
    }
}
