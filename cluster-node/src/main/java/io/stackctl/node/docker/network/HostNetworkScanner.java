package io.stackctl.node.docker.network;

import io.stackctl.cluster.HostNetworks;
import io.stackctl.cluster.NetworkId;
import io.stackctl.spec.Ipv4Address;
import io.stackctl.spec.Subnet;
import java.io.IOException;
import java.net.InetAddress;
import java.net.NetworkInterface;
import java.net.SocketException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * Collects the host's addresses, routes and DNS servers, so that the managers do not assign them to containers. The
 * cluster's own networks are omitted, because the managers already know them and they change often.
 */
public final class HostNetworkScanner {
    /** Includes systemd-resolved's upstream servers, because the usual file lists only its local stub. */
    private static final List<String> RESOLVERS = List.of("etc/resolv.conf", "run/systemd/resolve/resolv.conf");

    private static final Pattern RESOLVER = Pattern.compile("(?m)^\\s*nameserver\\s+(\\S+)");
    private static final Subnet LOOPBACK = Subnet.parse("127.0.0.0/8").orElseThrow();

    /** The relevant columns of /proc/net/route. */
    private static final int INTERFACE = 0;

    private static final int TARGET = 1;
    private static final int FLAGS = 3;
    private static final int MASK = 7;
    private static final int HEX = 16;

    /** The kernel's flag for a reject route. */
    private static final int RTF_REJECT = 0x200;

    private final Path root;

    /** {@code root} is the file system root that contains {@code /proc} and {@code /sys}. */
    public HostNetworkScanner(Path root) {
        this.root = root;
    }

    /** {@code networks} lists the cluster networks on this node, which are omitted. */
    public HostNetworks scanExcluding(Collection<String> networks) {
        var clusterBridges = new HashSet<String>();
        networks.forEach(network -> clusterBridges.add(Bridge.name(new NetworkId(network))));
        var routes = new ArrayList<>(routes(clusterBridges));
        resolvers().forEach(resolver -> routes.add(new Subnet(resolver, Integer.SIZE)));
        return HostNetworks.of(addresses(clusterBridges), routes);
    }

    private List<Ipv4Address> addresses(Set<String> clusterBridges) {
        try {
            return NetworkInterface.networkInterfaces()
                    .filter(device -> !isOurs(device.getName(), clusterBridges))
                    .flatMap(NetworkInterface::inetAddresses)
                    .map(InetAddress::getHostAddress)
                    .flatMap(address -> Ipv4Address.parse(address).stream())
                    .filter(address -> !LOOPBACK.contains(address))
                    .toList();
        } catch (SocketException unreadable) {
            return List.of();
        }
    }

    private List<Subnet> routes(Set<String> clusterBridges) {
        return read("proc/net/route")
                .lines()
                .skip(1)
                .flatMap(line -> route(line.strip().split("\\s+", -1), clusterBridges).stream())
                .toList();
    }

    private Optional<Subnet> route(String[] columns, Set<String> clusterBridges) {
        if (columns.length <= MASK
                || isOurs(columns[INTERFACE], clusterBridges)
                || (Integer.parseUnsignedInt(columns[FLAGS], HEX) & RTF_REJECT) != 0) {
            return Optional.empty();
        }
        int prefix = Integer.bitCount(Integer.parseUnsignedInt(columns[MASK], HEX));
        int base = Integer.reverseBytes(Integer.parseUnsignedInt(columns[TARGET], HEX));
        return Optional.of(new Subnet(new Ipv4Address(base), prefix));
    }

    private List<Ipv4Address> resolvers() {
        return RESOLVERS.stream()
                .flatMap(file -> RESOLVER.matcher(read(file)).results())
                .flatMap(found -> Ipv4Address.parse(found.group(1)).stream())
                .filter(address -> !LOOPBACK.contains(address))
                .toList();
    }

    /**
     * Returns whether the interface is a cluster bridge, or a VXLAN interface with an {@code ifalias}, where the daemon
     * records the interface's owner.
     */
    private boolean isOurs(String device, Set<String> clusterBridges) {
        return clusterBridges.contains(device)
                || (device.startsWith("vx-")
                        && !read("sys/class/net/" + device + "/ifalias").isBlank());
    }

    private String read(String file) {
        try {
            return Files.readString(root.resolve(file), StandardCharsets.ISO_8859_1);
        } catch (IOException absent) {
            return "";
        }
    }
}
