package io.stackctl.cli.commands.doctor;

import io.stackctl.spec.Ipv4Address;
import io.stackctl.spec.Subnet;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Checks whether this host has routes that overlap the address pools for container networks. */
public final class RouteChecks {
    private static final int INTERFACE_COLUMN = 0;
    private static final int DESTINATION_COLUMN = 1;
    private static final int MASK_COLUMN = 7;
    private static final int HEX = 16;

    private final Path proc;
    private final Path sys;

    /** Reads procfs and sysfs at {@code proc} and {@code sys}. */
    public RouteChecks(Path proc, Path sys) {
        this.proc = proc;
        this.sys = sys;
    }

    private record Route(String device, Subnet target) {}

    /** Checks {@code pools}, given in CIDR notation such as 10.0.0.0/8. */
    public Finding run(List<String> pools) {
        var overlaps = new ArrayList<String>();
        for (var route : routes()) {
            for (var pool : pools) {
                if (Subnet.parse(pool)
                        .filter(subnet -> overlap(subnet, route.target))
                        .isPresent()) {
                    overlaps.add(route.target + " on " + route.device + " overlaps " + pool);
                }
            }
        }
        return overlaps.isEmpty()
                ? Finding.ok("address pool", "no route on this host overlaps " + String.join(", ", pools))
                : Finding.warn(
                        "address pool",
                        String.join("; ", overlaps),
                        "a container network may be allocated these addresses: give networks unused subnets (ipam in "
                                + "the compose file); for a new swarm, choose another pool with swarm init --default-addr-pool");
    }

    private static boolean overlap(Subnet first, Subnet second) {
        int prefix = Math.min(first.prefix(), second.prefix());
        return new Subnet(first.base(), prefix).equals(new Subnet(second.base(), prefix));
    }

    /**
     * Returns the host's routes, except the default route and routes over bridges, which belong to container networks.
     */
    private List<Route> routes() {
        try {
            var lines = Files.readAllLines(proc.resolve("net/route"), StandardCharsets.ISO_8859_1);
            return lines.stream().skip(1).flatMap(line -> route(line).stream()).toList();
        } catch (IOException unreadable) {
            return List.of();
        }
    }

    private Optional<Route> route(String line) {
        var fields = line.strip().split("\\s+", -1);
        if (fields.length <= MASK_COLUMN
                || Files.isDirectory(sys.resolve("class/net/" + fields[INTERFACE_COLUMN] + "/bridge"))) {
            return Optional.empty();
        }
        int prefix = Integer.bitCount(Integer.parseUnsignedInt(fields[MASK_COLUMN], HEX));
        int base = Integer.reverseBytes(Integer.parseUnsignedInt(fields[DESTINATION_COLUMN], HEX));
        return prefix == 0
                ? Optional.empty()
                : Optional.of(new Route(fields[INTERFACE_COLUMN], new Subnet(new Ipv4Address(base), prefix)));
    }
}
