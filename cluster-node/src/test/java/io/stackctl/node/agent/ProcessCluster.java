package io.stackctl.node.agent;

import io.grpc.BindableService;
import io.grpc.ClientInterceptor;
import io.grpc.Context;
import io.grpc.Contexts;
import io.grpc.HandlerRegistry;
import io.grpc.ManagedChannel;
import io.grpc.Metadata;
import io.grpc.Server;
import io.grpc.ServerCall;
import io.grpc.ServerCallHandler;
import io.grpc.ServerInterceptor;
import io.grpc.ServerMethodDefinition;
import io.grpc.inprocess.InProcessChannelBuilder;
import io.grpc.inprocess.InProcessServerBuilder;
import io.stackctl.cluster.Change;
import io.stackctl.cluster.ClientId;
import io.stackctl.cluster.ClusterSettings;
import io.stackctl.cluster.ClusterState;
import io.stackctl.cluster.Feature;
import io.stackctl.cluster.Grant;
import io.stackctl.cluster.Node;
import io.stackctl.cluster.NodeCondition;
import io.stackctl.cluster.RequestId;
import io.stackctl.cluster.Trust;
import io.stackctl.fixtures.Await;
import io.stackctl.fixtures.node.FakeRuntime;
import io.stackctl.fixtures.node.MemoryStore;
import io.stackctl.fixtures.node.OtherLeader;
import io.stackctl.node.agent.link.GrpcManagerLink;
import io.stackctl.node.control.ContainedBugs;
import io.stackctl.node.control.leader.Peers;
import io.stackctl.node.control.registry.ImageDigests;
import io.stackctl.node.control.request.InitializeCluster;
import io.stackctl.node.metrics.ManagerMetricsSnapshot;
import io.stackctl.node.store.LogFormat;
import io.stackctl.node.trust.Authority;
import io.stackctl.node.trust.Caller;
import io.stackctl.node.volume.agent.DirectTransfers;
import io.stackctl.node.wiring.AgentWiring;
import io.stackctl.node.wiring.ControlPlane;
import io.stackctl.spec.Subnet;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/**
 * A single-node cluster in this process: a manager with an in-memory log and an agent on a fake engine, using the real
 * protocol.
 */
public final class ProcessCluster implements AutoCloseable {
    private static final Duration LIMIT = Duration.ofSeconds(20);

    private final String name = UUID.randomUUID().toString();
    private final CompletableFuture<Throwable> fatal = new CompletableFuture<>();
    private final MemoryStore store = new MemoryStore();
    private final ControlPlane manager;
    private final WorkerFixture bench;
    private final ManagedChannel link = channel();
    private final Map<String, ServerMethodDefinition<?, ?>> addedMethods = new ConcurrentHashMap<>();
    private final Server server;
    private final List<Server> clientServers = new ArrayList<>();
    private final Path directory;
    private Agent agent;
    private boolean expectsBugs;
    /**
     * Gives each agent its own state file. The worker keeps running, so a later agent must not load what an earlier one
     * saved.
     */
    private int agents;

    /** The highest log format that the agent reports. */
    private int formats = Feature.MINIMUM_FORMAT;

    public ProcessCluster(Path directory) throws Exception {
        this(directory, (_, _) -> Optional.empty());
    }

    /** The manager resolves image digests with {@code registry}. */
    public ProcessCluster(Path directory, ImageDigests.Registry registry) throws Exception {
        manager = new ControlPlane(
                store, Peers.none(WorkerFixture.NODE), new ImageDigests(registry), Optional::empty, fatal::complete);
        var builder = InProcessServerBuilder.forName(name).intercept(Caller.local());
        manager.services().forEach(builder::addService);
        builder.fallbackHandlerRegistry(new HandlerRegistry() {
            @Override
            public @Nullable ServerMethodDefinition<?, ?> lookupMethod(String method, @Nullable String authority) {
                return addedMethods.get(method);
            }
        });
        server = builder.build().start();
        manager.start();
        manager.initializeCluster(
                new InitializeCluster(
                        new RequestId("found"),
                        WorkerFixture.OWNER.cluster(),
                        WorkerFixture.NODE,
                        1,
                        "node-a",
                        "127.0.0.1",
                        Node.Availability.ACTIVE,
                        List.of(Subnet.parse("10.20.0.0/16").orElseThrow()),
                        24,
                        5,
                        Duration.ofSeconds(5),
                        Authority.create(Instant.now()).trust(Trust.CERTIFICATE_LIFE),
                        Optional.empty(),
                        ClusterSettings.DATA_PATH_PORT,
                        ClusterSettings.DATA_PATH_RANGE,
                        0),
                LIMIT);
        bench = new WorkerFixture(directory.resolve("secrets"));
        bench.engine.mapRootToCurrentUser();
        this.directory = directory;
        agent = startAgent();
        awaitNode(Node.State.READY);
    }

