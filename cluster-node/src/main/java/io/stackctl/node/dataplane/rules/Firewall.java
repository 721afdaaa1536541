package io.stackctl.node.dataplane.rules;

import io.stackctl.cluster.NodeId;
import io.stackctl.node.dataplane.conntrack.ConnectionTable;
import io.stackctl.node.dataplane.tunnel.HostProgram;
import io.stackctl.node.dataplane.tunnel.Inet;
import io.stackctl.node.dataplane.tunnel.Tunnels;
import io.stackctl.node.probe.FirewallFaults;
import io.stackctl.spec.Ipv4Address;
import io.stackctl.spec.Ipv6Address;
import java.io.IOException;
import java.net.InetAddress;
import java.util.Collection;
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
 * bridges, and two rules in other chains. Installs nothing if the host lacks the prerequisites.
 */
public final class Firewall {
    private static final Logger LOG = LoggerFactory.getLogger(Firewall.class);

    private final String name;
    private final boolean wanted;
    private final ConntrackSync connections = new ConntrackSync();

    private Optional<Parts> parts = Optional.empty();
    private Optional<NodeRules> before = Optional.empty();
    private Optional<Forwarding> forwarding = Optional.empty();
    private boolean first = true;
    private boolean stale;
    private String obstacle = "";

    private record Parts(
            KernelTable table,
            ServiceBridges bridges,
            AcceptRules accept,
            EngineTable engine,
            MacRewriteTable frames,
            TableNames names,
            Ipv6Firewall ipv6) {}

    public Firewall(NodeId node) {
        this(TableNames.of(node), true);
    }

    private Firewall(String name, boolean wanted) {
        this.name = name;
        this.wanted = wanted;
    }

    /** Returns a firewall that leaves the host's rules untouched, as if nftables were unavailable. */
    public static Firewall none() {
        return new Firewall("", false);
    }

    /** Whether the host has the prerequisites. They can be installed without restarting the daemon. */
    public synchronized boolean isThere() {
        if (wanted && parts.isEmpty()) {
            parts = find();
        }
        return parts.isPresent();
    }

    private Optional<Parts> find() {
        var nft = HostProgram.find("nft");
        var ip = HostProgram.find("ip");
        if (nft.isEmpty() || ip.isEmpty()) {
            return without((nft.isEmpty() ? "nft" : "ip") + " is not installed");
        }
        if (!BridgeFilter.isThere()) {
            return without("the kernel has no br_netfilter module");
        }
        IntUnaryOperator start = size -> ThreadLocalRandom.current().nextInt(size);
        var table = new KernelTable(nft.get(), name, Tunnels.TRANSIT, start);
        try {
            table.probe();
        } catch (IOException cannot) {
            return without(String.valueOf(cannot.getMessage()));
        }
        return Optional.of(new Parts(
                table,
                new ServiceBridges(ip.get()),
                AcceptRules.find(),
                new EngineTable(nft.get()),
                new MacRewriteTable(nft.get(), name),
                new TableNames(nft.get()),
                new Ipv6Firewall(nft.get(), ip.get(), name, start)));
    }

    private Optional<Parts> without(String reason) {
        if (!reason.equals(obstacle)) {
            LOG.warn("this host cannot route connections to tasks with nftables: {}", reason);
            obstacle = reason;
        }
        return Optional.empty();
    }

    /** Returns which external connections the engine's firewall allows through to a task. */
    public synchronized Forwarding forwarding() {
        if (forwarding.isEmpty() && isThere()) {
            forwarding = Optional.of(accept(parts.orElseThrow(), Optional.empty()));
        }
        return forwarding.orElse(Forwarding.NONE);
    }

    private static Forwarding accept(Parts own, Optional<Forwarding> known) {
        var now = new ForwardingDetector(() -> forwarding(own), ForwardingDetector.PAUSE).detect(known);
        if (now == Forwarding.NONE && !known.equals(Optional.of(now))) {
            LOG.info(
                    "the engine's firewall blocks kernel routing to its containers; the daemon now proxies published ports");
        } else if (now != Forwarding.NONE && known.equals(Optional.of(Forwarding.NONE))) {
            LOG.info("the engine's firewall allows kernel routing to its containers again");
        }
        return now;
    }

    private static Forwarding forwarding(Parts own) {
        boolean accepted = own.accept().hold();
        try {
            return own.engine().forwarding().orElse(accepted ? Forwarding.ALL : Forwarding.NONE);
        } catch (IOException unreadable) {
            return Forwarding.NONE;
        }
    }

