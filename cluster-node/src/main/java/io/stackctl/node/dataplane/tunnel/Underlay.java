package io.stackctl.node.dataplane.tunnel;

import io.stackctl.cluster.DataPath;
import io.stackctl.cluster.PublicAddresses;
import io.stackctl.spec.Ipv4Address;
import java.io.IOException;
import java.net.DatagramSocket;
import java.net.Inet4Address;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.NetworkInterface;
import java.net.SocketException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Inspects the host network that carries container traffic to other nodes. */
public final class Underlay {
    private static final Path ROUTES = Path.of("/proc/net/route");
    private static final String ANY_ADDRESS = "00000000";
    private static final int DESTINATION = 1;
    private static final int MASK = 7;
    private static final int DEFAULT_MTU = 1500;

    /** An arbitrary port for connecting a socket, which is done only to look up a route. */
    private static final int DISCARD_PORT = 9;

    private Underlay() {}

    /** Returns the data path on which overlay traffic arrives; empty while the specified interface has no address. */
    static Optional<DataPath> path(String addressOrInterface, List<String> clusterHosts) {
        try {
            var device = addressOrInterface.isEmpty() ? null : NetworkInterface.getByName(addressOrInterface);
            return device == null
                    ? Optional.of(new DataPath(addressOrInterface, mtu(addressOrInterface, clusterHosts)))
                    : device.inetAddresses()
                            .filter(Inet4Address.class::isInstance)
                            .findFirst()
                            .map(address -> new DataPath(
                                    address.getHostAddress(), mtu(address.getHostAddress(), clusterHosts)));
        } catch (SocketException gone) {
            return Optional.empty();
        }
    }

    /** Resolves an interface to its IPv4 address; empty if it has none. Returns an address as it is. */
    public static String address(String addressOrInterface) {
        return path(addressOrInterface, List.of()).map(DataPath::address).orElse("");
    }

    /**
     * The MTU of the interface that carries traffic between nodes, which may be a VPN's.
     *
     * @param address the data path address or interface; empty if none was given
     * @param clusterHosts the advertised address, then the managers' addresses; the default route's interface is used
     *     only if none of them identifies an interface
     */
    static int mtu(String address, List<String> clusterHosts) {
        try {
            var device = address.isEmpty() ? clusterInterface(clusterHosts) : findInterface(address);
            return device.isPresent() ? device.get().getMTU() : DEFAULT_MTU;
        } catch (SocketException gone) {
            return DEFAULT_MTU;
        }
    }

    private static Optional<NetworkInterface> clusterInterface(List<String> hosts) throws SocketException {
        for (var host : hosts) {
            var source = sourceAddressFor(host);
            var device = source.isPresent() ? findInterface(source.get()) : Optional.<NetworkInterface>empty();
            if (device.isPresent() && !device.get().isLoopback()) {
                return device;
            }
        }
        return defaultRouteInterface();
    }

    /**
     * Fixes the source of the tunnels if the kernel would choose another of the host's addresses than {@code own}, as it
     * does for a secondary or floating address. Otherwise the devices stay as they are, because recreating them drops packets.
     */
    static TunnelSource source(String own, Collection<String> nodes) throws SocketException {
        boolean differs = nodes.stream()
                .filter(node -> !node.equals(own))
                .anyMatch(node -> sourceAddressFor(node)
                        .filter(chosen -> !chosen.equals(own) && !passesNat(chosen, node))
                        .isPresent());
        return differs && findInterface(own).isPresent() ? TunnelSource.of(own) : TunnelSource.ROUTED;
    }

    /** The router then sets the source, and would drop packets that already have the host's public address. */
    private static boolean passesNat(String source, String destination) {
        return !isPublic(source) && isPublic(destination);
    }

    private static boolean isPublic(String address) {
        return Ipv4Address.parse(address).filter(PublicAddresses::isPublic).isPresent();
    }

    /** The local address from which the kernel would send to that IP address; for a local address, that address. Sends nothing. */
    private static Optional<String> sourceAddressFor(String host) {
        try (var socket = new DatagramSocket()) {
            socket.connect(new InetSocketAddress(InetAddress.ofLiteral(host), DISCARD_PORT));
            return Optional.of(socket.getLocalAddress().getHostAddress());
        } catch (SocketException | IllegalArgumentException noRouteOrHostName) {
            return Optional.empty();
        }
    }

    /** Returns the interface with this name or address, excluding our own tunnel interfaces. */
    static Optional<NetworkInterface> findInterface(String address) throws SocketException {
        return NetworkInterface.networkInterfaces()
                .filter(device -> !device.getName().startsWith(TunnelDevice.PREFIX))
                .filter(device -> device.getName().equals(address)
                        || device.inetAddresses()
                                .anyMatch(local -> local.getHostAddress().equals(address)))
                .findFirst();
    }

    /** Returns the interface of the host's default route. */
    public static Optional<NetworkInterface> defaultRouteInterface() throws SocketException {
        try (Stream<String> lines = Files.lines(ROUTES)) {
            var name = lines.map(line -> line.strip().split("\\s+", -1))
                    .filter(route -> route.length > MASK
                            && route[DESTINATION].equals(ANY_ADDRESS)
                            && route[MASK].equals(ANY_ADDRESS))
                    .map(route -> route[0])
                    .findFirst();
            return name.isPresent() ? Optional.ofNullable(NetworkInterface.getByName(name.get())) : Optional.empty();
        } catch (IOException unreadable) {
            return Optional.empty();
        }
    }
}
