package io.stackctl.node.network;

import io.stackctl.cluster.DataPath;
import io.stackctl.cluster.NetworkId;
import io.stackctl.node.agent.DataPlane;
import io.stackctl.node.agent.task.PortProbe;
import io.stackctl.node.dns.DnsServer;
import io.stackctl.node.docker.GatewayRank;
import io.stackctl.node.docker.JoinedContainer;
import io.stackctl.node.docker.TaskInterface;
import io.stackctl.node.ingress.BindFailure;
import io.stackctl.node.ingress.IngressProxy;
import io.stackctl.node.metrics.NodeMeasures;
import io.stackctl.node.rules.ClientPath;
import io.stackctl.node.rules.Firewall;
import io.stackctl.node.rules.FirewallFaults;
import io.stackctl.node.rules.Forwarding;
import io.stackctl.node.rules.GuestNetworks;
import io.stackctl.node.rules.IncomingFilter;
import io.stackctl.node.rules.Ipv6Port;
import io.stackctl.node.tunnel.Inet;
import io.stackctl.node.tunnel.Tunnels;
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
 * Names and published ports of one node. Both follow the same picture; when {@link #follow} returns, new connections and
 * new questions see that picture.
 */
public final class NodeNetwork implements DataPlane, PortProbe, AutoCloseable {
    /** How long until a port or name server address that could not be had is tried again. */
    private static final Duration NETWORK_RETRY = Duration.ofSeconds(1);

    private static final Logger LOG = LoggerFactory.getLogger(NodeNetwork.class);

    /**
     * How long until a port is tried again that another program has, on a node without a task of the service: others serve it, and that
     * program may only restart.
     */
    private static final Duration REMOTE_RETRY = Duration.ofSeconds(30);

    /** How long until a way to other nodes is tried again that could not be made; each try starts programs. */
    private static final Duration TUNNEL_RETRY = Duration.ofSeconds(3);

    private static final int DNS_PORT = 53;

    /** Where the resolver listens when the firewall leads port 53 there: below those that the kernel gives to whoever wants any. */
    private static final int RESOLVER_PORT = 26_353;

    /** How often the node looks whether somebody has taken its rules out of the machine's firewall. */
    private static final Duration FIREWALL_CHECK = Duration.ofSeconds(5);

    private final Tunnels tunnels;
    private final Firewall firewall;
    private final ClientPathFile clientPath;
    private final DnsServer names;
    private final IngressProxy ports;
    private final ScheduledExecutorService retries;
    private final GuestNetworks guests = new GuestNetworks();
    private final LostMachines lost;
    private final RealHardware hardware;
    private final Function<NetworkId, Optional<GatewayRank>> ranks;
    private Optional<NodePicture> latest = Optional.empty();
    /** {@link #latest} is from an earlier life of the daemon. */
    private boolean kept;

    private NodeClients clients = NodeClients.NONE;
    private List<BindFailure> failures = List.of();
    private boolean retrying;
    private String trouble = "";
    /** The machine's rules for what comes in count for IPv6 and for nothing else. True until it was looked at. */
    private volatile boolean filtersIpv6Alone = true;

    private String filterTrouble = "";
    private String restoreTrouble = "";

    /** @param retries runs the tries to have a port or address that could not be had, and looks after the firewall */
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
        this.hardware = new RealHardware(firewall::join);
        this.retries = retries;
        this.lost = new LostMachines(LostMachines::answers, firewall::end, firewall::endIpv6);
        long pause = FIREWALL_CHECK.toMillis();
        var _ = retries.scheduleWithFixedDelay(this::restore, pause, pause, TimeUnit.MILLISECONDS);
    }

    /** How this node takes part in networks over several nodes: not at all without a firewall that keeps strangers out of them. */
    public Optional<DataPath> dataPath() {
        return firewall.isThere()
                ? tunnels.describe()
                        .map(path -> path.with(
                                (leadsClients() ? ClientPath.NFTABLES : ClientPath.PROXY).text(), incomingFilter()))
                : Optional.empty();
    }

    private String incomingFilter() {
        var filter = IncomingFilter.find();
        filtersIpv6Alone = filter.ipv4().isEmpty() && filter.ipv6().isPresent();
        return filter.ipv4()
                .orElse(firewall.forwarding() == Forwarding.NONE ? "the firewall of its Docker Engine" : "");
    }

    /** Whether the firewall takes clients to tasks, past the machine's own rules for what comes in. */
    private boolean leadsClients() {
        try {
            return firewall.isThere()
                    && clientPath.get() == ClientPath.NFTABLES
                    && firewall.forwarding() != Forwarding.NONE;
        } catch (IOException failure) {
            LOG.warn("cannot keep by what clients are led to published ports: {}", failure.getMessage());
            return false;
        }
    }

    /**
     * Serves the picture's names and ports from now on. A port that another process holds does not keep the node from
     * following: its tasks say so, and the port is tried again until it can be had.
     *
     * @throws IOException the kernel still leads connections as before, so managers must not hear that this picture is followed
     */
    @Override
    public synchronized void follow(NodePicture cluster) throws IOException {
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
            throw new IOException(filterTrouble);
        }
        if (tunnels.isStale()) {
            throw new IOException(trouble);
        }
    }

    private void serve(NodePicture cluster) {
        var before = latest;
        latest = Optional.of(cluster);
        var picture = OwnNode.of(cluster);
        clients = clients.next(cluster);
        if (before.isEmpty()) {
            // The kernel still leads connections as the daemon before has told it: what clients wait for are names.
            names.use(new PictureNames(cluster, clients));
        }
        boolean named = listen(picture);
        // Before the first picture nothing leads to other nodes, so nothing has to wait for the ways there.
        var joining = before.isEmpty()
                ? CompletableFuture.supplyAsync(() -> join(cluster), Thread::startVirtualThread)
                : CompletableFuture.completedFuture(join(cluster));
        ports.passOn(ServedPorts.transit(picture, firewall.isThere()));
        hardware.follow(cluster);
        var served = new ServedPorts(picture, ranks);
        var failed = ports.use(served.frontends());
        boolean filtered = filter(cluster, served);
        boolean joined = joining.join();
        names.use(new PictureNames(cluster, clients));
        before.ifPresent(known -> {
            firewall.end(GoneAddresses.between(known, cluster));
            firewall.endIpv6(GoneAddresses.ipv6Between(known, cluster));
            // Its task starts when this picture is confirmed.
            firewall.awaitEnd(address -> GoneAddresses.isGivenAnew(known, cluster, address));
        });
        lost.look(cluster);
        tell(failed);
        failures = failed;
        if ((!failed.isEmpty() || !named || !joined || !filtered) && !retrying) {
            retrying = true;
            boolean urgent = !named || failed.stream().anyMatch(failure -> runsHere(picture, failure.service()));
            var pause = urgent ? NETWORK_RETRY : joined ? REMOTE_RETRY : TUNNEL_RETRY;
            var _ = retries.schedule(this::again, pause.toMillis(), TimeUnit.MILLISECONDS);
        }
    }

    /** What cannot be had of the tunnels does not keep the node from serving what it can. */
    private boolean join(NodePicture cluster) {
        try {
            if (kept) {
                tunnels.resume(cluster);
            } else {
                tunnels.follow(cluster);
            }
            trouble = "";
            return true;
        } catch (IOException failure) {
            var words = String.valueOf(failure.getMessage());
            if (!words.equals(trouble)) {
                LOG.warn("not all containers of other nodes are reached: {}", words);
                trouble = words;
            }
            return false;
        }
    }

    private boolean filter(NodePicture cluster, ServedPorts served) {
        try {
            var forwarding = firewall.forwarding();
            boolean direct = leadsClients();
            var published = served.rules(ports.listening(), direct, forwarding);
            var rules = new PictureRules(cluster, clients.hosts());
            firewall.follow(rules.with(guests.now(), resolver(), published, forwarding));
            boolean passes = direct && forwarding == Forwarding.ALL && !filtersIpv6Alone;
            var ipv6 = passes ? served.ipv6(ports.listening(), new Ipv6Addresses(cluster)) : List.<Ipv6Port>of();
            firewall.follow(rules.ipv6(guests.now(), ipv6, ports.listening()));
            filterTrouble = "";
            return true;
        } catch (IOException failure) {
            var words = String.valueOf(failure.getMessage());
            if (!words.equals(filterTrouble)) {
                LOG.warn("service addresses and published ports do not follow: {}", words);
                filterTrouble = words;
            }
            return false;
        }
    }

    /** Not under this object's lock: no picture waits for the look at the firewall. */
    private void restore() {
        try {
            firewall.check();
            filterAgain();
            restoreTrouble = "";
        } catch (IOException failure) {
            var words = String.valueOf(failure.getMessage());
            if (!words.equals(restoreTrouble)) {
                LOG.warn("the firewall's table cannot be restored: {}", words);
                restoreTrouble = words;
            }
        }
    }

    /** Networks of containers that are not ours come and go as well. */
    private synchronized void filterAgain() {
        guests.lookAgain();
        latest.ifPresent(lost::look);
        var _ = latest.isEmpty() || filter(latest.get(), new ServedPorts(OwnNode.of(latest.get()), ranks));
    }

    /** Where the firewall leads port 53 there, a service can publish that port. */
    private int resolver() {
        return firewall.isThere() ? RESOLVER_PORT : DNS_PORT;
    }

    /** What goes through the name server and the proxy. */
    public NodeMeasures.Traffic traffic() {
        return new NodeMeasures.Traffic(
                names.answered(),
                names.passedOn(),
                ports.listening().size(),
                ports.openConnections(),
                ports.bufferedBytes());
    }

    private static boolean runsHere(NodePicture picture, String service) {
        return picture.tasks().values().stream()
                .anyMatch(task -> task.spec().name().equals(service));
    }

    private synchronized void again() {
        retrying = false;
        latest.ifPresent(this::serve);
    }

    private boolean listen(NodePicture picture) {
        var gateways = new LinkedHashSet<InetAddress>();
        picture.networks().values().forEach(network -> gateways.add(Inet.of(network.gateway())));
        return names.listenOn(gateways, resolver()).isEmpty();
    }

    @Override
    public void joined(List<JoinedContainer> containers, List<TaskInterface> tasks) {
        hardware.seen(containers, tasks);
    }

    @Override
    public Optional<Boolean> encryptedWay(Ipv4Address other) {
        return tunnels.encryptedWay(other);
    }

    /** Never in the middle of {@link #follow}, whose sockets would look like those of a stranger. */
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

    private void tell(List<BindFailure> failed) {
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
