package io.stackctl.node.dataplane;

import io.stackctl.cluster.NetworkId;
import io.stackctl.cluster.TaskAddress;
import io.stackctl.node.dataplane.ingress.Backend;
import io.stackctl.node.dataplane.ingress.Frontend;
import io.stackctl.node.dataplane.ingress.Protocol;
import io.stackctl.node.dataplane.ingress.PublishedPort;
import io.stackctl.node.dataplane.ingress.Transit;
import io.stackctl.node.dataplane.rules.Forwarding;
import io.stackctl.node.dataplane.rules.Ipv6Port;
import io.stackctl.node.dataplane.rules.PortRules;
import io.stackctl.node.dataplane.rules.Target;
import io.stackctl.node.dataplane.tunnel.Inet;
import io.stackctl.node.docker.GatewayRank;
import io.stackctl.spec.Ipv4Address;
import io.stackctl.spec.Ipv6Address;
import io.stackctl.spec.PortSpec;
import io.stackctl.view.DesiredNodeState;
import io.stackctl.view.TaskAssignment;
import java.net.Inet4Address;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.NetworkInterface;
import java.net.SocketException;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The published ports that this node serves, each with its tasks as they are reached from this node. */
final class ServedPorts {
    private final DesiredNodeState nodeState;
    private final Function<NetworkId, Optional<GatewayRank>> gatewayRanks;

    /** {@code nodeState} must have been reduced by {@link LocalPortFilter}. */
    ServedPorts(DesiredNodeState nodeState) {
        this(nodeState, _ -> Optional.empty());
    }

    /**
     * {@code gatewayRanks} determines which network provides a container's default route. It describes the networks as they
     * exist in the engine, where they may have a different name or lack IPv6.
     */
    ServedPorts(DesiredNodeState nodeState, Function<NetworkId, Optional<GatewayRank>> gatewayRanks) {
        this.gatewayRanks = gatewayRanks;
        this.nodeState = nodeState;
    }

    List<Frontend> frontends() {
        return nodeState.frontends().stream()
                .flatMap(frontend -> publishedPort(frontend).stream()
                        .map(port -> new Frontend(
                                port,
                                frontend.serviceName(),
                                backends(frontend),
                                forwardedBackends(frontend),
                                holdTime(frontend),
                                frontend.proxyProtocol())))
                .toList();
    }

    private static Optional<Duration> holdTime(io.stackctl.view.Frontend frontend) {
        return frontend.parkTimeout()
                .map(time -> time.compareTo(PortSpec.MAX_PARK_TIMEOUT) > 0 ? PortSpec.MAX_PARK_TIMEOUT : time);
    }

    /**
     * Returns the ports that the node's firewall serves. The proxy serves the rest.
     *
     * @param bound the ports that the daemon has bound
     * @param routedByFirewall whether the firewall routes clients to tasks
     * @param forwarding what the engine's firewall allows through to tasks
     */
    List<PortRules> rules(Set<PublishedPort> bound, boolean routedByFirewall, Forwarding forwarding) {
        return nodeState.frontends().stream()
                .flatMap(frontend -> publishedPort(frontend).stream()
                        .filter(ServedPorts::isFirewallRoutable)
                        .map(port -> rules(frontend, port, bound.contains(port), routedByFirewall, forwarding)))
                .toList();
    }

    /**
     * Returns the ports whose IPv6 connections the firewall routes: to local tasks, or else to remote tasks on a
     * network that this node also has. The proxy serves the rest, such as ports whose tasks respond through a network
     * without IPv6.
     *
     * @param bound the ports that the daemon has bound
     */
    List<Ipv6Port> ipv6(Set<PublishedPort> bound, Ipv6Addresses addresses) {
        return nodeState.frontends().stream()
                .filter(frontend -> !frontend.proxyProtocol())
                .flatMap(frontend -> publishedPort(frontend).stream()
                        .filter(port -> port.address().isEmpty() && bound.contains(port))
                        .map(port -> ipv6(frontend, port, addresses)))
                .filter(port -> !port.tasks().isEmpty())
                .toList();
    }

    private Ipv6Port ipv6(io.stackctl.view.Frontend frontend, PublishedPort port, Ipv6Addresses addresses) {
        boolean remote = local(frontend.backends()).isEmpty();
        return new Ipv6Port(
                port.protocol().toString(),
                port.port(),
                frontend.backends().stream()
                        .flatMap(backend -> (remote
                                        ? remoteAddresses(backend, addresses)
                                        : localAddresses(backend, addresses))
                                .map(address -> new Ipv6Port.Target(address, backend.port())))
                        .toList(),
                remote);
    }

