package io.stackctl.node.dataplane;

import io.stackctl.cluster.DataPath;
import io.stackctl.cluster.NetworkId;
import io.stackctl.node.agent.DataPlane;
import io.stackctl.node.agent.task.PortProbe;
import io.stackctl.node.dataplane.dns.DnsServer;
import io.stackctl.node.dataplane.ingress.BindFailure;
import io.stackctl.node.dataplane.ingress.IngressProxy;
import io.stackctl.node.dataplane.rules.ClientPath;
import io.stackctl.node.dataplane.rules.Firewall;
import io.stackctl.node.dataplane.rules.Forwarding;
import io.stackctl.node.dataplane.rules.GuestNetworks;
import io.stackctl.node.dataplane.rules.IncomingFilter;
import io.stackctl.node.dataplane.rules.Ipv6Port;
import io.stackctl.node.dataplane.tunnel.Inet;
import io.stackctl.node.dataplane.tunnel.Tunnels;
import io.stackctl.node.docker.GatewayRank;
import io.stackctl.node.docker.StandaloneAttachment;
import io.stackctl.node.docker.TaskInterface;
import io.stackctl.node.metrics.NodeMetricsSnapshot;
import io.stackctl.node.probe.FirewallFaults;
import io.stackctl.spec.Ipv4Address;
import io.stackctl.spec.PortSpec;
import io.stackctl.view.NodePicture;
import java.io.IOException;
import java.net.InetAddress;
import java.time.Duration;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Provides DNS, load balancing and published ports on one node, all from the same desired node state. When {@link
 * #apply} returns, new connections and DNS queries see that state.
 */
public final class NodeNetwork implements DataPlane, PortProbe, AutoCloseable {
    /** Retry interval for a port or DNS server address that could not be bound. */
    private static final Duration NETWORK_RETRY = Duration.ofSeconds(1);

    private static final Logger LOG = LoggerFactory.getLogger(NodeNetwork.class);

    /**
     * Retry interval for a port that another process holds, on a node without a task of the service. Other nodes serve
     * the port, and that process may only be restarting.
     */
    private static final Duration REMOTE_RETRY = Duration.ofSeconds(30);

    /** Retry interval for a tunnel that could not be set up. Each attempt spawns processes. */
    private static final Duration TUNNEL_RETRY = Duration.ofSeconds(3);

    private static final int DNS_PORT = 53;

    /** The resolver's port when the firewall redirects port 53 to it. It is below the kernel's ephemeral port range. */
    static final int RESOLVER_PORT = 26_353;

    /** How often the node checks whether its rules have been removed from the host's firewall. */
    private static final Duration FIREWALL_CHECK = Duration.ofSeconds(5);

    private final Tunnels tunnels;
    private final Firewall firewall;
    private final ClientPathFile clientPath;
    private final DnsServer names;
    private final IngressProxy ports;
    private final ScheduledExecutorService retries;
    private final GuestNetworks guests = new GuestNetworks();
    private final UnreachableHosts lost;
    private final MacOverrides hardware;
    private final Function<NetworkId, Optional<GatewayRank>> ranks;
    private Optional<NodePicture> latest = Optional.empty();
    /** Whether {@link #latest} was saved by an earlier run of the daemon. */
    private boolean kept;

    private NodeClients clients = NodeClients.NONE;
    private List<BindFailure> failures = List.of();
    private boolean retrying;
    private String problem = "";
    /** Whether the host filters incoming IPv6 traffic but not IPv4. True until first checked. */
    private volatile boolean filtersIpv6Alone = true;

    private String filterProblem = "";
    private volatile String restoreProblem = "";

    /** @param retries retries ports and addresses that could not be bound, and runs the periodic firewall check */
    public NodeNetwork(
            Tunnels tunnels,
            Firewall firewall,
            ClientPathFile clientPath,
            DnsServer names,
            IngressProxy ports,
            Function<NetworkId, Optional<GatewayRank>> ranks,
            ScheduledExecutorService retries) {
        this.tunnels = tunnels;
        this.firewall = firewall;
        this.clientPath = clientPath;
        this.names = names;
        this.ports = ports;
        this.ranks = ranks;
        this.hardware = new MacOverrides(firewall::join);
        this.retries = retries;
        this.lost = new UnreachableHosts(UnreachableHosts::responds, firewall::end, firewall::endIpv6);
        long pause = FIREWALL_CHECK.toMillis();
        var _ = retries.scheduleWithFixedDelay(this::restore, pause, pause, TimeUnit.MILLISECONDS);
    }

    /**
     * Returns how this node takes part in overlay networks. Empty without a firewall, which is needed to keep outsiders
     * out of them.
     */
    public Optional<DataPath> dataPath() {
        return firewall.isThere()
                ? tunnels.describe()
                        .map(path -> path.with(
                                (routesClients() ? ClientPath.NFTABLES : ClientPath.PROXY).text(), incomingFilter()))
                : Optional.empty();
    }

    private String incomingFilter() {
        var filter = IncomingFilter.find();
        filtersIpv6Alone = filter.ipv4().isEmpty() && filter.ipv6().isPresent();
        return filter.ipv4()
                .orElse(firewall.forwarding() == Forwarding.NONE ? "the firewall of its Docker Engine" : "");
    }

    /** Whether the firewall routes clients to tasks, bypassing the host's rules for incoming traffic. */
    private boolean routesClients() {
        try {
            return firewall.isThere()
                    && clientPath.get() == ClientPath.NFTABLES
                    && firewall.forwarding() != Forwarding.NONE;
        } catch (IOException failure) {
            LOG.warn("cannot read or save the routing mode for published ports: {}", failure.getMessage());
            return false;
        }
    }

    /**
     * Applies the DNS records and published ports of the desired node state. A port held by another process does not
     * put the node out of sync: the service's tasks report the conflict, and binding is retried until it succeeds.
     *
     * @throws IOException if the kernel still routes connections by older rules, so the node must not confirm this
     *     state to the managers
     */
    @Override
    public synchronized void apply(NodePicture cluster) throws IOException {
        kept = false;
        serve(cluster);
        requireRules();
    }

    @Override
    public synchronized void resume(NodePicture cluster) throws IOException {
        kept = true;
        serve(cluster);
        requireRules();
    }

    private void requireRules() throws IOException {
        if (firewall.isStale()) {
            throw new IOException(filterProblem);
        }
        if (tunnels.isStale()) {
            throw new IOException(problem);
        }
    }

    private void serve(NodePicture cluster) {
        var before = latest;
        latest = Optional.of(cluster);
        var nodeState = LocalPortFilter.of(cluster);
        clients = clients.next(cluster);
        if (before.isEmpty()) {
            // The kernel still has the previous daemon's rules, so DNS is all that clients are waiting for.
            names.use(new NodeDnsDirectory(cluster, clients));
        }
        boolean named = listen(nodeState);
        // Nothing routes to other nodes before the first state is applied, so nothing has to wait for the tunnels.
        var joining = before.isEmpty()
                ? CompletableFuture.supplyAsync(() -> join(cluster), Thread::startVirtualThread)
                : CompletableFuture.completedFuture(join(cluster));
        ports.passOn(ServedPorts.transit(nodeState, firewall.isThere()));
        hardware.update(cluster);
        var served = new ServedPorts(nodeState, ranks);
        var failed = ports.use(served.frontends());
        boolean filtered = filter(cluster, served);
        boolean joined = joining.join();
        names.use(new NodeDnsDirectory(cluster, clients));
        before.ifPresent(known -> {
            firewall.end(RemovedAddresses.between(known, cluster));
            firewall.endIpv6(RemovedAddresses.ipv6Between(known, cluster));
            // The task that reuses the address starts once this state is confirmed.
            firewall.awaitEnd(address -> RemovedAddresses.isReassigned(known, cluster, address));
        });
        lost.probeSoon(cluster);
        logFailure(failed);
        failures = failed;
        if ((!failed.isEmpty() || !named || !joined || !filtered) && !retrying) {
            retrying = true;
            boolean urgent = !named || failed.stream().anyMatch(failure -> runsHere(nodeState, failure.service()));
            var pause = urgent ? NETWORK_RETRY : joined ? REMOTE_RETRY : TUNNEL_RETRY;
            var _ = retries.schedule(this::again, pause.toMillis(), TimeUnit.MILLISECONDS);
        }
    }

    /** A tunnel failure does not stop the node from applying everything else. */
    private boolean join(NodePicture cluster) {
        try {
            if (kept) {
                tunnels.resume(cluster);
            } else {
                tunnels.apply(cluster);
            }
            problem = "";
            return true;
        } catch (IOException failure) {
            var text = String.valueOf(failure.getMessage());
            if (!text.equals(problem)) {
                LOG.warn("some containers on other nodes are unreachable: {}", text);
                problem = text;
            }
            return false;
        }
    }

    private boolean filter(NodePicture cluster, ServedPorts served) {
        try {
            var forwarding = firewall.forwarding();
            boolean direct = routesClients();
            var published = served.rules(ports.listening(), direct, forwarding);
            var rules = new FirewallRuleBuilder(cluster, clients.hosts());
            firewall.apply(rules.with(guests.now(), resolver(), published, forwarding));
            boolean passes = direct && forwarding == Forwarding.ALL && !filtersIpv6Alone;
            var ipv6 = passes ? served.ipv6(ports.listening(), new Ipv6Addresses(cluster)) : List.<Ipv6Port>of();
            firewall.apply(rules.ipv6(guests.now(), ipv6, ports.listening()));
            filterProblem = "";
            return true;
        } catch (IOException failure) {
            var text = String.valueOf(failure.getMessage());
            if (!text.equals(filterProblem)) {
                LOG.warn("cannot update virtual IPs and published ports: {}", text);
                filterProblem = text;
            }
            return false;
        }
    }

    /** Runs without this object's lock, so that the firewall check never delays an update. */
    private void restore() {
        try {
            firewall.check();
            filterAgain();
            restoreProblem = "";
        } catch (IOException failure) {
            var text = String.valueOf(failure.getMessage());
            if (!text.equals(restoreProblem)) {
                LOG.warn("cannot restore the nftables table: {}", text);
                restoreProblem = text;
            }
        }
    }

    /** Describes why the node's own rules could not be restored at the last check. */
    Optional<String> restoreProblem() {
        return Optional.of(restoreProblem)
                .filter(cause -> !cause.isEmpty())
                .map(cause -> "cannot restore the daemon's nftables table: " + cause);
    }

    /** Also picks up added and removed engine networks that stackctl does not manage. */
    private synchronized void filterAgain() {
        guests.invalidate();
        latest.ifPresent(lost::probeSoon);
        var _ = latest.isEmpty() || filter(latest.get(), new ServedPorts(LocalPortFilter.of(latest.get()), ranks));
    }

    /** When the firewall redirects port 53 to the resolver, a service can publish port 53 itself. */
    private int resolver() {
        return firewall.isThere() ? RESOLVER_PORT : DNS_PORT;
    }

    /** Returns traffic counters of the DNS server and the proxy. */
    public NodeMetricsSnapshot.Traffic traffic() {
        return new NodeMetricsSnapshot.Traffic(
                names.resolvedLocally(),
                names.passedOn(),
                ports.listening().size(),
                ports.openConnections(),
                ports.bufferedBytes());
    }

    private static boolean runsHere(NodePicture nodeState, String service) {
        return nodeState.tasks().values().stream()
                .anyMatch(task -> task.spec().name().equals(service));
    }

    private synchronized void again() {
        retrying = false;
        latest.ifPresent(this::serve);
    }

    private boolean listen(NodePicture nodeState) {
        var gateways = new LinkedHashSet<InetAddress>();
        nodeState.networks().values().forEach(network -> gateways.add(Inet.of(network.gateway())));
        return names.listenOn(gateways, resolver()).isEmpty();
    }

    @Override
    public void joined(List<StandaloneAttachment> containers, List<TaskInterface> tasks) {
        hardware.seen(containers, tasks);
    }

    @Override
    public Optional<Boolean> respondsEncrypted(Ipv4Address other) {
        return tunnels.respondsEncrypted(other);
    }

    /** Never runs during {@link #apply}, whose sockets would look like those of another process. */
    @Override
    public synchronized Optional<String> obstacle(io.stackctl.view.Frontend frontend) {
        return ServedPorts.published(frontend).flatMap(ports::probe);
    }

    @Override
    public synchronized Optional<String> holder(PortSpec port) {
        return ServedPorts.published(port).flatMap(ports::holder);
    }

    @Override
    public FirewallFaults firewallFaults(Optional<Integer> tunnelPort) {
        return firewall.faults(RESOLVER_PORT, tunnelPort);
    }

    private void logFailure(List<BindFailure> failed) {
        for (var failure : failed) {
            if (!failures.contains(failure)) {
                LOG.warn("service {}: {}", failure.service(), failure.reason());
            }
        }
    }

    @Override
    public void close() {
        ports.close();
        names.close();
        firewall.release();
    }
}
