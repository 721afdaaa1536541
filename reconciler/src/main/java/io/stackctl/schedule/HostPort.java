package io.stackctl.schedule;

import io.stackctl.spec.PortSpec;
import java.util.Comparator;
import java.util.List;

/**
 * A host-mode port that a container binds on its node.
 *
 * @param address the address that it binds to; empty for all addresses
 */
public record HostPort(PortSpec.Protocol protocol, int port, String address) implements Comparable<HostPort> {
    private static final Comparator<HostPort> ORDER = Comparator.comparing(HostPort::protocol)
            .thenComparingInt(HostPort::port)
            .thenComparing(HostPort::address);

    /** The host-mode ports with a fixed number. The engine assigns the others, so they never conflict. */
    static List<HostPort> of(List<PortSpec> ports) {
        return ports.stream()
                .filter(port -> port.mode() == PortSpec.PublishMode.HOST)
                .flatMap(port -> port
                        .published()
                        .map(number -> new HostPort(
                                port.protocol(), number, port.hostAddress().orElse("")))
                        .stream())
                .sorted()
                .toList();
    }

    boolean onEveryAddress() {
        return address.isEmpty();
    }

    @Override
    public int compareTo(HostPort other) {
        return ORDER.compare(this, other);
    }

    @Override
    public String toString() {
        return (address.isEmpty() ? "" : address + ":") + port + "/" + protocol.text();
    }
}
