package io.stackctl.node.rules;

import io.stackctl.cluster.NodeId;
import io.stackctl.node.conntrack.ConnectionTable;
import io.stackctl.node.tunnel.HostProgram;
import io.stackctl.node.tunnel.Inet;
import io.stackctl.node.tunnel.Tunnels;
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
 * Everything by which the node has the kernel lead connections to tasks: a table of its own, the service addresses on its bridges, and
 * two rules in the chains of others. Nothing of it is there where the machine lacks what it takes.
 */
public final class Firewall {
    private static final Logger LOG = LoggerFactory.getLogger(Firewall.class);

    private final String name;
    private final boolean wanted;
    private final MovedConnections connections = new MovedConnections();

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
            JoinedFrames frames,
            TableNames names,
            Ipv6Firewall ipv6) {}

    public Firewall(NodeId node) {
        this(TableNames.of(node), true);
    }

    private Firewall(String name, boolean wanted) {
        this.name = name;
        this.wanted = wanted;
    }

    /** Of a node that leaves the machine's firewall alone, as if there were none. */
    public static Firewall none() {
        return new Firewall("", false);
    }

    /** Whether the machine has what it takes. Whoever installs it need not restart the daemon. */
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
            return without("it lacks " + (nft.isEmpty() ? "nft" : "ip"));
        }
        if (!BridgeFilter.isThere()) {
            return without("its kernel has no br_netfilter");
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
                new JoinedFrames(nft.get(), name),
                new TableNames(nft.get()),
                new Ipv6Firewall(nft.get(), ip.get(), name, start)));
    }

    private Optional<Parts> without(String reason) {
        if (!reason.equals(obstacle)) {
            LOG.warn("this machine leads no connections to tasks by nftables: {}", reason);
            obstacle = reason;
        }
        return Optional.empty();
    }

    /** Which connections from outside can pass the engine's firewall to a task. */
    public synchronized Forwarding forwarding() {
        if (forwarding.isEmpty() && isThere()) {
            forwarding = Optional.of(accept(parts.orElseThrow(), Optional.empty()));
        }
        return forwarding.orElse(Forwarding.NONE);
    }

    private static Forwarding accept(Parts own, Optional<Forwarding> known) {
        var now = new ForwardingLook(() -> forwarding(own), ForwardingLook.PAUSE).look(known);
        if (now == Forwarding.NONE && !known.equals(Optional.of(now))) {
            LOG.info(
                    "the engine's firewall lets the kernel lead no connection to its containers: the daemon passes on what comes to"
                            + " published ports");
        } else if (now != Forwarding.NONE && known.equals(Optional.of(Forwarding.NONE))) {
            LOG.info("the engine's firewall lets the kernel lead connections to its containers again");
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

    /** When this returns, new connections go by these rules. */
    public synchronized void follow(NodeRules rules) throws IOException {
        if (!isThere()) {
            return;
        }
        var own = parts.orElseThrow();
        stale = true;
        if (first) {
            own.names().removeAbandoned(name);
            first = false;
        }
        boolean made = before.isEmpty() && !own.table().isThere();
        own.table().hold(rules);
        before.ifPresent(known -> connections.follow(known, rules));
        if (made) {
            connections.begin(rules);
        }
        before = Optional.of(rules);
        own.bridges().follow(rules.bridges());
        stale = false;
    }

    /** Whether the kernel has not taken the rules or service addresses that it was given last: connections may still go by older ones. */
    public synchronized boolean isStale() {
        return stale || parts.filter(own -> own.ipv6().isStale()).isPresent();
    }

    /** {@link #follow(NodeRules)} for networks that have IPv6 addresses. */
    public synchronized void follow(Ipv6Rules rules) throws IOException {
        if (isThere()) {
            parts.orElseThrow().ipv6().follow(rules, connections);
        }
    }

    /**
     * Ends the connections that these addresses answered: what a client sends next begins anew, at a task that does not know it and says
     * so. Returns at once, for it may take a while; see {@link #awaitEnd}.
     */
    public void end(Collection<Ipv4Address> gone) {
        endAnsweredBy(gone.stream().map(Inet::of));
    }

    /** The same for addresses of IPv6. */
    public void endIpv6(Collection<Ipv6Address> gone) {
        endAnsweredBy(gone.stream().map(Inet::of));
    }

    private synchronized void endAnsweredBy(Stream<InetAddress> gone) {
        if (parts.isPresent()) {
            connections.end(gone.toList());
        }
    }

    /** Waits for {@link #end} of those addresses that another task has got: its first connections would be ended with the old ones. */
    public void awaitEnd(Predicate<InetAddress> givenAgain) {
        connections.awaitEnd(givenAgain);
    }

    /** {@code real}: hardware addresses of the containers here that are no tasks. */
    public synchronized void join(Map<Ipv4Address, String> real) throws IOException {
        if (isThere()) {
            parts.orElseThrow().frames().hold(real);
        }
    }

    /**
     * Puts back what others have taken away; service addresses come with the next {@link #follow(NodeRules)}. That takes several programs, and
     * seconds while an engine changes its own rules: changes are followed meanwhile.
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

    /** Reads all rules of the machine; no change waits for that. The ports are of UDP. */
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
            LOG.warn("the machine's firewall cannot be read: {}", unreadable.getMessage());
            return FirewallFaults.NONE;
        }
    }

    private synchronized Optional<Parts> inUse() {
        return first ? Optional.empty() : parts;
    }

    /** The node is in no cluster any more. What other daemons of this machine need stays. */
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

    /** The daemon ends. All rules stay, and connections go on by them. */
    public void release() {
        connections.release();
    }
}
