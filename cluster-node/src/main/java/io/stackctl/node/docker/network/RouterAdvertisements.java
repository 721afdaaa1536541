package io.stackctl.node.docker.network;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Preserves the host's IPv6 default route. The engine enables forwarding with its first IPv6 network, and the kernel
 * then drops routes learned from router advertisements unless {@code accept_ra} is 2.
 */
final class RouterAdvertisements {
    private static final Logger LOG = LoggerFactory.getLogger(RouterAdvertisements.class);

    /** The relevant columns of /proc/net/ipv6_route. */
    private static final int PREFIX = 1;

    private static final int FLAGS = 8;
    private static final int INTERFACE = 9;
    private static final int HEX = 16;

    /** The kernel's flags for a default route learned from a router advertisement. */
    private static final int ADVERTISED_ROUTE_FLAGS = 0x0005_0000;

    private static final String ACCEPT = "1";
    private static final String ACCEPT_WHILE_FORWARDING = "2";

    private final Path root;

    /** {@code root} is the file system root that contains {@code /proc}. */
    RouterAdvertisements(Path root) {
        this.root = root;
    }

    /** Call before creating a network. */
    void acceptWhileForwarding() {
        for (var device : devicesWithAdvertisedRoute()) {
            var setting = root.resolve("proc/sys/net/ipv6/conf").resolve(device).resolve("accept_ra");
            try {
                if (Files.readString(setting).strip().equals(ACCEPT)) {
                    Files.writeString(setting, ACCEPT_WHILE_FORWARDING);
                    LOG.info("set accept_ra to 2 on {} so that it keeps accepting IPv6 router advertisements", device);
                }
            } catch (IOException failure) {
                LOG.warn("{} may lose its IPv6 routes: {}", device, failure.getMessage());
            }
        }
    }

    private List<String> devicesWithAdvertisedRoute() {
        try {
            return Files.readString(root.resolve("proc/net/ipv6_route"), StandardCharsets.ISO_8859_1)
                    .lines()
                    .map(line -> line.strip().split("\\s+", -1))
                    .filter(columns -> columns.length > INTERFACE
                            && columns[PREFIX].equals("00")
                            && (Integer.parseUnsignedInt(columns[FLAGS], HEX) & ADVERTISED_ROUTE_FLAGS)
                                    == ADVERTISED_ROUTE_FLAGS)
                    .map(columns -> columns[INTERFACE])
                    .distinct()
                    .toList();
        } catch (IOException unreadable) {
            return List.of();
        }
    }
}
