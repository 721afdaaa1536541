package io.stackctl.node.member;

import io.grpc.BindableService;
import io.grpc.ManagedChannel;
import io.grpc.StatusException;
import io.stackctl.cluster.Node;
import io.stackctl.cluster.NodeCondition;
import io.stackctl.cluster.NodeId;
import io.stackctl.cluster.RequestId;
import io.stackctl.cluster.Revision;
import io.stackctl.cluster.reason.Advice;
import io.stackctl.node.agent.Agent;
import io.stackctl.node.agent.HostShutdown;
import io.stackctl.node.agent.LocalState;
import io.stackctl.node.agent.Worker;
import io.stackctl.node.agent.condition.DiskCheck;
import io.stackctl.node.agent.condition.OverlayCheck;
import io.stackctl.node.agent.lease.Leases;
import io.stackctl.node.agent.link.GrpcManagerLink;
import io.stackctl.node.agent.task.ClusterSockets;
import io.stackctl.node.agent.task.ContainerRuns;
import io.stackctl.node.agent.task.Reporter;
import io.stackctl.node.agent.task.TaskRunner;
import io.stackctl.node.agent.volume.UsedVolumes;
import io.stackctl.node.control.registry.ImageDigests;
import io.stackctl.node.control.request.InitializeCluster;
import io.stackctl.node.dataplane.ClientPathFile;
import io.stackctl.node.dataplane.HostNetworkChecks;
import io.stackctl.node.dataplane.NodeNetwork;
import io.stackctl.node.dataplane.RepeatedCheck;
import io.stackctl.node.dataplane.dns.DnsServer;
import io.stackctl.node.dataplane.dns.DnsSettings;
import io.stackctl.node.dataplane.ingress.IngressProxy;
import io.stackctl.node.dataplane.ingress.IngressSettings;
import io.stackctl.node.dataplane.rules.Firewall;
import io.stackctl.node.dataplane.tunnel.Tunnels;
import io.stackctl.node.docker.ContainerRuntime;
import io.stackctl.node.docker.Owner;
import io.stackctl.node.docker.mount.SecretFiles;
import io.stackctl.node.docker.mount.TmpfsMount;
import io.stackctl.node.io.EventLoops;
import io.stackctl.node.limits.PollIntervals;
import io.stackctl.node.member.host.EngineStatus;
import io.stackctl.node.member.host.NodeCleanup;
import io.stackctl.node.member.host.SecretsDirectory;
import io.stackctl.node.member.identity.DaemonRefusals;
import io.stackctl.node.member.identity.MemberLimits;
import io.stackctl.node.member.identity.NodeConfig;
import io.stackctl.node.member.identity.NodeIdentity;
import io.stackctl.node.member.peer.CertificateChangeListener;
import io.stackctl.node.member.peer.JoinConnectivityCheck;
import io.stackctl.node.member.peer.KnownManagers;
import io.stackctl.node.member.peer.LostAddressCheck;
import io.stackctl.node.member.peer.NodeEndpoint;
import io.stackctl.node.member.peer.OwnCertificate;
import io.stackctl.node.member.peer.RenewalCall;
import io.stackctl.node.metrics.NodeMetricsSnapshot;
import io.stackctl.node.store.DataKeys;
import io.stackctl.node.store.FatalExit;
import io.stackctl.node.store.LogFormat;
import io.stackctl.node.store.Peer;
import io.stackctl.node.store.StoreException;
import io.stackctl.node.trust.CertificateFiles;
import io.stackctl.node.trust.NodeCertificate;
import io.stackctl.node.trust.NodeCredentials;
import io.stackctl.node.trust.PeerAddress;
import io.stackctl.node.trust.TrustException;
import io.stackctl.node.volume.agent.DirectTransfers;
import io.stackctl.node.volume.agent.VolumeReceiver;
import io.stackctl.node.wiring.AgentWiring;
import io.stackctl.node.wiring.ControlPlane;
import io.stackctl.spec.Immutable;
import io.stackctl.view.DesiredNodeState;
import io.stackctl.view.NetworkAssignment;
import io.stackctl.wire.proto.DaemonStatusReply;
import io.stackctl.wire.proto.InitClusterReply;
import io.stackctl.wire.proto.RecoverClusterReply;
import io.stackctl.wire.proto.RestoreClusterReply;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * The components of a daemon that belongs to a cluster: the agent, DNS and load balancing, and the manager role. Starts
 * and stops them in order.
 */
