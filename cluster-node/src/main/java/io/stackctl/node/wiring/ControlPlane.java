package io.stackctl.node.wiring;

import io.grpc.BindableService;
import io.grpc.ServerInterceptors;
import io.grpc.StatusException;
import io.stackctl.cluster.ClusterState;
import io.stackctl.cluster.Limits;
import io.stackctl.cluster.Node;
import io.stackctl.cluster.NodeId;
import io.stackctl.cluster.RequestId;
import io.stackctl.cluster.Revision;
import io.stackctl.node.backup.manager.BackupService;
import io.stackctl.node.control.access.CallAuthorizer;
import io.stackctl.node.control.api.ControlService;
import io.stackctl.node.control.api.Diagnosis;
import io.stackctl.node.control.api.PreDeployHolder;
import io.stackctl.node.control.api.StackLocks;
import io.stackctl.node.control.api.UnlockKeyRollout;
import io.stackctl.node.control.event.EventLog;
import io.stackctl.node.control.event.EventService;
import io.stackctl.node.control.exec.CommandService;
import io.stackctl.node.control.leader.ElectedLeader;
import io.stackctl.node.control.leader.ForwardedCaller;
import io.stackctl.node.control.leader.Forwarding;
import io.stackctl.node.control.leader.Freshness;
import io.stackctl.node.control.leader.LeaderAddress;
import io.stackctl.node.control.leader.LeaderLimits;
import io.stackctl.node.control.leader.Peers;
import io.stackctl.node.control.leader.ReachableManagers;
import io.stackctl.node.control.leader.ReadRouter;
import io.stackctl.node.control.leader.Recovery;
import io.stackctl.node.control.leader.VoterReconciler;
import io.stackctl.node.control.logs.TaskLogs;
import io.stackctl.node.control.loop.ControlLoop;
import io.stackctl.node.control.loop.CronEvaluator;
import io.stackctl.node.control.loop.Publisher;
import io.stackctl.node.control.loop.RandomIds;
import io.stackctl.node.control.loop.SafeMode;
import io.stackctl.node.control.loop.TickSource;
import io.stackctl.node.control.notify.Notifier;
import io.stackctl.node.control.notify.ProblemMonitor;
import io.stackctl.node.control.notify.WebhookService;
import io.stackctl.node.control.oidc.TokenExchangeService;
import io.stackctl.node.control.oidc.TrustRuleService;
import io.stackctl.node.control.operation.OperationService;
import io.stackctl.node.control.probe.ConnectivityService;
import io.stackctl.node.control.probe.PortCheck;
import io.stackctl.node.control.registry.ImageDigests;
import io.stackctl.node.control.request.Certificates;
import io.stackctl.node.control.request.ForceNewCluster;
import io.stackctl.node.control.request.InitializeCluster;
import io.stackctl.node.control.rpc.Replies;
import io.stackctl.node.control.session.AgentService;
import io.stackctl.node.control.session.CertificateService;
import io.stackctl.node.control.session.CommandBroker;
import io.stackctl.node.control.session.LogBroker;
import io.stackctl.node.control.session.RenewalService;
import io.stackctl.node.image.manager.ImageStorage;
import io.stackctl.node.limits.PollIntervals;
import io.stackctl.node.metrics.ManagerMetricsSnapshot;
import io.stackctl.node.store.Quorum;
import io.stackctl.node.store.Store;
import io.stackctl.node.store.StoreException;
import io.stackctl.node.trust.Access;
import io.stackctl.node.trust.DockerApiServerSubject;
import io.stackctl.node.trust.NodeCredentials;
import io.stackctl.node.trust.NodePort;
import io.stackctl.node.trust.TrustException;
import io.stackctl.node.volume.manager.VolumeDiscovery;
import io.stackctl.node.volume.manager.VolumeNodes;
import io.stackctl.node.volume.manager.VolumeService;
import io.stackctl.reconcile.Reconciler;
import io.stackctl.reconcile.TickCache;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * The manager part of the daemon: the store, the control loop that writes to it, and the gRPC services on top of both.
 * Contains only wiring.
 */
public final class ControlPlane implements AutoCloseable {
    /** How long a stopping leader waits for pending node reports to be committed. */
    private static final Duration FLUSH_TIMEOUT = Duration.ofSeconds(1);

