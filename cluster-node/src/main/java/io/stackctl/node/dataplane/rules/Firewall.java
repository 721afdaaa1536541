package io.stackctl.node.dataplane.rules;

import io.stackctl.cluster.NodeId;
import io.stackctl.node.dataplane.conntrack.ConnectionTable;
import io.stackctl.node.dataplane.tunnel.HostProgram;
import io.stackctl.node.dataplane.tunnel.Inet;
import io.stackctl.node.dataplane.tunnel.Tunnels;
import io.stackctl.node.dataplane.tunnel.Underlay;
import io.stackctl.spec.Ipv4Address;
import io.stackctl.spec.Ipv6Address;
import io.stackctl.spec.PortSpec;
import java.io.IOException;
import java.net.InetAddress;
import java.net.NetworkInterface;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.IntUnaryOperator;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Manages everything the kernel needs to route connections to tasks: the node's nftables table, the virtual IPs on its
 * bridges, and the accept rules in the iptables chains INPUT and DOCKER-USER. Installs nothing if the host lacks the
 * prerequisites.
 */
public final class Firewall {
    private static final Logger LOG = LoggerFactory.getLogger(Firewall.class);

    private final String name;
    private final boolean enabled;
    private final ConntrackSync connections = new ConntrackSync();

    private Optional<Components> components = Optional.empty();
    private Optional<NodeRules> applied = Optional.empty();
    private Optional<Forwarding> forwarding = Optional.empty();
    private boolean firstApply = true;
    private boolean stale;
    private String unavailableReason = "";

    private record Components(
            KernelTable table,
            ServiceBridges bridges,
            AcceptRules accept,
            EngineTable engine,
            MacRewriteTable macRewrites,
            TableNames names,
            Ipv6Firewall ipv6,
            InputGate gate) {}

    public Firewall(NodeId node) {
        this(TableNames.of(node), true);
    }

    private Firewall(String name, boolean enabled) {
        this.name = name;
        this.enabled = enabled;
    }

    /** Returns a firewall that leaves the host's rules untouched, as if nftables were unavailable. */
    public static Firewall none() {
        return new Firewall("", false);
    }

    /**
     * Whether the host has nft, ip and br_netfilter. Checks again while one is missing, so it can be installed without
     * restarting the daemon.
     */
    public synchronized boolean isAvailable() {
        if (enabled && components.isEmpty()) {
            components = find();
        }
        return components.isPresent();
    }

    private Optional<Components> find() {
        var nft = HostProgram.find("nft");
        var ip = HostProgram.find("ip");
        if (nft.isEmpty() || ip.isEmpty()) {
            return unavailable((nft.isEmpty() ? "nft" : "ip") + " is not installed");
        }
        if (!BridgeFilter.ensureLoaded()) {
            return unavailable("the kernel has no br_netfilter module");
        }
        IntUnaryOperator pickFirstTarget = size -> ThreadLocalRandom.current().nextInt(size);
        var table = new KernelTable(nft.get(), name, Tunnels.TRANSIT, pickFirstTarget);
        try {
            table.probe();
        } catch (IOException failure) {
            return unavailable(String.valueOf(failure.getMessage()));
        }
        return Optional.of(new Components(
                table,
                new ServiceBridges(ip.get()),
                AcceptRules.find(),
                new EngineTable(nft.get()),
                new MacRewriteTable(nft.get(), name),
                new TableNames(nft.get()),
                new Ipv6Firewall(nft.get(), ip.get(), name, pickFirstTarget),
                new InputGate(nft.get(), ip.get(), TableNames.gateOf(name), Optional.empty())));
    }

    private Optional<Components> unavailable(String reason) {
        if (!reason.equals(unavailableReason)) {
            LOG.warn("this host cannot route connections to tasks with nftables: {}", reason);
            unavailableReason = reason;
        }
        return Optional.empty();
    }

    /** Returns which external connections the engine's firewall allows through to a task. */
    public synchronized Forwarding forwarding() {
        if (forwarding.isEmpty() && isAvailable()) {
            forwarding = Optional.of(detectForwarding(components.orElseThrow(), Optional.empty()));
        }
        return forwarding.orElse(Forwarding.NONE);
    }

    private static Forwarding detectForwarding(Components active, Optional<Forwarding> previous) {
        var detected =
                new ForwardingDetector(() -> forwarding(active), ForwardingDetector.RETRY_DELAY).detect(previous);
        if (detected == Forwarding.NONE && !previous.equals(Optional.of(detected))) {
            LOG.info(
                    "the engine's firewall blocks kernel routing to its containers; the daemon now proxies published ports");
        } else if (detected != Forwarding.NONE && previous.equals(Optional.of(Forwarding.NONE))) {
            LOG.info("the engine's firewall allows kernel routing to its containers again");
        }
        return detected;
    }

    private static Forwarding forwarding(Components active) {
        boolean accepted = active.accept().ensure();
        try {
            return active.engine().forwarding().orElse(accepted ? Forwarding.ALL : Forwarding.NONE);
        } catch (IOException unreadable) {
            return Forwarding.NONE;
        }
    }

