package io.stackctl.node.control;

import io.grpc.ManagedChannel;
import io.grpc.Server;
import io.grpc.inprocess.InProcessChannelBuilder;
import io.grpc.inprocess.InProcessServerBuilder;
import io.stackctl.cluster.ClusterId;
import io.stackctl.cluster.ClusterSettings;
import io.stackctl.cluster.ClusterState;
import io.stackctl.cluster.Desired;
import io.stackctl.cluster.Limits;
import io.stackctl.cluster.Node;
import io.stackctl.cluster.NodeId;
import io.stackctl.cluster.Phase;
import io.stackctl.cluster.RequestId;
import io.stackctl.cluster.Revision;
import io.stackctl.cluster.Status;
import io.stackctl.cluster.Task;
import io.stackctl.cluster.TaskKey;
import io.stackctl.cluster.Trust;
import io.stackctl.fixtures.Await;
import io.stackctl.fixtures.NodeBuilder;
import io.stackctl.fixtures.node.MemoryStore;
import io.stackctl.node.control.api.ControlService;
import io.stackctl.node.control.api.Diagnosis;
import io.stackctl.node.control.api.PreDeployHolder;
import io.stackctl.node.control.api.StackLocks;
import io.stackctl.node.control.api.UnlockKeyRollout;
import io.stackctl.node.control.leader.LeaderAddress;
import io.stackctl.node.control.leader.Peers;
import io.stackctl.node.control.leader.ReachableManagers;
import io.stackctl.node.control.logs.TaskLogs;
import io.stackctl.node.control.loop.ControlLoop;
import io.stackctl.node.control.loop.Message;
import io.stackctl.node.control.loop.Publisher;
import io.stackctl.node.control.loop.RandomIds;
import io.stackctl.node.control.loop.TickSource;
import io.stackctl.node.control.probe.PortCheck;
import io.stackctl.node.control.registry.ImageDigests;
import io.stackctl.node.control.request.Certificates;
import io.stackctl.node.control.request.InitializeCluster;
import io.stackctl.node.control.request.JoinNode;
import io.stackctl.node.control.rpc.Outbox;
import io.stackctl.node.control.rpc.Replies;
import io.stackctl.node.control.session.AgentService;
import io.stackctl.node.control.session.AgentSession;
import io.stackctl.node.control.session.CommandBroker;
import io.stackctl.node.control.session.LogBroker;
import io.stackctl.node.control.session.UpdatePermits;
import io.stackctl.node.store.LogFormat;
import io.stackctl.node.trust.Authority;
import io.stackctl.node.volume.manager.VolumeDiscovery;
import io.stackctl.plan.Consent;
import io.stackctl.reconcile.Reconciler;
import io.stackctl.reconcile.TickCache;
import io.stackctl.spec.Subnet;
import io.stackctl.wire.proto.ControlGrpc;
import io.stackctl.wire.proto.ManagerMessage;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;

/**
 * A manager with an in-memory log and one node whose tasks change state immediately. Images named {@code bad} fail,
 * images named {@code hangs} never finish starting, and all others run. Clients connect over an in-process channel.
 */
public final class ControlPlaneFixture implements AutoCloseable {
    public static final Duration LIMIT = Duration.ofSeconds(20);

    private static final NodeId NODE = new NodeId("n1");

    private final String name = UUID.randomUUID().toString();
    private final MemoryStore store = new MemoryStore();
    private final boolean expectsBugs;
    private final CompletableFuture<Throwable> fatal = new CompletableFuture<>();
    private final ControlLoop loop;
    private final Publisher publisher;
    private final Server server;
    private final ManagedChannel channel;
    private final Thread engine;
    /** While true, tasks do not stop. */
    private volatile boolean clinging;

    /** Fails on {@link #close} if the manager has contained a bug. */
    public ControlPlaneFixture() throws Exception {
        this(Optional.empty());
    }

    /** With a reconciler that {@code planted} decorates with bugs. */
    static ControlPlaneFixture withBugs(UnaryOperator<TickSource> planted) throws Exception {
        return new ControlPlaneFixture(Optional.of(planted));
    }

    private ControlPlaneFixture(Optional<UnaryOperator<TickSource>> planted) throws Exception {
        expectsBugs = planted.isPresent();
        var ids = new RandomIds();
        loop = new ControlLoop(
                store,
                ids,
                InstantSource.system(),
                System::nanoTime,
                () -> {
                    var tickCache = new TickCache(Limits.TASKS_PER_TICK);
                    TickSource real = (state, observed, fresh) -> Reconciler.tick(state, observed, fresh, tickCache);
                    return planted.map(bugs -> bugs.apply(real)).orElse(real);
                },
                fatal::complete);
        publisher = new Publisher(loop);
        var broker = new LogBroker();
        var leader = new LeaderAddress(NODE, loop, publisher, Optional::empty, _ -> Optional.empty());
        var peers = Peers.none(NODE);
        var commandBroker = new CommandBroker();
        var agents = new AgentService(publisher, loop, broker, commandBroker, leader, peers);
        var logs = new TaskLogs(publisher, agents, broker, ids, loop::leaderTerm);
        var digests = new ImageDigests((_, _) -> Optional.empty());
        var locks = new StackLocks(
                loop::leaderTerm, stack -> PreDeployHolder.of(publisher.state(), stack), InstantSource.system());
        var certificates = new Certificates(
                publisher::state,
                _ -> java.util.Optional.empty(),
                java.time.InstantSource.system(),
                java.util.Optional::empty);
        var diagnosis = new Diagnosis(peers, publisher::state, InstantSource.system());
        var control = new ControlService(
                NODE,
                publisher,
                loop,
                leader,
                digests,
                logs,
                locks,
                certificates,
                diagnosis,
                new UnlockKeyRollout(peers),
                new ReachableManagers(peers.quorum()),
                new PortCheck(publisher::state, agents.hostSurvey()),
                new VolumeDiscovery(publisher, agents, commandBroker),
                _ -> {});
        server = served(control);
        channel = client();
        loop.start();
        store.start(publisher);
        found();
        engine = Thread.ofVirtual().name("engine").start(this::work);
    }