    private final Store store;
    private final ControlLoop loop;
    private final Publisher publisher;
    private final AgentService agents;
    private final ControlService control;
    private final ConnectivityService connectivity;
    private final CommandService commands;
    private final VolumeService volumes;
    private final BackupService backups;
    private final Optional<ImageStorage> images;
    private final EventLog eventLog;
    private final EventService events;
    private final OperationService operations;
    private final Certificates certificates;
    private final CertificateService certificateService;
    private final RenewalService renewals;
    private final TrustRuleService trustRules;
    private final TokenExchangeService tokens;
    private final ProblemMonitor problems;
    private final WebhookService webhooks;
    private final Notifier notifier;
    private final Forwarding forwarding;
    private final Freshness freshness;
    private final UnlockKeyRollout unlockKeys;
    private final Peers peers;
    private final VoterReconciler voters;

    /**
     * Wires the components without starting them.
     *
     * @param peers the other managers
     * @param credentials the credentials that this manager presents to external CAs; empty while it has no certificate
     * @param fatal called on an internal error in the control loop; must terminate the process
     */
    public ControlPlane(
            Store store,
            Peers peers,
            ImageDigests digests,
            Supplier<Optional<NodeCredentials>> credentials,
            Consumer<Throwable> fatal) {
        this(store, peers, digests, credentials, Optional.empty(), Optional.empty(), fatal);
    }

    /**
     * Wires the components without starting them. If {@code imageDirectory} is empty, no images are stored. {@code
     * safeMode} is empty in normal operation.
     */
    public ControlPlane(
            Store store,
            Peers peers,
            ImageDigests digests,
            Supplier<Optional<NodeCredentials>> credentials,
            Optional<Path> imageDirectory,
            Optional<SafeMode> safeMode,
            Consumer<Throwable> fatal) {
        var ids = new RandomIds();
        var self = peers.self().node();
        this.peers = peers;
        this.store = store;
        this.loop = new ControlLoop(
                store, ids, InstantSource.system(), System::nanoTime, ControlPlane::reconciler, safeMode, fatal);
        this.publisher = new Publisher(loop);
        this.eventLog = new EventLog(publisher, loop.quarantines());
        this.events = new EventService(eventLog, InstantSource.system());
        var broker = new LogBroker();
        this.operations = new OperationService(publisher, loop);
        var leader = new LeaderAddress(self, loop, publisher, peers::leader, peers.channels()::address);
        var commandBroker = new CommandBroker();
        this.agents = new AgentService(publisher, loop, broker, commandBroker, leader, peers);
        this.commands = new CommandService(publisher, loop, agents, commandBroker, ids);
        this.volumes = new VolumeService(publisher, loop, agents, commandBroker);
        this.backups = new BackupService(
                self, publisher, loop, new VolumeNodes(publisher, agents, commandBroker), imageDirectory);
        var logs = new TaskLogs(publisher, agents, broker, ids, loop::leaderTerm);
        var locks = new StackLocks(
                loop::leaderTerm, stack -> PreDeployHolder.of(publisher.state(), stack), InstantSource.system());
        this.certificates =
                new Certificates(publisher::state, peers::voterIncarnation, InstantSource.system(), credentials);
        this.certificateService = new CertificateService(publisher, loop, leader, certificates, InstantSource.system());
        this.renewals = new RenewalService(self, certificates);
        this.unlockKeys = new UnlockKeyRollout(peers);
        var diagnosis = new Diagnosis(peers, publisher::state, InstantSource.system());
        this.control = new ControlService(
                self,
                publisher,
                loop,
                leader,
                digests,
                logs,
                locks,
                certificates,
                diagnosis,
                unlockKeys,
                new ReachableManagers(peers.quorum()),
                new PortCheck(publisher::state, agents.hostSurvey()),
                new VolumeDiscovery(publisher, agents, commandBroker),
                this::checkDemotion);
        this.connectivity = new ConnectivityService(publisher::state, agents.connectivityCheck(), agents.hostSurvey());
        this.freshness = new Freshness(peers.quorum());
        var elected = new ElectedLeader(self, leader::node, peers.channels(), ElectedLeader.Pause.REAL);
        this.problems = new ProblemMonitor(publisher::state, loop);
        this.webhooks = new WebhookService(publisher, loop, problems);
        this.notifier = new Notifier(publisher::state, loop, problems);
        this.trustRules = new TrustRuleService(publisher, loop);
        this.tokens = new TokenExchangeService(publisher, loop, elected, certificates, InstantSource.system());
        this.images = imageDirectory.map(directory ->
                new ImageStorage(directory, peers, loop, publisher::state, this::freshState, commandBroker));
        this.forwarding = new Forwarding(
                self,
                loop::isLeader,
                elected,
                Optional.of(new ReadRouter(self, publisher::state, freshness)),
                new ForwardedCaller(publisher::state, InstantSource.system()));
        this.voters = new VoterReconciler(
                peers.self(), seen -> awaitStateAfter(seen, PollIntervals.VOTER_CHECK), loop::isLeader, peers.quorum());
    }