    /** Applies the rules. When this returns, new connections use them. */
    public synchronized void apply(NodeRules rules) throws IOException {
        if (!isAvailable()) {
            return;
        }
        var active = components.orElseThrow();
        stale = true;
        if (firstApply) {
            active.names().removeAbandoned(name);
            firstApply = false;
        }
        boolean created = applied.isEmpty() && !active.table().exists();
        active.table().apply(rules);
        applied.ifPresent(previous -> connections.apply(previous, rules));
        if (created) {
            connections.onTableCreated(rules);
        }
        applied = Optional.of(rules);
        active.bridges().apply(rules.bridges());
        stale = false;
    }

    /** Routes connections to these ports in the kernel, once the host's input rules have accepted them. */
    public synchronized void routeAccepted(List<PortRules> ports) throws IOException {
        if (isAvailable()) {
            try {
                components.orElseThrow().gate().apply(ports);
            } catch (IOException failure) {
                stale = true;
                throw failure;
            }
        }
    }

    /** Whether the latest rules or virtual IPs failed to apply, so that connections may still use older rules. */
    public synchronized boolean isStale() {
        return stale || components.filter(active -> active.ipv6().isStale()).isPresent();
    }

    /** {@link #apply(NodeRules)} for networks that have IPv6 addresses. */
    public synchronized void apply(Ipv6Rules rules) throws IOException {
        if (isAvailable()) {
            components.orElseThrow().ipv6().apply(rules, connections);
        }
    }

    /**
     * Resets the connections that these addresses served: a client's next packet is routed afresh, to a task that does
     * not know the connection and resets it. Runs in the background because it can be slow; see {@link #awaitReset}.
     */
    public void resetConnections(Collection<Ipv4Address> addresses) {
        resetConnectionsServedBy(addresses.stream().map(Inet::of));
    }

    /** {@link #resetConnections} for IPv6 addresses. */
    public void resetIpv6Connections(Collection<Ipv6Address> addresses) {
        resetConnectionsServedBy(addresses.stream().map(Inet::of));
    }

    private synchronized void resetConnectionsServedBy(Stream<InetAddress> addresses) {
        if (components.isPresent()) {
            connections.resetConnections(addresses.toList());
        }
    }

    /**
     * Waits for {@link #resetConnections} to finish for addresses that were reassigned, so that the new task's first connections are
     * not reset with the old ones.
     */
    public void awaitReset(Predicate<InetAddress> reassigned) {
        connections.awaitReset(reassigned);
    }

    /** {@code macAddresses} holds the MAC addresses of local standalone containers. */
    public synchronized void setMacAddresses(Map<Ipv4Address, String> macAddresses) throws IOException {
        if (isAvailable()) {
            components.orElseThrow().macRewrites().apply(macAddresses);
        }
    }

    /**
     * Restores rules that other programs have removed; virtual IPs are restored by the next {@link #apply(NodeRules)}.
     * This spawns several processes and can take seconds while the engine changes its own rules, so it runs without the
     * lock that updates need.
     */
    public void check() throws IOException {
        var active = activeComponents();
        if (active.isPresent()) {
            var detected = detectForwarding(active.get(), Optional.of(forwarding()));
            synchronized (this) {
                forwarding = Optional.of(detected);
            }
            active.get().table().check();
            active.get().ipv6().check();
            active.get().bridges().check();
            active.get().gate().check();
        }
    }

    /** Looks for problems in all of the host's firewall rules, without blocking updates. Both ports are UDP ports. */
    public FirewallFaults faults(int resolverPort, Optional<Integer> tunnelPort) {
        var active = activeComponents();
        var nft = HostProgram.find("nft");
        if (active.isEmpty() || nft.isEmpty()) {
            return FirewallFaults.NONE;
        }
        try {
            return new FirewallFaults(
                    DroppingChains.find(IncomingFilter.rules(nft.get()), resolverPort, tunnelPort),
                    active.get().table().closeWaitTimeout(),
                    ConnectionTable.accessError());
        } catch (IOException unreadable) {
            LOG.warn("cannot read the host's firewall rules: {}", unreadable.getMessage());
            return FirewallFaults.NONE;
        }
    }

    /** Returns those of the published ports that the host's input rules block, without blocking updates. */
    public List<BlockedPort> blockedPorts(List<PortSpec> ports) {
        var nft = HostProgram.find("nft");
        if (!enabled || ports.isEmpty() || nft.isEmpty()) {
            return List.of();
        }
        try {
            var uplink = Underlay.defaultRouteInterface().map(NetworkInterface::getName);
            return BlockedPort.find(FilterHook.read(nft.get(), FilterHook.INPUT), ports, uplink);
        } catch (IOException unreadable) {
            LOG.warn("cannot read the host's firewall rules: {}", unreadable.getMessage());
            return List.of();
        }
    }

    private synchronized Optional<Components> activeComponents() {
        return firstApply ? Optional.empty() : components;
    }

    /** Removes the rules when the node leaves the cluster. Keeps the rules that other daemons on this host need. */
    public synchronized void remove() throws IOException {
        if (isAvailable()) {
            var active = components.orElseThrow();
            active.gate().remove();
            active.table().remove();
            active.ipv6().remove();
            setMacAddresses(Map.of());
            if (active.names().all().isEmpty()) {
                active.accept().remove();
                active.gate().removeDevice();
                active.ipv6().removeAcceptRules();
            }
            firstApply = true;
            applied = Optional.empty();
            forwarding = Optional.empty();
        }
    }

    /** Called on daemon shutdown. All rules stay in place and keep routing connections. */
    public void release() {
        connections.release();
    }
}
