package io.stackctl.cluster;

import io.stackctl.spec.PortSpec;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;

/**
 * The number of one published port between nodes. It is not the port itself: two services may publish one port on two addresses
 * of a machine, and their tasks share nodes.
 *
 * @param number where a node takes what others pass on for the port; no other port of the cluster has it
 */
public record TransitPort(int number, int published, PortSpec.Protocol protocol, Optional<String> hostAddress) {
    public static final int FIRST = 1024;
    public static final int LAST = 65_535;

    /** Indexes the numbers of a service, which may publish thousands of ports, for a lookup by port. */
    public static Function<PortSpec, Optional<TransitPort>> lookup(List<TransitPort> numbers) {
        var byPublished = new TreeMap<Integer, List<TransitPort>>();
        numbers.forEach(number -> byPublished
                .computeIfAbsent(number.published(), _ -> new ArrayList<>())
                .add(number));
        return port -> byPublished.getOrDefault(port.published().orElse(0), List.of()).stream()
                .filter(number -> number.of(port))
                .findFirst();
    }

    /** Whether it is the number of that port, wherever in the container that leads. */
    public boolean of(PortSpec port) {
        return port.published().equals(Optional.of(published))
                && port.protocol() == protocol
                && port.hostAddress().equals(hostAddress);
    }
}
