package io.stackctl.node.dataplane;

import io.stackctl.cluster.DataPath;
import io.stackctl.cluster.NetworkId;
import io.stackctl.cluster.reason.Advice;
import io.stackctl.node.dataplane.dns.DnsServer;
import io.stackctl.node.dataplane.ingress.BindFailure;
import io.stackctl.node.dataplane.ingress.IngressProxy;
import io.stackctl.node.dataplane.rules.BlockedPort;
import io.stackctl.node.dataplane.rules.ClientPath;
import io.stackctl.node.dataplane.rules.EngineSubnets;
import io.stackctl.node.dataplane.rules.Firewall;
import io.stackctl.node.dataplane.rules.FirewallFaults;
import io.stackctl.node.dataplane.rules.Forwarding;
import io.stackctl.node.dataplane.rules.IncomingFilter;
import io.stackctl.node.dataplane.rules.Ipv6Port;
import io.stackctl.node.dataplane.tunnel.Inet;
import io.stackctl.node.dataplane.tunnel.Tunnels;
import io.stackctl.node.docker.GatewayRank;
import io.stackctl.node.docker.StandaloneAttachment;
import io.stackctl.node.docker.TaskInterface;
import io.stackctl.node.metrics.NodeMetricsSnapshot;
import io.stackctl.spec.Ipv4Address;
import io.stackctl.spec.PortSpec;
import io.stackctl.view.DesiredNodeState;
import java.io.IOException;
import java.net.InetAddress;
import java.time.Duration;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ScheduledFuture;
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
    private static final Duration BIND_RETRY_INTERVAL = Duration.ofSeconds(1);

    private static final Logger LOG = LoggerFactory.getLogger(NodeNetwork.class);

    /**
     * Retry interval for a port that another process holds, on a node without a task of the service. It is long because
     * other nodes serve the port, and this node should not take it from a process that is only restarting.
     */
    private static final Duration REMOTE_RETRY_INTERVAL = Duration.ofSeconds(30);

    /** Retry interval for a tunnel that could not be set up. Each attempt spawns processes. */
    private static final Duration TUNNEL_RETRY_INTERVAL = Duration.ofSeconds(3);

    /** How long a stopping daemon waits for proxied requests. New clients of the proxy wait that much longer. */
    private static final Duration DRAIN_TIMEOUT = Duration.ofSeconds(1);

    private static final int DNS_PORT = 53;

    /** The resolver's port when the firewall redirects port 53 to it. It is below the kernel's ephemeral port range. */
    static final int RESOLVER_PORT = 26_353;

    /** How often the node checks whether its rules have been removed from the host's firewall. */
    private static final Duration FIREWALL_CHECK_INTERVAL = Duration.ofSeconds(5);

    private final Tunnels tunnels;
    private final Firewall firewall;
    private final ClientPathFile clientPath;
    private final DnsServer dns;
    private final IngressProxy proxy;
    private final ScheduledExecutorService retries;
    private final EngineSubnets engineSubnets = new EngineSubnets();
    private final UnreachableHosts unreachableHosts;
    private final MacOverrides macOverrides;
    private final Function<NetworkId, Optional<GatewayRank>> gatewayRanks;
    private Optional<DesiredNodeState> latest = Optional.empty();
    /** Whether {@link #latest} was saved by an earlier run of the daemon. */
    private boolean fromDisk;

    private NodeClients clients = NodeClients.NONE;
    private List<BindFailure> failures = List.of();
    private Optional<ScheduledFuture<?>> nextRetry = Optional.empty();
    private String tunnelProblem = "";
    /** Whether the host filters incoming IPv6 traffic but not IPv4. True until first checked. */
    private volatile boolean filtersOnlyIpv6 = true;

    private String firewallProblem = "";
    private volatile String restoreProblem = "";

    /** @param retries retries ports and addresses that could not be bound, and runs the periodic firewall check */
    public NodeNetwork(
            Tunnels tunnels,
            Firewall firewall,
            ClientPathFile clientPath,
            DnsServer dns,
            IngressProxy proxy,
            Function<NetworkId, Optional<GatewayRank>> gatewayRanks,
            ScheduledExecutorService retries) {
        this.tunnels = tunnels;
        this.firewall = firewall;
        this.clientPath = clientPath;
        this.dns = dns;
        this.proxy = proxy;
        this.gatewayRanks = gatewayRanks;
        this.macOverrides = new MacOverrides(firewall::setMacAddresses);
        this.retries = retries;
        this.unreachableHosts = new UnreachableHosts(
                UnreachableHosts::responds, firewall::resetConnections, firewall::resetIpv6Connections);
        RepeatedCheck.schedule(retries, FIREWALL_CHECK_INTERVAL, "check the firewall", this::restoreFirewall);
    }

    /**
     * Returns how this node takes part in overlay networks. Empty without a firewall, which is needed to block traffic
     * into them from outside the cluster.
     */
    public Optional<DataPath> dataPath() {
        return firewall.isAvailable()
                ? tunnels.describe()
                        .map(path -> path.with(
                                (firewallRoutesClients() ? ClientPath.NFTABLES : ClientPath.PROXY).text(),
                                incomingFilter()))
                        .map(path -> path.withBypassChosen(clientPath.isBypassChosen()))
                : Optional.empty();
    }

    private String incomingFilter() {
        var filter = IncomingFilter.find();
        filtersOnlyIpv6 = filter.ipv4().isEmpty() && filter.ipv6().isPresent();
        return filter.ipv4()
                .orElse(firewall.forwarding() == Forwarding.NONE ? "the firewall of its Docker Engine" : "");
    }

    /** Whether the firewall routes clients to tasks, bypassing the host's rules for incoming traffic. */
    private boolean firewallRoutesClients() {
        try {
            return firewall.isAvailable()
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
    public synchronized void apply(DesiredNodeState desired) throws IOException {
        fromDisk = false;
        applyAll(desired);
        failIfRulesAreStale();
    }

    @Override
    public synchronized void resume(DesiredNodeState desired) throws IOException {
        fromDisk = true;
        applyAll(desired);
        failIfRulesAreStale();
    }

    private void failIfRulesAreStale() throws IOException {
        if (firewall.isStale()) {
            throw new IOException(firewallProblem);
        }
        if (tunnels.isStale()) {
            throw new IOException(tunnelProblem);
        }
    }

    private void applyAll(DesiredNodeState desired) {
        var before = latest;
        latest = Optional.of(desired);
        var nodeState = LocalPortFilter.apply(desired);
        clients = clients.next(desired);
        if (before.isEmpty()) {
            // The kernel still has the previous daemon's rules, so clients are waiting only for DNS. Start serving it
            // first.
            dns.use(new NodeDnsDirectory(desired, clients));
        }
        boolean dnsListening = listenDns(nodeState);
        // Nothing routes to other nodes before the first state is applied, so the tunnels can be set up in parallel.
        var tunnelSetup = before.isEmpty()
                ? CompletableFuture.supplyAsync(() -> applyTunnels(desired), Thread::startVirtualThread)
                : CompletableFuture.completedFuture(applyTunnels(desired));
        proxy.setTransit(ServedPorts.transit(nodeState, firewall.isAvailable()));
        macOverrides.update(desired);
        var served = new ServedPorts(nodeState, gatewayRanks);
        var failed = proxy.use(served.frontends());
        boolean firewallApplied = applyFirewall(desired, served);
        boolean tunnelsApplied = tunnelSetup.join();
        dns.use(new NodeDnsDirectory(desired, clients));
        before.ifPresent(previous -> {
            firewall.resetConnections(RemovedAddresses.between(previous, desired));
            firewall.resetIpv6Connections(RemovedAddresses.ipv6Between(previous, desired));
            // Wait until connections to reassigned addresses are reset, because the task that reuses an address starts
            // once this state is confirmed.
            firewall.awaitReset(address -> RemovedAddresses.isReassigned(previous, desired, address));
        });
        unreachableHosts.probeSoon(desired);
        logFailure(failed);
        failures = failed;
        if (!failed.isEmpty() || !dnsListening || !tunnelsApplied || !firewallApplied) {
            boolean urgent =
                    !dnsListening || failed.stream().anyMatch(failure -> hasLocalTask(nodeState, failure.service()));
            var delay = urgent ? BIND_RETRY_INTERVAL : tunnelsApplied ? REMOTE_RETRY_INTERVAL : TUNNEL_RETRY_INTERVAL;
            retryWithin(delay);
        }
    }

    /** Replaces a later retry, which would keep a port closed long after its task has started. */
    private void retryWithin(Duration delay) {
        if (nextRetry
                .filter(planned -> planned.getDelay(TimeUnit.MILLISECONDS) <= delay.toMillis())
                .isPresent()) {
            return;
        }
        nextRetry.ifPresent(planned -> planned.cancel(false));
        nextRetry = Optional.of(retries.schedule(this::retry, delay.toMillis(), TimeUnit.MILLISECONDS));
    }

    /** A tunnel failure does not stop the node from applying everything else. */
    private boolean applyTunnels(DesiredNodeState desired) {
        try {
            if (fromDisk) {
                tunnels.resume(desired);
            } else {
                tunnels.apply(desired);
            }
            tunnelProblem = "";
            return true;
        } catch (IOException failure) {
            var text = String.valueOf(failure.getMessage());
            if (!text.equals(tunnelProblem)) {
                LOG.warn("some containers on other nodes are unreachable: {}", text);
                tunnelProblem = text;
            }
            return false;
        }
    }

    private boolean applyFirewall(DesiredNodeState desired, ServedPorts served) {
        try {
            var forwarding = firewall.forwarding();
            boolean routedByFirewall = firewallRoutesClients();
            var published = served.rules(proxy.listening(), routedByFirewall, forwarding);
            var rules = new FirewallRuleBuilder(desired, clients.hosts());
            firewall.apply(rules.ipv4(engineSubnets.current(), resolverPort(), published, forwarding));
            boolean gated = !routedByFirewall && forwarding == Forwarding.ALL;
            firewall.routeAccepted(gated ? served.rules(proxy.listening(), true, forwarding) : List.of());
            boolean routesIpv6 = routedByFirewall && forwarding == Forwarding.ALL && !filtersOnlyIpv6;
            var ipv6 = routesIpv6 ? served.ipv6(proxy.listening(), new Ipv6Addresses(desired)) : List.<Ipv6Port>of();
            firewall.apply(rules.ipv6(engineSubnets.current(), ipv6, proxy.listening()));
            firewallProblem = "";
            return true;
        } catch (IOException failure) {
            var text = String.valueOf(failure.getMessage());
            if (!text.equals(firewallProblem)) {
                LOG.warn("cannot update virtual IPs and published ports: {}", text);
                firewallProblem = text;
            }
            return false;
        }
    }

    /** Runs without this object's lock, so that the firewall check never delays an update. */
    private void restoreFirewall() {
        try {
            firewall.check();
            reapplyFirewall();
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
    Optional<Advice> restoreProblem() {
        return Optional.of(restoreProblem)
                .filter(cause -> !cause.isEmpty())
                .map(cause -> Advice.of("cannot restore the daemon's nftables table: " + cause));
    }

    /** Also picks up added and removed engine networks that stackctl does not manage. */
    private synchronized void reapplyFirewall() {
        engineSubnets.invalidate();
        latest.ifPresent(unreachableHosts::probeSoon);
        var _ = latest.isEmpty()
                || applyFirewall(latest.get(), new ServedPorts(LocalPortFilter.apply(latest.get()), gatewayRanks));
    }

    /** When the firewall redirects port 53 to the resolver, a service can publish port 53 itself. */
    private int resolverPort() {
        return firewall.isAvailable() ? RESOLVER_PORT : DNS_PORT;
    }

    /** Returns traffic counters of the DNS server and the proxy. */
    public NodeMetricsSnapshot.Traffic traffic() {
        return new NodeMetricsSnapshot.Traffic(
                dns.resolvedLocally(),
                dns.forwarded(),
                proxy.listening().size(),
                proxy.openConnections(),
                proxy.bufferedBytes());
    }

    private static boolean hasLocalTask(DesiredNodeState nodeState, String service) {
        return nodeState.tasks().values().stream()
                .anyMatch(task -> task.spec().name().equals(service));
    }

    private synchronized void retry() {
        nextRetry = Optional.empty();
        latest.ifPresent(this::applyAll);
    }

    private boolean listenDns(DesiredNodeState nodeState) {
        var gateways = new LinkedHashSet<InetAddress>();
        nodeState.networks().values().forEach(network -> gateways.add(Inet.of(network.gateway())));
        return dns.listenOn(gateways, resolverPort()).isEmpty();
    }

    @Override
    public void updateAttachments(List<StandaloneAttachment> containers, List<TaskInterface> tasks) {
        macOverrides.setInterfaces(containers, tasks);
    }

    @Override
    public Optional<Boolean> respondsEncrypted(Ipv4Address other) {
        return tunnels.respondsEncrypted(other);
    }

    /**
     * Returns why the port cannot be bound. Synchronized so that it never runs during {@link #apply}, whose sockets
     * would look like those of another process.
     */
    @Override
    public synchronized Optional<String> unavailableReason(io.stackctl.view.Frontend frontend) {
        return ServedPorts.publishedPort(frontend).flatMap(proxy::probe);
    }

    @Override
    public synchronized Optional<String> portOwner(PortSpec port) {
        return ServedPorts.publishedPort(port).flatMap(proxy::describePortUser);
    }

    @Override
    public FirewallFaults firewallFaults(Optional<Integer> tunnelPort) {
        return firewall.faults(RESOLVER_PORT, tunnelPort);
    }

    @Override
    public List<BlockedPort> blockedPorts(List<PortSpec> ports) {
        boolean bypassesInputRules = firewallRoutesClients();
        return firewall.blockedPorts(ports.stream()
                .filter(port -> !bypassesInputRules || port.proxyProtocol())
                .filter(ServedPorts::isOnExternalIpv4Address)
                .toList());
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
        proxy.drain(DRAIN_TIMEOUT);
        proxy.close();
        dns.close();
        firewall.release();
    }
}