public final class Membership implements AutoCloseable {
    public static final String RAFT = "raft";
    static final String AGENT = "agent";
    public static final String CERTIFICATES = "certificates";
    public static final String MANAGERS = "managers";
    static final String PEERS = "peers";
    static final String IMAGES = "images";

    private static final Path RESOLV_CONF = Path.of("/etc/resolv.conf");

    private final NodeIdentity identity;
    private final ContainerRuntime runtime;
    private final NodeNetwork network;
    private final ScheduledExecutorService retries;
    private final Worker worker;
    private final OwnCertificate certificate;
    private final Optional<ManagerRole> manager;

    /**
     * Why this manager is on standby, that is, runs without its {@link #manager} components; see {@link
     * ManagerStandby}.
     */
    private final Optional<Advice> standby;

    private final KnownManagers managers;
    private final NodeEndpoint endpoint;
    private final JoinConnectivityCheck connectivityCheck;
    private final Agent agent;
    private final LostAddressCheck lostAddress;
    private final List<Runnable> stopActions = new CopyOnWriteArrayList<>();

    /** Receives membership changes. The membership must not be closed on the calling thread. */
    interface Changes {
        /** The node's role has changed. */
        void onRoleChanged(Node.Role role);

        /** The node was removed from the cluster. */
        void onRemoved(NodeId node);

        /** Another host is connected with the node's identity. */
        void onDuplicateIdentity(NodeId node, String reason);
    }

