package io.stackctl.cluster;

import io.stackctl.spec.AddressText;
import io.stackctl.spec.PortSpec;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;

/**
 * The port number that nodes use to forward traffic for one published port to each other. It differs from the published
 * port because two services can publish the same port on different host addresses while their tasks share nodes.
 *
 * @param number the port on which a node accepts the forwarded traffic; unique in the cluster
 */
public record TransitPort(int number, int published, PortSpec.Protocol protocol, Optional<String> hostAddress) {
    public static final int FIRST = 1024;
    public static final int LAST = 65_535;

    public TransitPort {
        hostAddress = AddressText.ofPort(hostAddress);
    }

    /** Indexes the transit ports of a service, which may publish thousands of ports, for a lookup by port. */
    public static Function<PortSpec, Optional<TransitPort>> lookup(List<TransitPort> numbers) {
        var byPublished = new TreeMap<Integer, List<TransitPort>>();
        numbers.forEach(number -> byPublished
                .computeIfAbsent(number.published(), _ -> new ArrayList<>())
                .add(number));
        return port -> byPublished.getOrDefault(port.published().orElse(0), List.of()).stream()
                .filter(number -> number.of(port))
                .findFirst();
    }

    /** Whether this transit port belongs to the given published port, regardless of its target port. */
    public boolean of(PortSpec port) {
        return port.published().equals(Optional.of(published))
                && port.protocol() == protocol
                && port.hostAddress().equals(hostAddress);
    }
}