    private Stream<Ipv6Address> localAddresses(io.stackctl.view.Frontend.Backend backend, Ipv6Addresses addresses) {
        return Optional.ofNullable(nodeState.tasks().get(backend.task())).stream()
                .flatMap(task -> defaultRouteAddress(task).stream())
                .filter(assigned -> !isInternal(assigned))
                .flatMap(assigned -> addresses.addressOf(assigned.network(), assigned.address()).stream());
    }

    /** Skips encrypted and internal networks, on which nodes exchange only responses that are addressed to tasks. */
    private Stream<Ipv6Address> remoteAddresses(io.stackctl.view.Frontend.Backend backend, Ipv6Addresses addresses) {
        return nodeState.networks().values().stream()
                .filter(network -> network.subnet().contains(backend.address())
                        && !network.spec().internal()
                        && network.tunnel()
                                .filter(tunnel -> !tunnel.vxlan().encrypted())
                                .isPresent())
                .flatMap(network -> addresses.addressOf(network.id(), backend.address()).stream());
    }

    private PortRules rules(
            io.stackctl.view.Frontend frontend,
            PublishedPort port,
            boolean bound,
            boolean routedByFirewall,
            Forwarding forwarding) {
        var allTargets = targets(backends(frontend));
        boolean reachable = canReachLocalTasks(frontend, forwarding);
        return new PortRules(
                port.protocol().toString(),
                port.address().filter(address -> !address.isAnyLocalAddress()).flatMap(ServedPorts::address),
                port.port(),
                bound || nodeState.isHeldByOwnTask(frontend),
                // The kernel cannot insert a PROXY protocol header into a stream.
                routedByFirewall && reachable && !frontend.proxyProtocol() ? allTargets : List.of(),
                transitPort(frontend),
                forwardedTargets(frontend, allTargets, reachable, bound),
                bound ? vipsThatHoldConnections(frontend) : List.of());
    }

    private static List<Target> vipsThatHoldConnections(io.stackctl.view.Frontend frontend) {
        return frontend.parkedServicePort().stream()
                .flatMap(port -> port.addresses().stream().map(address -> new Target(address, port.number())))
                .toList();
    }

    /** Whether the firewall can route connections to the local tasks. */
    private boolean canReachLocalTasks(io.stackctl.view.Frontend frontend, Forwarding forwarding) {
        return switch (forwarding) {
            case ALL -> true;
            case MARKED ->
                Stream.concat(frontend.backends().stream(), frontend.leaving().stream())
                        .flatMap(
                                backend -> Optional.ofNullable(nodeState.tasks().get(backend.task())).stream())
                        .noneMatch(task -> task.addresses().stream().allMatch(this::isInternal));
            case NONE -> false;
        };
    }

    /**
     * Returns the targets for connections that other nodes forward to this node. A node whose daemon is down, or that
     * is cut off from the managers, keeps forwarding long after the last local task is gone; those connections are
     * forwarded again to a node that has a task. If the firewall cannot route to the local tasks, the daemon's socket
     * accepts the connections.
     */
    private List<Target> forwardedTargets(
            io.stackctl.view.Frontend frontend, List<Target> allTargets, boolean reachable, boolean bound) {
        var localBackends = forwardedBackends(frontend);
        if (localBackends.isEmpty() || reachable) {
            return localBackends.isEmpty() ? allTargets : targets(localBackends);
        }
        return bound
                ? nodeState.transit().stream()
                        .map(transit -> new Target(transit.own(), frontend.port()))
                        .toList()
                : List.of();
    }

    /** The IPv4 nftables table cannot route a port that is bound to an IPv6 or loopback address. */
    private static boolean isFirewallRoutable(PublishedPort port) {
        return port.address()
                .map(address -> address instanceof Inet4Address && !address.isLoopbackAddress())
                .orElse(true);
    }

    /** Whether the port is published on an IPv4 address of this host that other hosts can reach. */
    static boolean isOnExternalIpv4Address(PortSpec spec) {
        var port = publishedPort(spec).filter(ServedPorts::isFirewallRoutable);
        var address = port.flatMap(PublishedPort::address).filter(specific -> !specific.isAnyLocalAddress());
        try {
            return port.isPresent() && (address.isEmpty() || NetworkInterface.getByInetAddress(address.get()) != null);
        } catch (SocketException unreadable) {
            return false;
        }
    }

    private static List<Target> targets(List<Backend> backends) {
        return backends.stream()
                .map(Backend::address)
                .flatMap(backend ->
                        address(backend.getAddress()).stream().map(address -> new Target(address, backend.getPort())))
                .toList();
    }

    private static Optional<Ipv4Address> address(InetAddress address) {
        return Ipv4Address.parse(address.getHostAddress());
    }