    private Membership(
            NodeConfig config,
            Function<Owner, ContainerRuntime> engines,
            NodeIdentity identity,
            DataKeys keys,
            EventLoops loops,
            Supplier<ManagedChannel> dial,
            SecretFiles files,
            CertificateFiles certificates,
            Optional<NodeCredentials> savedCredentials,
            Changes changes,
            FatalExit fatal,
            Optional<Advice> standby)
            throws IOException {
        this.standby = standby.filter(_ -> hasManagerRole(savedCredentials));
        this.identity = identity;
        var owner = new Owner(identity.cluster(), identity.node());
        this.runtime = engines.apply(owner);
        this.retries = Executors.newSingleThreadScheduledExecutor(
                Thread.ofVirtual().name("network-retries").factory());
        var tunnels = new Tunnels(identity.node(), identity.dataPath(), this::clusterHosts);
        var dns = new DnsServer(loops, DnsSettings.standard(RESOLV_CONF), runtime::nameServers);
        var firewall = new Firewall(identity.node());
        this.network = new NodeNetwork(
                tunnels,
                firewall,
                new ClientPathFile(DataFiles.routingMode(config.dataDirectory())),
                dns,
                new IngressProxy(loops, IngressSettings.standard()),
                runtime::gatewayRank,
                retries);
        var reporter = new Reporter();
        var leases = Leases.open(DataFiles.lease(config.dataDirectory()), config.leaseGuardDirectory());
        this.worker = Worker.create(
                owner,
                runtime,
                files,
                tunnels,
                network,
                reporter,
                leases,
                InstantSource.system(),
                new ClusterSockets(config.engine(), config.dockerSocket()),
                new UsedVolumes(DataFiles.volumes(config.dataDirectory()), runtime.volumes()),
                new ContainerRuns(DataFiles.containerRuns(config.dataDirectory())));
        this.certificate = new OwnCertificate(loops, savedCredentials);
        this.manager = hasManagerRole(savedCredentials) && standby.isEmpty()
                ? Optional.of(new ManagerRole(
                        config, identity, keys, certificates, certificate, new ImageDigests(runtime::lookUp), fatal))
                : Optional.empty();
        this.managers = new KnownManagers(
                config.dataDirectory().resolve(MANAGERS),
                certificate::dialer,
                hasManagerRole(savedCredentials) ? Optional.of(dial.get()) : Optional.empty(),
                certificate::membershipReceived);
        // A node without a firewall takes no part in overlay networks, so it has nothing to wait for.
        this.connectivityCheck = new JoinConnectivityCheck(
                identity.node(),
                managers,
                () -> firewall.isAvailable() ? tunnels.hasRemoteHosts() : Optional.of(false));
        var transfers = new DirectTransfers(new VolumeReceiver(), certificate::dialer);
        this.agent = new Agent(
                new Agent.Settings(
                        owner,
                        identity.incarnation(),
                        LogFormat.HIGHEST,
                        identity.address().toString()),
                new GrpcManagerLink(managers, reason -> changes.onDuplicateIdentity(identity.node(), reason)),
                worker,
                reporter,
                runtime,
                network,
                network::dataPath,
                new LocalState(DataFiles.desiredState(config.dataDirectory())),
                new AgentWiring(transfers));
        RepeatedCheck.schedule(retries, PollIntervals.TUNNELS, "check the tunnels", tunnels::restore);
        RepeatedCheck.schedule(
                retries, MemberLimits.DISK_POLL_INTERVAL, "save the list of managers", managers::retrySave);
        this.lostAddress = new LostAddressCheck(
                identity, DataFiles.seenAddress(config.dataDirectory()), LostAddressCheck::isLocalAddress);
        watchHostNetwork();
        var disk = new DiskCheck(config.dataDirectory(), runtime);
        // Closing the store frees a little space, but the disk counts as full for as long as standby lasts.
        agent.conditions()
                .watch(NodeCondition.Kind.DISK_LOW, () -> disk.checkLow().or(this::standby));
        agent.conditions()
                .watch(NodeCondition.Kind.DISK_FULL, () -> standby().isPresent() ? standby() : disk.checkFull());
        agent.conditions().watch(NodeCondition.Kind.DNS, dns::upstreamProblem);
        agent.conditions()
                .watch(
                        NodeCondition.Kind.OVERLAY,
                        new OverlayCheck(agent::transit, identity.address().port(), network::respondsEncrypted));
        agent.onRemoved(() -> changes.onRemoved(identity.node()));
        var control = manager.map(ManagerRole::control);
        var listener = new CertificateChangeListener(
                hasManagerRole(savedCredentials) ? identity.incarnation() : 0,
                changes::onRoleChanged,
                agent::reportCertified);
        var renewal = new RenewalCall(identity.node(), control, managers);
        this.endpoint = new NodeEndpoint(identity, loops, certificates, certificate, control, renewal, listener);
        endpoint.serveToNodes(transfers.receiver());
    }

    private void watchHostNetwork() {
        var checks = new HostNetworkChecks(network, worker::networks, runtime::managesFirewall);
        agent.conditions().watch(NodeCondition.Kind.FIREWALL, HostNetworkChecks.INTERVAL, checks::firewallProblem);
        agent.conditions().watch(NodeCondition.Kind.FORWARDING, HostNetworkChecks.INTERVAL, checks::forwardingProblem);
        agent.conditions().watch(NodeCondition.Kind.ROUTES, HostNetworkChecks.INTERVAL, () -> {
            var lost = lostAddress.problem();
            return lost.isPresent() ? lost : checks.routeConflict();
        });
    }

    /** Reads the role from the certificate. A node without a certificate is initializing a new cluster. */
    private static boolean hasManagerRole(Optional<NodeCredentials> savedCredentials) {
        return savedCredentials
                .map(credentials -> credentials.certificate().role() == Node.Role.MANAGER)
                .orElse(true);
    }

