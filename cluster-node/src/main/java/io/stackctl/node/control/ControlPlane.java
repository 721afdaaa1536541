package io.stackctl.node.control;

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
import io.stackctl.node.control.api.StackLocks;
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
import io.stackctl.node.control.notify.WebhookService;
import io.stackctl.node.control.oidc.TokenExchangeService;
import io.stackctl.node.control.oidc.TrustRuleService;
import io.stackctl.node.control.operation.OperationService;
import io.stackctl.node.control.probe.ConnectivityService;
import io.stackctl.node.control.probe.PortCheck;
import io.stackctl.node.control.request.Certificates;
import io.stackctl.node.control.request.ForceNewCluster;
import io.stackctl.node.control.request.InitializeCluster;
import io.stackctl.node.control.rpc.Replies;
import io.stackctl.node.control.session.AgentService;
import io.stackctl.node.control.session.CertificateService;
import io.stackctl.node.control.session.CommandBroker;
import io.stackctl.node.control.session.LogBroker;
import io.stackctl.node.control.session.RenewalService;
import io.stackctl.node.image.manager.ImageDigests;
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
import io.stackctl.reconcile.Memo;
import io.stackctl.reconcile.Reconciler;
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
    private static final Duration SETTLE = Duration.ofSeconds(1);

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
    private final EventLog happened;
    private final EventService events;
    private final OperationService operations;
    private final Certificates certificates;
    private final CertificateService joining;
    private final RenewalService renewals;
    private final TrustRuleService trustRules;
    private final TokenExchangeService tokens;
    private final WebhookService webhooks;
    private final Notifier notifier;
    private final Forwarding forwarding;
    private final Freshness freshness;
    private final Peers peers;
    private final VoterReconciler voters;

    /**
     * Wires the components without starting them.
     *
     * @param peers the other managers
     * @param own the credentials that this manager presents to external CAs; empty while it has no certificate
     * @param fatal called on an internal error in the control loop; must terminate the process
     */
    public ControlPlane(
            Store store,
            Peers peers,
            ImageDigests digests,
            Supplier<Optional<NodeCredentials>> own,
            Consumer<Throwable> fatal) {
        this(store, peers, digests, own, Optional.empty(), Optional.empty(), fatal);
    }

    /** As above; {@code imageDirectory} is empty to store no images, and {@code safeMode} for normal operation. */
    public ControlPlane(
            Store store,
            Peers peers,
            ImageDigests digests,
            Supplier<Optional<NodeCredentials>> own,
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
        this.happened = new EventLog(publisher, loop.quarantines());
        this.events = new EventService(happened, InstantSource.system());
        var broker = new LogBroker();
        this.operations = new OperationService(publisher, loop);
        var leader = new LeaderAddress(self, loop, publisher, peers::leader, peers.channels()::address);
        var running = new CommandBroker();
        this.agents = new AgentService(publisher, loop, broker, running, leader, peers);
        this.commands = new CommandService(publisher, loop, agents, running, ids);
        this.volumes = new VolumeService(publisher, loop, agents, running);
        this.backups =
                new BackupService(self, publisher, loop, new VolumeNodes(publisher, agents, running), imageDirectory);
        var logs = new TaskLogs(publisher, agents, broker, ids, loop::leadership);
        var locks = new StackLocks(loop::leadership, InstantSource.system());
        this.certificates = new Certificates(publisher::state, peers::votesAs, InstantSource.system(), own);
        this.joining = new CertificateService(publisher, loop, leader, certificates, InstantSource.system());
        this.renewals = new RenewalService(self, certificates);
        var diagnosis = new Diagnosis(peers, publisher::state, agents::clocks, InstantSource.system());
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
                new ReachableManagers(peers.quorum()),
                new PortCheck(publisher::state, agents.hosts()),
                new VolumeDiscovery(publisher, agents, running),
                this::checkDemotion);
        this.connectivity = new ConnectivityService(publisher::state, agents.survey(), agents.hosts());
        this.freshness = new Freshness(peers.quorum());
        var elected = new ElectedLeader(self, leader::node, peers.channels(), ElectedLeader.Pause.REAL);
        this.webhooks = new WebhookService(publisher, loop);
        this.notifier = new Notifier(publisher::state, loop);
        this.trustRules = new TrustRuleService(publisher, loop);
        this.tokens = new TokenExchangeService(publisher, loop, elected, certificates, InstantSource.system());
        this.images = imageDirectory.map(
                directory -> new ImageStorage(directory, peers, loop, publisher::state, this::fresh));
        this.forwarding = new Forwarding(
                self,
                loop::leading,
                elected,
                Optional.of(new ReadRouter(self, publisher::state, freshness)),
                new ForwardedCaller(publisher::state, InstantSource.system()));
        this.voters = new VoterReconciler(
                peers.self(), seen -> after(seen, PollIntervals.VOTER), loop::leading, peers.quorum());
    }

    private void checkDemotion(NodeId manager) throws StatusException, InterruptedException {
        if (images.isPresent()) {
            images.get().requireCopiesElsewhere(manager);
        }
    }

    private static TickSource reconciler() {
        var memo = new Memo(Limits.TASKS_PER_TICK);
        var cron = new CronEvaluator();
        return (state, observed, ids) -> Reconciler.tick(state, observed.with(cron), ids, memo);
    }

    /** Opens the store. Leader election proceeds asynchronously. */
    public void start() throws StoreException {
        loop.start();
        store.start(happened);
        voters.start();
        freshness.start();
        agents.start();
        notifier.start();
        backups.start();
        images.ifPresent(ImageStorage::start);
    }

    /** Returns the services for the local socket. */
    public List<BindableService> services() {
        List<BindableService> always = List.of(
                forwarded(control),
                forwarded(trustRules),
                forwarded(webhooks),
                forwarded(operations),
                forwarded(connectivity),
                forwarded(commands),
                forwarded(volumes),
                forwarded(backups),
                forwarded(events),
                agents);
        var ofImages = images.stream().flatMap(stored -> Stream.of(forwarded(stored.forClients()), stored.forAgents()));
        return Stream.concat(always.stream(), ofImages).toList();
    }

    private BindableService forwarded(BindableService service) {
        return () -> ServerInterceptors.intercept(CallAuthorizer.guard(service, publisher::state), forwarding);
    }

    /** Registers the services for remote callers. */
    public void serve(NodePort port) {
        port.serve(joining, Access.ANYONE);
        port.serve(tokens, Access.ANYONE);
        port.serve(forwarded(trustRules), Access.OPERATOR);
        port.serve(forwarded(webhooks), Access.OPERATOR);
        port.serve(renewals, Access.MEMBER);
        port.serve(agents, Access.MEMBER);
        port.serve(forwarded(control), Access.OPERATOR);
        port.serve(forwarded(operations), Access.OPERATOR);
        port.serve(forwarded(connectivity), Access.OPERATOR);
        port.serve(forwarded(commands), Access.OPERATOR);
        port.serve(forwarded(volumes), Access.OPERATOR);
        port.serve(forwarded(backups), Access.OPERATOR);
        port.serve(forwarded(events), Access.OPERATOR);
        images.ifPresent(stored -> {
            port.serve(forwarded(stored.forClients()), Access.OPERATOR);
            port.serve(stored.forAgents(), Access.MEMBER);
            port.serve(stored.forManagers(), Access.PEER);
        });
        peers.raft().ifPresent(raft -> port.serve(raft, Access.PEER));
    }

    /**
     * Issues a certificate for a node in the cluster state.
     *
     * @return the certificate and its chain to the root, as PEM
     */
    public String certify(NodeId node, byte[] signingRequest) throws TrustException {
        try {
            return certificates.issue(node, signingRequest).getCertificates();
        } catch (StatusException e) {
            throw new TrustException(String.valueOf(e.getStatus().getDescription()), e);
        }
    }

    /** Issues a server certificate for this node's remote Docker Engine API endpoint. */
    public String certify(DockerApiServerSubject server, byte[] signingRequest) throws TrustException {
        try {
            return certificates.server(server, signingRequest);
        } catch (StatusException e) {
            throw new TrustException(String.valueOf(e.getStatus().getDescription()), e);
        }
    }

    /**
     * Waits for a revision after {@code seen} or for the timeout, and returns the latest state in either case. Meant
     * for callers that tolerate a delay: a short pause keeps them from waking for each of hundreds of writes per
     * second.
     */
    public ClusterState after(Revision seen, Duration limit) throws InterruptedException {
        var _ = publisher.after(seen, limit);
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
    public ClusterState fresh() throws StatusException, InterruptedException {
        if (freshness.isReplicated() && !freshness.await(LeaderLimits.LEADER_WAIT)) {
            throw Replies.noLeader();
        }
        return publisher.state();
    }

    /** Returns the latest state, after waiting at most about {@code wait} for a quorum to confirm that it is current. */
    public ClusterState lastKnown(Duration wait) throws InterruptedException {
        if (wait.isPositive() && freshness.isReplicated()) {
            var _ = freshness.await(wait);
        }
        return publisher.state();
    }

    public boolean knowsLeader() {
        return peers.leader().isPresent();
    }

    public boolean leading() {
        return loop.leading();
    }

    public ManagerMetricsSnapshot measures() {
        var quorum = peers.quorum().get();
        var state = publisher.state();
        return new ManagerMetricsSnapshot(
                state,
                happened.counts(),
                loop.leading(),
                quorum.flatMap(Quorum::leader).isPresent(),
                quorum.map(voting -> voting.voters().size()).orElse(0),
                loop.waiting(),
                loop.turnTimes(),
                loop.writeTimes(),
                loop.quarantines().shown(state).values().toList(),
                loop.quarantines().bugCounts(),
                loop.inSafeMode());
    }

    /** Initializes a new cluster in this empty store, with this node as its first manager. */
    public void found(InitializeCluster request, Duration limit) throws StatusException, InterruptedException {
        Replies.await(loop.submitWhenLeader(request, limit));
    }

    /** Waits until this manager is the leader. */
    public boolean awaitLeading(Duration limit) throws InterruptedException {
        return loop.awaitLeading(limit);
    }

    /**
     * Makes this node the only manager of the cluster, keeping everything in its Raft log.
     *
     * @return the managers that were removed from the cluster
     * @throws StatusException if a quorum of managers responds after all, or this manager cannot take over; nothing is
     *     changed in that case
     */
    public List<Node> recover(RequestId id) throws StatusException, InterruptedException {
        new Recovery(peers.quorum(), publisher::state).standAlone();
        // This manager's leadership of the previous group may only now be ending.
        return Replies.await(
                loop.submitWhenLeader(new ForceNewCluster(id, peers.self().node()), LeaderLimits.FIRST_ELECTION));
    }

    @Override
    public void close() {
        notifier.close();
        backups.close();
        // Commit this node's own shutdown report, so that the next leader sees it.
        loop.settle(SETTLE);
        images.ifPresent(ImageStorage::close);
        voters.close();
        freshness.close();
        agents.close();
        publisher.close();
        loop.close();
        store.close();
    }
}