    private void awaitNode(Node.State wanted) {
        Await.until(
                "the node is " + wanted,
                LIMIT,
                () -> store.state()
                        .nodes()
                        .values()
                        .anyMatch(node -> node.status().state() == wanted));
    }

    /** Stops the node's daemon permanently and waits for the manager to notice. Containers keep running. */
    public void loseNode() {
        agent.leave();
        awaitNode(Node.State.DOWN);
    }

    /** Stops the engine, and waits until the manager has stored the condition. */
    public void loseEngine() {
        bench.engine.goDown("the engine was stopped");
        Await.until("the node has the engine condition", LIMIT.multipliedBy(2), () -> {
            bench.clock.pass(Duration.ofMillis(100));
            return store.state().nodes().values().anyMatch(node -> node.has(NodeCondition.Kind.ENGINE));
        });
    }

    private Agent startAgent() throws IOException {
        var started = new Agent(
                new Agent.Settings(WorkerFixture.OWNER, 1, formats, ""),
                new GrpcManagerLink(() -> link),
                bench.worker,
                bench.reporter,
                bench.engine,
                _ -> {},
                Optional::empty,
                new LocalState(directory.resolve("agent/picture-" + ++agents)),
                new AgentWiring(DirectTransfers.none()));
        started.start();
        return started;
    }

    /** Ends the node's session as a daemon shutdown does, and opens a new one. */
    public void restartAgent() throws IOException {
        stopAgent();
        resumeAgent();
    }

    public void stopAgent() {
        agent.close();
    }

    public void resumeAgent() throws IOException {
        agent = startAgent();
    }

    /** Simulates another manager being the leader for a moment. */
    public void loseLead() {
        new OtherLeader(store, manager).lead(() -> {});
    }

    public void skipTime(Duration time) {
        new OtherLeader(store, manager).skipTime(time);
    }

    public ManagerMetricsSnapshot metrics() {
        return manager.metrics();
    }

    /** Simulates another manager committing the changes as the leader. */
    public void commitElsewhere(Change... changes) {
        new OtherLeader(store, manager).commit(changes);
    }

    /** Adds a service that the manager lacks here, such as that for stored images. */
    public void serve(BindableService service) {
        service.bindService()
                .getMethods()
                .forEach(method -> addedMethods.put(method.getMethodDescriptor().getFullMethodName(), method));
    }

    /** A new channel to the manager; the caller closes it. */
    public ManagedChannel channel() {
        return InProcessChannelBuilder.forName(name).build();
    }

    /** A new channel whose calls pass through the interceptors; the caller closes it. */
    public ManagedChannel channel(ClientInterceptor... interceptors) {
        return InProcessChannelBuilder.forName(name).intercept(interceptors).build();
    }

    /** A new channel whose calls come from a client certificate with the grant; the caller closes it. */
    public ManagedChannel channelAs(Grant grant) throws IOException {
        var caller = new Caller.Client(new ClientId("c1"), "ci", "", grant);
        var serverName = UUID.randomUUID().toString();
        var builder = InProcessServerBuilder.forName(serverName).intercept(new ServerInterceptor() {
            @Override
            public <Q, R> ServerCall.Listener<Q> interceptCall(
                    ServerCall<Q, R> call, Metadata headers, ServerCallHandler<Q, R> next) {
                return Contexts.interceptCall(Context.current().withValue(Caller.KEY, caller), call, headers, next);
            }
        });
        manager.services().forEach(builder::addService);
        clientServers.add(builder.build().start());
        return InProcessChannelBuilder.forName(serverName).build();
    }

    public ClusterState state() {
        return store.state();
    }

    public FakeRuntime engine() {
        return bench.engine;
    }

    @Override
    public void close() {
        clientServers.forEach(Server::shutdownNow);
        agent.close();
        bench.close();
        link.shutdownNow();
        var bugs = manager.metrics().bugs();
        server.shutdownNow();
        manager.close();
        if (!expectsBugs) {
            ContainedBugs.assertNone(bugs);
        }
    }

    /** For a test that damages the state on purpose. */
    public void expectBugs() {
        expectsBugs = true;
    }

    /** Restarts the agent as one of the current version, and waits until the manager knows. */
    public void upgradeAgent() throws IOException {
        formats = LogFormat.HIGHEST;
        restartAgent();
        Await.until(
                "the node is upgraded",
                LIMIT,
                () -> store.state()
                        .nodes()
                        .values()
                        .anyMatch(node -> node.description().maxLogFormat() == formats
                                && node.status().state() == Node.State.READY));
    }
}
