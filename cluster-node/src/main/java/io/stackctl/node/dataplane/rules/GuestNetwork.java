package io.stackctl.node.dataplane.rules;

import io.stackctl.spec.Subnet;
import java.util.Comparator;

/** A container network on this node: its interface and its subnet. */
public record GuestNetwork(String device, Subnet subnet) implements Comparable<GuestNetwork> {
    private static final Comparator<GuestNetwork> ORDER =
            Comparator.comparing(GuestNetwork::device).thenComparing(GuestNetwork::subnet);

    @Override
    public int compareTo(GuestNetwork other) {
        return ORDER.compare(this, other);
    }
}