    /** Returns the port on a node's transit address that accepts forwarded connections for this published port. */
    private static int transitPort(io.stackctl.view.Frontend frontend) {
        return frontend.transit().orElse(frontend.port());
    }

    /**
     * A port whose address cannot be parsed is not served, so that it is never exposed on more addresses than the user
     * specified.
     */
    static Optional<PublishedPort> publishedPort(io.stackctl.view.Frontend frontend) {
        return publishedPort(frontend.hostAddress(), frontend.port(), frontend.protocol());
    }

    static Optional<PublishedPort> publishedPort(PortSpec port) {
        return port.published()
                .filter(number -> number > 0 && number <= 0xFFFF)
                .flatMap(number -> publishedPort(port.hostAddress(), number, port.protocol()));
    }

    private static Optional<PublishedPort> publishedPort(
            Optional<String> host, int number, PortSpec.Protocol transport) {
        var address = host.flatMap(ServedPorts::parseAddress);
        return address.isPresent() == host.isPresent()
                ? protocol(transport).map(protocol -> new PublishedPort(address, number, protocol))
                : Optional.empty();
    }

    /**
     * Returns the addresses that this node and the other nodes use to forward routing mesh connections to each other.
     */
    static Transit transit(DesiredNodeState nodeState, boolean hasFirewall) {
        return nodeState
                .transit()
                .map(transit -> new Transit(
                        Optional.of(Inet.of(transit.own())),
                        transit.nodes().keySet().stream().map(Inet::of).collect(Collectors.toSet()),
                        hasFirewall))
                .orElse(Transit.NONE);
    }

    /**
     * Lists local tasks by their own address and remote tasks by their node's address, once per task so that load is
     * spread evenly.
     */
    private List<Backend> backends(io.stackctl.view.Frontend frontend) {
        return frontend.backends().stream()
                .flatMap(backend -> nodeState.tasks().containsKey(backend.task())
                        ? Stream.of(local(backend))
                        : backend.node().stream()
                                .map(node -> new Backend(
                                        backend.task().task().value(),
                                        new InetSocketAddress(Inet.of(node), transitPort(frontend)))))
                .toList();
    }

    /**
     * Returns the backends for connections that other nodes forward: serving tasks, or else starting and draining
     * tasks, because other nodes may learn of a change before or after this node.
     */
    private List<Backend> forwardedBackends(io.stackctl.view.Frontend frontend) {
        var serving = local(frontend.backends());
        return serving.isEmpty() ? local(frontend.leaving()) : serving;
    }

    private List<Backend> local(List<io.stackctl.view.Frontend.Backend> backends) {
        return backends.stream()
                .filter(backend -> nodeState.tasks().containsKey(backend.task()))
                .map(this::local)
                .toList();
    }

    private Backend local(io.stackctl.view.Frontend.Backend backend) {
        var address = Optional.ofNullable(nodeState.tasks().get(backend.task()))
                .flatMap(this::defaultRouteAddress)
                .map(TaskAddress::address)
                .orElse(backend.address());
        return backend(backend.task().task().value(), address, backend.port());
    }

    private static Backend backend(String task, Ipv4Address address, int port) {
        return new Backend(task, new InetSocketAddress(Inet.of(address), port));
    }

    /**
     * Returns the task's address on the network of its default route. A client ignores a response that comes from a
     * different address than the one it contacted.
     */
    private Optional<TaskAddress> defaultRouteAddress(TaskAssignment task) {
        return task.addresses().stream().min(Comparator.comparing(assigned -> rank(assigned.network())));
    }

    private GatewayRank rank(NetworkId network) {
        return gatewayRanks
                .apply(network)
                .or(() -> Optional.ofNullable(nodeState.networks().get(network)).map(GatewayRank::expected))
                .orElseGet(() -> new GatewayRank(false, false, network.value()));
    }

    private boolean isInternal(TaskAddress assigned) {
        return Optional.ofNullable(nodeState.networks().get(assigned.network()))
                .map(network -> network.spec().internal())
                .orElse(false);
    }

    /** There is no user-space proxy for SCTP; the compose converter reports that. */
    private static Optional<Protocol> protocol(PortSpec.Protocol protocol) {
        return switch (protocol) {
            case TCP -> Optional.of(Protocol.TCP);
            case UDP -> Optional.of(Protocol.UDP);
            case SCTP -> Optional.empty();
        };
    }

    private static Optional<InetAddress> parseAddress(String address) {
        try {
            return Optional.of(InetAddress.ofLiteral(address));
        } catch (IllegalArgumentException e) {
            return Optional.empty();
        }
    }
}