    private void checkDemotion(NodeId manager) throws StatusException, InterruptedException {
        if (images.isPresent()) {
            images.get().requireCopiesElsewhere(manager);
        }
    }

    private static TickSource reconciler() {
        var tickCache = new TickCache(Limits.TASKS_PER_TICK);
        var cron = new CronEvaluator();
        return (state, observed, ids) -> Reconciler.tick(state, observed.with(cron), ids, tickCache);
    }

    public UnlockKeyRollout unlockKeys() {
        return unlockKeys;
    }

    /** Opens the store. Leader election proceeds asynchronously. */
    public void start() throws StoreException {
        loop.start();
        store.start(eventLog);
        voters.start();
        freshness.start();
        agents.start();
        notifier.start();
        backups.start();
        volumes.start();
        images.ifPresent(ImageStorage::start);
    }

    /** Returns the services for the local socket. */
    public List<BindableService> services() {
        List<BindableService> coreServices = List.of(
                withAuthorizationAndForwarding(control),
                withAuthorizationAndForwarding(trustRules),
                withAuthorizationAndForwarding(webhooks),
                withAuthorizationAndForwarding(operations),
                withAuthorizationAndForwarding(connectivity),
                withAuthorizationAndForwarding(commands),
                withAuthorizationAndForwarding(volumes),
                withAuthorizationAndForwarding(backups),
                withAuthorizationAndForwarding(events),
                agents);
        var imageServices = images.stream()
                .flatMap(storage ->
                        Stream.of(withAuthorizationAndForwarding(storage.forClients()), storage.forAgents()));
        return Stream.concat(coreServices.stream(), imageServices).toList();
    }

    private BindableService withAuthorizationAndForwarding(BindableService service) {
        return () -> ServerInterceptors.intercept(CallAuthorizer.guard(service, publisher::state), forwarding);
    }

    /** Registers the services for remote callers. */
    public void serve(NodePort port) {
        port.serve(certificateService, Access.ANYONE);
        port.serve(tokens, Access.ANYONE);
        port.serve(withAuthorizationAndForwarding(trustRules), Access.OPERATOR);
        port.serve(withAuthorizationAndForwarding(webhooks), Access.OPERATOR);
        port.serve(renewals, Access.MEMBER);
        port.serve(agents, Access.MEMBER);
        port.serve(withAuthorizationAndForwarding(control), Access.OPERATOR);
        port.serve(withAuthorizationAndForwarding(operations), Access.OPERATOR);
        port.serve(withAuthorizationAndForwarding(connectivity), Access.OPERATOR);
        port.serve(withAuthorizationAndForwarding(commands), Access.OPERATOR);
        port.serve(withAuthorizationAndForwarding(volumes), Access.OPERATOR);
        port.serve(withAuthorizationAndForwarding(backups), Access.OPERATOR);
        port.serve(withAuthorizationAndForwarding(events), Access.OPERATOR);
        images.ifPresent(storage -> {
            port.serve(withAuthorizationAndForwarding(storage.forClients()), Access.OPERATOR);
            port.serve(storage.forAgents(), Access.MEMBER);
            port.serve(storage.forManagers(), Access.PEER);
        });
        peers.raft().ifPresent(raft -> port.serve(raft, Access.PEER));
    }