    /** Applies the rules. When this returns, new connections use them. */
    public synchronized void apply(NodeRules rules) throws IOException {
        if (!isThere()) {
            return;
        }
        var own = parts.orElseThrow();
        stale = true;
        if (first) {
            own.names().removeAbandoned(name);
            first = false;
        }
        boolean created = before.isEmpty() && !own.table().isThere();
        own.table().hold(rules);
        before.ifPresent(known -> connections.apply(known, rules));
        if (created) {
            connections.begin(rules);
        }
        before = Optional.of(rules);
        own.bridges().apply(rules.bridges());
        stale = false;
    }

    /** Whether the latest rules or virtual IPs failed to apply, so that connections may still use older rules. */
    public synchronized boolean isStale() {
        return stale || parts.filter(own -> own.ipv6().isStale()).isPresent();
    }

    /** {@link #apply(NodeRules)} for networks that have IPv6 addresses. */
    public synchronized void apply(Ipv6Rules rules) throws IOException {
        if (isThere()) {
            parts.orElseThrow().ipv6().apply(rules, connections);
        }
    }

    /**
     * Resets the connections that these addresses served: a client's next packet is routed afresh, to a task that does
     * not know the connection and resets it. Runs in the background because it can be slow; see {@link #awaitEnd}.
     */
    public void end(Collection<Ipv4Address> gone) {
        endConnectionsServedBy(gone.stream().map(Inet::of));
    }

    /** {@link #end} for IPv6 addresses. */
    public void endIpv6(Collection<Ipv6Address> gone) {
        endConnectionsServedBy(gone.stream().map(Inet::of));
    }

    private synchronized void endConnectionsServedBy(Stream<InetAddress> gone) {
        if (parts.isPresent()) {
            connections.end(gone.toList());
        }
    }

    /**
     * Waits for {@link #end} to finish for addresses that were reassigned, so that the new task's first connections are
     * not reset with the old ones.
     */
    public void awaitEnd(Predicate<InetAddress> givenAgain) {
        connections.awaitEnd(givenAgain);
    }

    /** {@code real} holds the MAC addresses of local standalone containers. */
    public synchronized void join(Map<Ipv4Address, String> real) throws IOException {
        if (isThere()) {
            parts.orElseThrow().frames().hold(real);
        }
    }

    /**
     * Restores rules that other programs have removed; virtual IPs are restored by the next {@link #apply(NodeRules)}.
     * This spawns several processes and can take seconds while the engine changes its own rules, so it does not block
     * updates.
     */
    public void check() throws IOException {
        var own = inUse();
        if (own.isPresent()) {
            var now = accept(own.get(), Optional.of(forwarding()));
            synchronized (this) {
                forwarding = Optional.of(now);
            }
            own.get().table().check();
            own.get().ipv6().check();
            own.get().bridges().check();
        }
    }

    /** Reads all of the host's rules without blocking updates. Both ports are UDP ports. */
    public FirewallFaults faults(int resolverPort, Optional<Integer> tunnelPort) {
        var own = inUse();
        var nft = HostProgram.find("nft");
        if (own.isEmpty() || nft.isEmpty()) {
            return FirewallFaults.NONE;
        }
        try {
            return new FirewallFaults(
                    DroppingChains.in(IncomingFilter.rules(nft.get()), resolverPort, tunnelPort),
                    own.get().table().closeWait(),
                    ConnectionTable.refusal());
        } catch (IOException unreadable) {
            LOG.warn("cannot read the host's firewall rules: {}", unreadable.getMessage());
            return FirewallFaults.NONE;
        }
    }

    private synchronized Optional<Parts> inUse() {
        return first ? Optional.empty() : parts;
    }

    /** Removes the rules when the node leaves the cluster. Keeps the rules that other daemons on this host need. */
    public synchronized void remove() throws IOException {
        if (isThere()) {
            var own = parts.orElseThrow();
            own.table().remove();
            own.ipv6().remove();
            join(Map.of());
            if (own.names().all().isEmpty()) {
                own.accept().remove();
                own.ipv6().removeAccepted();
            }
            first = true;
            before = Optional.empty();
            forwarding = Optional.empty();
        }
    }

    /** Called on daemon shutdown. All rules stay in place and keep routing connections. */
    public void release() {
        connections.release();
    }
}