    /**
     * Returns this node's advertised host, which is empty if it joined without one, followed by the managers' hosts.
     */
    private List<String> clusterHosts() {
        var managerAddresses =
                managers.addresses().stream().map(PeerAddress::parse).flatMap(Optional::stream);
        return Stream.concat(Stream.of(identity.address()), managerAddresses)
                .map(PeerAddress::host)
                .toList();
    }

    JoinConnectivityCheck connectivityCheck() {
        return connectivityCheck;
    }

    public KnownManagers managers() {
        return managers;
    }

    public static Membership open(
            NodeConfig config,
            Function<Owner, ContainerRuntime> engines,
            NodeIdentity identity,
            DataKeys keys,
            EventLoops loops,
            Supplier<ManagedChannel> dial,
            Changes changes,
            FatalExit fatal,
            Optional<Advice> standby)
            throws StoreException {
        try {
            var files = SecretFiles.open(new SecretsDirectory(config.runDirectory()).prepare(), new TmpfsMount());
            var certificates = certificates(config, keys);
            var savedCredentials = certificates.read();
            var next = savedCredentials.isPresent()
                    ? ManagerLogDirectory.prepare(config, identity, keys, savedCredentials.get())
                    : identity;
            if (savedCredentials.isPresent() && hasManagerRole(savedCredentials) && standby.isEmpty()) {
                LostChanges.recover(config.dataDirectory(), keys, new Peer(next.node(), next.incarnation()), fatal);
            }
            new KernelOwner(config).takeOver(next.node());
            return new Membership(
                    config,
                    engines,
                    next,
                    keys,
                    loops,
                    dial,
                    files,
                    certificates,
                    savedCredentials,
                    changes,
                    fatal,
                    standby);
        } catch (TrustException e) {
            throw new StoreException(String.valueOf(e.getMessage()), e);
        } catch (IOException e) {
            throw new StoreException(
                    "cannot use " + config.runDirectory() + " or " + config.dataDirectory() + ": " + e.getMessage(), e);
        }
    }

    public static CertificateFiles certificates(NodeConfig config, DataKeys keys) {
        return new CertificateFiles(config.dataDirectory().resolve(CERTIFICATES), AutolockKeeper.seal(keys));
    }

    /** Serves an operator service on the node's port once the port is open. */
    public void serveToOperators(BindableService service) {
        endpoint.serveToOperators(service);
    }

    /** Registers an action to run before the manager role stops. */
    public void beforeStop(Runnable action) {
        stopActions.add(action);
    }

    /** The node's certificate and trusted roots; empty until it has a certificate. */
    public Optional<NodeCredentials> credentials() {
        return certificate.credentials();
    }

    /** Describes why this manager is on standby, or else any problem with the node's certificate, and the remedy. */
    public Optional<String> problem() {
        return standby.map(Advice::text).or(certificate::problem);
    }

    /** Present while this manager only runs its agent; see {@link ManagerStandby}. */
    Optional<Advice> standby() {
        return standby;
    }

    /** Returns the node's certificate if it is no longer valid. */
    public Optional<NodeCertificate> invalidCertificate() {
        return certificate.invalidCertificate();
    }

    /** Resumes the saved desired node state, then starts taking part in the cluster. */
    public void start() throws StoreException {
        try {
            agent.start();
        } catch (IOException e) {
            throw new StoreException("cannot read this node's saved state: " + e.getMessage(), e);
        }
        if (manager.isPresent()) {
            manager.get().start();
        }
        if (standby.isPresent()) {
            endpoint.startWithoutPort();
        } else {
            endpoint.start();
        }
    }

    /** Whether this node is a manager, even on standby. */
    public boolean isManager() {
        return manager.isPresent() || standby.isPresent();
    }

    /** Empty on a worker and on a manager on standby. */
    public Optional<ControlPlane> manager() {
        return manager.map(ManagerRole::control);
    }

    /** The address at which other nodes reach this node, as HOST:PORT. */
    public String address() {
        return certificate.reportedAddress().orElse(identity.address().toString());
    }