    /**
     * Issues a certificate for a node in the cluster state.
     *
     * @return the certificate and its chain to the root, as PEM
     */
    public String issueCertificate(NodeId node, byte[] signingRequest) throws TrustException {
        try {
            return certificates.issue(node, signingRequest).getCertificates();
        } catch (StatusException e) {
            throw new TrustException(String.valueOf(e.getStatus().getDescription()), e);
        }
    }

    /** Issues a server certificate for this node's remote Docker Engine API endpoint. */
    public String issueCertificate(DockerApiServerSubject server, byte[] signingRequest) throws TrustException {
        try {
            return certificates.issueServer(server, signingRequest);
        } catch (StatusException e) {
            throw new TrustException(String.valueOf(e.getStatus().getDescription()), e);
        }
    }

    /**
     * Waits for a revision after {@code seen} or for the timeout, and returns the latest state in either case. Meant
     * for callers that tolerate a delay: a short pause keeps them from waking for each of hundreds of writes per
     * second.
     */
    public ClusterState awaitStateAfter(Revision seen, Duration timeout) throws InterruptedException {
        var _ = publisher.awaitAfter(seen, timeout);
        TimeUnit.NANOSECONDS.sleep(PollIntervals.STATE_CHANGE_DELAY.toNanos());
        return publisher.state();
    }

    public ClusterState state() {
        return publisher.state();
    }

    /**
     * Returns a state that includes every write acknowledged before this call.
     *
     * @throws StatusException if a quorum of managers does not respond
     */
    public ClusterState freshState() throws StatusException, InterruptedException {
        if (freshness.isReplicated() && !freshness.await(LeaderLimits.LEADER_TIMEOUT)) {
            throw Replies.noLeader();
        }
        return publisher.state();
    }

    /** Returns the latest state, after waiting at most about {@code wait} for a quorum to confirm that it is current. */
    public ClusterState lastKnownState(Duration wait) throws InterruptedException {
        if (wait.isPositive() && freshness.isReplicated()) {
            var _ = freshness.await(wait);
        }
        return publisher.state();
    }

    public boolean knowsLeader() {
        return peers.leader().isPresent();
    }

    public void stepDownForShutdown() throws InterruptedException {
        voters.stepDownForShutdown(publisher.state());
    }

    public ManagerMetricsSnapshot metrics() {
        var quorum = peers.quorum().get();
        var state = publisher.state();
        return new ManagerMetricsSnapshot(
                state,
                eventLog.counts(),
                loop.isLeader(),
                quorum.flatMap(Quorum::leader).isPresent(),
                quorum.map(group -> group.voters().size()).orElse(0),
                loop.queueSize(),
                loop.iterationTimes(),
                loop.writeTimes(),
                loop.quarantines().forClients(state).values().toList(),
                loop.quarantines().bugCounts(),
                loop.inSafeMode(),
                problems::current);
    }

    /** Initializes a new cluster in this empty store, with this node as its first manager. */
    public void initializeCluster(InitializeCluster request, Duration timeout)
            throws StatusException, InterruptedException {
        Replies.await(loop.submitWhenLeader(request, timeout));
    }

    /** Waits until this manager is the leader. */
    public boolean awaitLeading(Duration timeout) throws InterruptedException {
        return loop.awaitLeading(timeout);
    }

    /**
     * Makes this node the only manager of the cluster, keeping everything in its Raft log.
     *
     * @return the managers that were removed from the cluster
     * @throws StatusException if a quorum of managers still responds, so that no recovery is needed, or this manager
     *     cannot take over; nothing is changed in that case
     */
    public List<Node> recover(RequestId id) throws StatusException, InterruptedException {
        new Recovery(peers.quorum(), publisher::state).becomeSoleVoter();
        // Wait until this manager leads the new Raft group: its leadership of the previous group may still be ending.
        return Replies.await(loop.submitWhenLeader(
                new ForceNewCluster(id, peers.self().node()), LeaderLimits.FIRST_ELECTION_TIMEOUT));
    }

    @Override
    public void close() {
        notifier.close();
        backups.close();
        volumes.close();
        // Commit this node's own shutdown report, so that the next leader sees it.
        loop.flush(FLUSH_TIMEOUT);
        images.ifPresent(ImageStorage::close);
        voters.close();
        freshness.close();
        agents.close();
        publisher.close();
        loop.close();
        store.close();
    }
}
