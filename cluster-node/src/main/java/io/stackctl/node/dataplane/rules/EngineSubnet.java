package io.stackctl.node.dataplane.rules;

import io.stackctl.spec.Subnet;
import java.util.Comparator;

/** A container network on this node: its interface and its subnet. */
public record EngineSubnet(String device, Subnet subnet) implements Comparable<EngineSubnet> {
    private static final Comparator<EngineSubnet> ORDER =
            Comparator.comparing(EngineSubnet::device).thenComparing(EngineSubnet::subnet);

    @Override
    public int compareTo(EngineSubnet other) {
        return ORDER.compare(this, other);
    }
}
