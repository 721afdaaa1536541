package io.stackctl.node.agent.process;

import io.stackctl.cluster.reason.ListeningPorts.Binding;
import io.stackctl.node.io.Listeners;
import io.stackctl.node.io.Listeners.Listener;
import io.stackctl.spec.Subnet;
import java.io.IOException;
import java.net.InetAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * The ports that are listening in a network namespace.
 *
 * @param external TCP ports bound to an address other than loopback
 * @param loopback TCP ports bound to {@code 127.0.0.1} or {@code ::1}, reachable only inside the container
 * @param udp the ports of the UDP sockets that are not connected to a peer, on any address; empty if the kernel does not tell
 * @param bindings the addresses of the external ports that do not listen on every IPv4 address
 * @param hasIpv6 whether the namespace has an IPv6 address that clients could use
 * @param defaultNetwork the network of its default IPv4 route
 */
public record OpenPorts(
        Set<Integer> external,
        Set<Integer> loopback,
        Optional<Set<Integer>> udp,
        List<Binding> bindings,
        boolean hasIpv6,
        Optional<Subnet> defaultNetwork) {
    public static final OpenPorts NONE = new OpenPorts(Set.of(), Set.of());

    /** The engine's DNS server listens here in every container. */
    private static final InetAddress ENGINE_RESOLVER = InetAddress.ofLiteral("127.0.0.11");

    public OpenPorts {
        external = Set.copyOf(external);
        loopback = Set.copyOf(loopback);
        udp = udp.map(Set::copyOf);
        bindings = List.copyOf(bindings);
    }

    /** For external ports that listen on every address. */
    public OpenPorts(Set<Integer> external, Set<Integer> loopback) {
        this(external, loopback, Optional.of(Set.of()), List.of(), false, Optional.empty());
    }

    /**
     * Reads the ports in a process's network namespace.
     *
     * @throws IOException if the process has exited, or the kernel does not list TCP listeners
     */
    static OpenPorts of(long pid) throws IOException, InterruptedException {
        return NetworkNamespace.call(pid, () -> readHere(pid));
    }

    private static OpenPorts readHere(long pid) throws IOException {
        try (var sockets = new Listeners()) {
            List<Listener> tcp = sockets.tcp().orElseThrow(() -> new IOException("the kernel has no tcp_diag module"));
            Optional<Set<Integer>> udp = sockets.udp()
                    .map(found -> ofPrograms(found).stream().map(Listener::port).collect(Collectors.toSet()));
            return of(ofPrograms(tcp), udp, Path.of("/proc", Long.toString(pid), "net"));
        }
    }

    private static OpenPorts of(List<Listener> listeners, Optional<Set<Integer>> udp, Path tables) throws IOException {
        var external = new HashSet<Integer>();
        var loopback = new HashSet<Integer>();
        var everywhere = new HashSet<Integer>();
        for (Listener listener : listeners) {
            (listener.address().isLoopbackAddress() ? loopback : external).add(listener.port());
            if (listener.acceptsEveryIpv4Address()) {
                everywhere.add(listener.port());
            }
        }
        List<Binding> bindings = listeners.stream()
                .filter(listener -> !listener.address().isLoopbackAddress() && !everywhere.contains(listener.port()))
                .map(OpenPorts::binding)
                .distinct()
                .sorted(Comparator.comparingInt(Binding::port).thenComparing(Binding::address))
                .toList();
        return new OpenPorts(
                external,
                loopback,
                udp,
                bindings,
                hasIpv6(tables),
                DefaultRoute.network(lines(tables.resolve("route"))));
    }

    private static List<Listener> ofPrograms(List<Listener> listeners) {
        return listeners.stream()
                .filter(listener -> !listener.address().equals(ENGINE_RESOLVER))
                .toList();
    }

    /** Only for a listener that does not accept every IPv4 address. */
    private static Binding binding(Listener listener) {
        InetAddress address = listener.address();
        return new Binding(listener.port(), address.isAnyLocalAddress() ? Binding.IPV6_ONLY : address.getHostAddress());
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
}
