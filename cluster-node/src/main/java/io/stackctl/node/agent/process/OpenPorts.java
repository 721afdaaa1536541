package io.stackctl.node.agent.process;

import io.stackctl.cluster.reason.ListeningPorts.Binding;
import io.stackctl.spec.Subnet;
import java.io.IOException;
import java.net.Inet4Address;
import java.net.InetAddress;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * The ports that are listening in a network namespace.
 *
 * @param external TCP ports bound to an address other than loopback
 * @param loopback TCP ports bound to {@code 127.0.0.1} or {@code ::1}, reachable only inside the container
 * @param udp the ports of the UDP sockets that are not connected to a peer, on any address
 * @param bindings the addresses of the external ports that do not listen on every IPv4 address
 * @param hasIpv6 whether the namespace has an IPv6 address that clients could use
 * @param defaultNetwork the network of its default IPv4 route
 */
public record OpenPorts(
        Set<Integer> external,
        Set<Integer> loopback,
        Set<Integer> udp,
        List<Binding> bindings,
        boolean hasIpv6,
        Optional<Subnet> defaultNetwork) {
    public static final OpenPorts NONE = new OpenPorts(Set.of(), Set.of());

    /** The relevant columns of proc_pid_net(5), and the state codes of listening sockets. */
    private static final int LOCAL_ADDRESS = 1;

    private static final int STATE = 3;
    private static final int INODE = 9;
    private static final String LISTEN_STATE = "0A";
    private static final String UNCONNECTED_STATE = "07";

    /** The engine's DNS server listens here in every container. */
    private static final InetAddress ENGINE_RESOLVER = InetAddress.ofLiteral("127.0.0.11");

    public OpenPorts {
        external = Set.copyOf(external);
        loopback = Set.copyOf(loopback);
        udp = Set.copyOf(udp);
        bindings = List.copyOf(bindings);
    }

    /** For external ports that listen on every address. */
    public OpenPorts(Set<Integer> external, Set<Integer> loopback) {
        this(external, loopback, Set.of(), List.of(), false, Optional.empty());
    }

    private record Listener(int port, InetAddress address, long inode) {
        boolean isIpv6Wildcard() {
            return address.isAnyLocalAddress() && !(address instanceof Inet4Address);
        }

        Binding binding() {
            return new Binding(port, isIpv6Wildcard() ? Binding.IPV6_ONLY : address.getHostAddress());
        }
    }

    /** Reads the ports in a process's network namespace. */
    static OpenPorts of(long pid) throws IOException {
        Path tables = Path.of("/proc", Long.toString(pid), "net");
        List<Listener> listeners = listeners(tables, "tcp", LISTEN_STATE);
        Set<Long> ipv6Only =
                listeners.stream().anyMatch(Listener::isIpv6Wildcard) ? Ipv6OnlyListeners.of(pid) : Set.of();
        var external = new HashSet<Integer>();
        var loopback = new HashSet<Integer>();
        var everywhere = new HashSet<Integer>();
        for (Listener listener : listeners) {
            (listener.address().isLoopbackAddress() ? loopback : external).add(listener.port());
            if (listener.address().isAnyLocalAddress() && !ipv6Only.contains(listener.inode())) {
                everywhere.add(listener.port());
            }
        }
        List<Binding> bindings = listeners.stream()
                .filter(listener -> !listener.address().isLoopbackAddress() && !everywhere.contains(listener.port()))
                .map(Listener::binding)
                .distinct()
                .sorted(Comparator.comparingInt(Binding::port).thenComparing(Binding::address))
                .toList();
        var udp = new HashSet<Integer>();
        listeners(tables, "udp", UNCONNECTED_STATE).forEach(listener -> udp.add(listener.port()));
        return new OpenPorts(
                external,
                loopback,
                udp,
                bindings,
                hasIpv6(tables),
                DefaultRoute.network(lines(tables.resolve("route"))));
    }

    private static List<Listener> listeners(Path tables, String protocol, String state) throws IOException {
        var listeners = new ArrayList<Listener>();
        // Most programs open their IPv4 socket first, so this order does not show their IPv6 socket alone.
        for (var table : List.of(protocol + "6", protocol)) {
            for (var line : lines(tables.resolve(table))) {
                var columns = line.strip().split(" +", INODE + 2);
                if (!columns[STATE].equals(state)) {
                    continue;
                }
                String local = columns[LOCAL_ADDRESS];
                int colon = local.indexOf(':');
                int port = HexFormat.fromHexDigits(local, colon + 1, local.length());
                InetAddress address = address(local.substring(0, colon));
                if (!address.equals(ENGINE_RESOLVER)) {
                    listeners.add(new Listener(port, address, Long.parseLong(columns[INODE])));
                }
            }
        }
        return listeners;
    }

    private static boolean hasIpv6(Path tables) throws IOException {
        for (var line : lines(tables.resolve("if_inet6"))) {
            var address = InetAddress.getByAddress(HexFormat.of().parseHex(line, 0, line.indexOf(' ')));
            if (!address.isLoopbackAddress() && !address.isLinkLocalAddress()) {
                return true;
            }
        }
        return false;
    }

    /** A kernel without IPv6 lacks the tables for it. */
    private static List<String> lines(Path table) throws IOException {
        return Files.exists(table) ? Files.readAllLines(table) : List.of();
    }

    /** The kernel prints an address as 32-bit words in host byte order. */
    private static InetAddress address(String address) throws IOException {
        var hostOrder = ByteBuffer.wrap(HexFormat.of().parseHex(address)).order(ByteOrder.nativeOrder());
        var bytes = ByteBuffer.allocate(hostOrder.capacity());
        while (hostOrder.hasRemaining()) {
            bytes.putInt(hostOrder.getInt());
        }
        return InetAddress.getByAddress(bytes.array());
    }
}