    /** The manager's services for local callers; empty on a worker. */
    public List<BindableService> services() {
        return manager.map(ManagerRole::services).orElse(List.of());
    }

    /** Initializes a new cluster. Other nodes can join it once this returns. */
    public InitClusterReply initCluster(InitializeCluster request) throws StatusException, InterruptedException {
        return manager.orElseThrow().initCluster(request, endpoint);
    }

    /** Returns the reply to a restore once this manager is the leader and other nodes can join. */
    public RestoreClusterReply awaitRestored(ClusterRestore.RestoreResult restored)
            throws StatusException, InterruptedException {
        return manager.orElseThrow().awaitRestored(restored, endpoint);
    }

    /** Continues the cluster with this node as the only manager. */
    public RecoverClusterReply recover(RequestId id) throws StatusException, InterruptedException {
        return manager.orElseThrow(() -> DaemonRefusals.of(standby.orElseThrow().text()))
                .recover(id);
    }

    /**
     * Whether the cluster is initialized. False if this manager was stopped during {@code swarm init}, before the
     * cluster's first transaction was committed.
     */
    public boolean isInitialized() {
        return manager.map(role -> role.state().settings().id().isPresent()).orElse(true);
    }

    /** The networks in this node's desired state. */
    public List<NetworkAssignment> assignedNetworks() {
        return worker.networks();
    }

    public List<TaskRunner> taskRunners() {
        return worker.runners();
    }

    public NodeIdentity identity() {
        return identity;
    }

    public NodeMetricsSnapshot metrics() {
        return new NodeMetricsSnapshot(
                agent.connected(),
                agent.appliedRevision().value(),
                agent.applyTimes(),
                worker.engineResponds(),
                worker.taskCount(),
                network.traffic());
    }

    public void describe(DaemonStatusReply.Builder reply) {
        reply.setNodeId(identity.node().value())
                .setClusterId(identity.cluster().value())
                .setAddress(address())
                .setManager(isManager())
                .addAllManagerAddresses(managers.addresses());
        manager.ifPresent(role -> ManagerStatus.add(reply, role.state()));
        manager.flatMap(ManagerRole::upgradeProblem)
                .or(this::problem)
                .or(() -> lostAddress.problem().map(Advice::text))
                .ifPresent(reply::setProblem);
        EngineStatus.add(reply, runtime);
    }

    /** Hands over the node's leadership, tasks and volumes. {@code onLimit} first receives the longest that this can take. */
    public void handOverForShutdown(Consumer<Duration> onLimit) throws InterruptedException {
        HostShutdown shutdown = agent.beginHostShutdown();
        onLimit.accept(shutdown.limit());
        // A later leader change would abort the switchover of this node's volumes.
        if (manager.isPresent()) {
            manager.get().control().stepDownForShutdown();
        }
        shutdown.run();
    }

    /** Stops the node's tasks gracefully, then closes. {@link Departures} removes whatever is left. */
    public void leave() throws InterruptedException {
        agent.leave();
        closeManager();
        worker.apply(emptyState(identity.node()), Map.of(), true);
        new NodeCleanup(runtime).await(MemberLimits.LEAVE_TIMEOUT);
        worker.close();
        closeSharedResources();
    }

    private static DesiredNodeState emptyState(NodeId node) {
        return new DesiredNodeState(
                new Revision(Long.MAX_VALUE),
                node,
                Immutable.emptyMap(),
                Immutable.emptyMap(),
                Immutable.emptyMap(),
                List.of());
    }

    @Override
    public void close() {
        agent.close();
        closeManager();
        worker.close();
        closeSharedResources();
    }

    private void closeManager() {
        stopActions.forEach(Runnable::run);
        manager.ifPresent(ManagerRole::close);
        endpoint.close();
    }

    private void closeSharedResources() {
        managers.close();
        retries.shutdownNow();
        network.close();
        runtime.close();
    }
}
