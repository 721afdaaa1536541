package io.stackctl.node.agent.process;

import io.stackctl.spec.Ipv4Address;
import io.stackctl.spec.Subnet;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;

/** Finds the network of a namespace's default IPv4 route in the lines of {@code /proc/PID/net/route}. */
final class DefaultRoute {
    private static final int DEVICE = 0;
    private static final int DESTINATION = 1;
    private static final int GATEWAY = 2;
    private static final int MASK = 7;

    private DefaultRoute() {}

    private record Route(String device, int destination, int gateway, int mask) {
        boolean leadsToGatewayOf(Route other) {
            return mask != 0 && device.equals(other.device) && (other.gateway & mask) == destination;
        }
    }

    static Optional<Subnet> network(List<String> table) {
        List<Route> routes = table.stream()
                .skip(1)
                .map(line -> line.split("\\s+", MASK + 2))
                .map(columns -> new Route(
                        columns[DEVICE], bits(columns[DESTINATION]), bits(columns[GATEWAY]), bits(columns[MASK])))
                .toList();
        return routes.stream()
                .filter(route -> route.mask() == 0)
                .findFirst()
                .flatMap(outward -> routes.stream()
                        .filter(route -> route.leadsToGatewayOf(outward))
                        .findFirst())
                .flatMap(route ->
                        Subnet.parse(new Ipv4Address(route.destination()) + "/" + Integer.bitCount(route.mask())));
    }

    /** The kernel prints an address in host byte order. */
    private static int bits(String column) {
        return ByteBuffer.wrap(HexFormat.of().parseHex(column))
                .order(ByteOrder.nativeOrder())
                .getInt();
    }
}