    private Server served(ControlService control) throws IOException {
        return InProcessServerBuilder.forName(name).addService(control).build().start();
    }

    private void found() throws Exception {
        loop.awaitLeading(LIMIT);
        var pools = List.of(Subnet.parse("10.0.0.0/8").orElseThrow());
        var request = new InitializeCluster(
                new RequestId("found"),
                new ClusterId("c1"),
                NODE,
                1,
                "host",
                "192.0.2.1",
                Node.Availability.ACTIVE,
                pools,
                24,
                5,
                Duration.ofSeconds(5),
                Authority.create(Instant.now()).trust(Trust.CERTIFICATE_LIFE),
                Optional.empty(),
                ClusterSettings.DATA_PATH_PORT,
                ClusterSettings.DATA_PATH_RANGE,
                0);
        Replies.await(loop.submit(request));
        join();
    }

    private void join() throws InterruptedException {
        var description = NodeBuilder.node("host", 8L << 30, Instant.EPOCH).description();
        loop.post(new Message.SessionStarted(NODE, 1, description, "192.0.2.1", false));
        // Tests compare states, so the node's own updates must not arrive in between.
        until(
                "the node accepts tasks",
                state -> state.nodes().get(NODE).filter(Node::takesNewTasks).isPresent());
    }

    /** Returns the manager side of a session with the node. The test plays the agent. */
    public AgentSession session(Outbox<ManagerMessage> outbox) {
        return session(outbox, UpdatePermits.forThisHost());
    }

    public AgentSession session(Outbox<ManagerMessage> outbox, UpdatePermits slots) {
        return new AgentSession(
                new AgentSession.ConnectedNode(NODE, true, "192.0.2.1", LogFormat.HIGHEST),
                1,
                publisher,
                loop,
                slots,
                outbox,
                _ -> Optional.empty());
    }

    /** Adds a node that joins but never opens a session. */
    public void addNode(String id) throws Exception {
        var join = new JoinNode(
                new RequestId("join-" + id),
                new NodeId(id),
                Node.Role.WORKER,
                Node.Availability.ACTIVE,
                id,
                "192.0.2.2:2377",
                0,
                "",
                Consent.NONE);
        var _ = Replies.await(loop.submit(join));
    }

    /** Opens a separate channel, as each CLI process has. */
    ManagedChannel client() {
        return InProcessChannelBuilder.forName(name).build();
    }

    public ControlGrpc.ControlBlockingStub control() {
        return ControlGrpc.newBlockingStub((io.grpc.Channel) channel);
    }

    ClusterState state() {
        return publisher.state();
    }

    /** Waits until the state meets the condition. */
    public void until(String what, Predicate<ClusterState> condition) {
        Await.until(what, LIMIT, () -> condition.test(state()));
    }

    /** Keeps tasks from stopping until this is called with {@code false}. */
    void cling(boolean on) throws InterruptedException {
        clinging = on;
        if (!on) {
            send(state());
        }
    }

    /** Loses and regains leadership, which discards the leader's in-memory state. */
    public void changeLeader() throws InterruptedException {
        long term = loop.leaderTerm().orElseThrow();
        store.follow();
        store.lead();
        Await.until("the next term has begun", LIMIT, () -> loop.leaderTerm().orElse(0) > term);
        join();
        loop.post(new Message.RevisionApplied(NODE, state()::revision));
    }

    private void work() {
        try {
            while (!publisher.closed()) {
                var state = state();
                send(state);
                publisher.awaitAfter(state.revision(), Duration.ofSeconds(1));
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private void send(ClusterState state) throws InterruptedException {
        var statuses = new TreeMap<TaskKey, Status>();
        state.tasks()
                .values()
                .forEach(task -> next(state, task)
                        .ifPresent(phase -> statuses.put(task.key(), Status.of(phase, state.at(), "reported"))));
        if (!statuses.isEmpty()) {
            loop.post(new Message.StatusesReported(NODE, statuses, () -> {}));
        }
        loop.post(new Message.RevisionApplied(NODE, state::revision));
    }

    private Optional<Phase> next(ClusterState state, Task task) {
        if (task.node().isEmpty() || !task.alive()) {
            return Optional.empty();
        }
        if (task.desired().compareTo(Desired.SHUTDOWN) >= 0) {
            return clinging ? Optional.empty() : Optional.of(Phase.SHUTDOWN);
        }
        var image = state.spec(task.spec()).container().image();
        var reached = task.desired() == Desired.READY
                ? Phase.READY
                : image.startsWith("bad") ? Phase.FAILED : image.startsWith("hangs") ? Phase.STARTING : Phase.RUNNING;
        return reached.compareTo(task.phase()) > 0 ? Optional.of(reached) : Optional.empty();
    }

    MemoryStore store() {
        return store;
    }

    ControlLoop loop() {
        return loop;
    }

    CompletableFuture<Throwable> fatal() {
        return fatal;
    }

    Revision revision() {
        return state().revision();
    }

    @Override
    public void close() {
        channel.shutdownNow();
        server.shutdownNow();
        publisher.close();
        engine.interrupt();
        loop.close();
        store.close();
        fatal.cancel(false);
        if (!expectsBugs) {
            ContainedBugs.assertNone(loop.quarantines().bugCounts());
        }
    }
}
