package io.stackctl.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import io.grpc.StatusException;
import io.stackctl.cluster.AttachedContainer;
import io.stackctl.cluster.Change;
import io.stackctl.cluster.ClusterId;
import io.stackctl.cluster.ClusterSettings;
import io.stackctl.cluster.DataPath;
import io.stackctl.cluster.Feature;
import io.stackctl.cluster.Network;
import io.stackctl.cluster.NetworkId;
import io.stackctl.cluster.Node;
import io.stackctl.cluster.NodeId;
import io.stackctl.cluster.RequestId;
import io.stackctl.cluster.Transaction;
import io.stackctl.cluster.Trust;
import io.stackctl.cluster.Vxlan;
import io.stackctl.fixtures.Await;
import io.stackctl.fixtures.node.MemoryStore;
import io.stackctl.fixtures.node.OtherLeader;
import io.stackctl.node.agent.AgentFixture;
import io.stackctl.node.agent.link.GrpcManagerLink;
import io.stackctl.node.control.leader.Peers;
import io.stackctl.node.control.loop.HazardGate;
import io.stackctl.node.control.loop.RandomIds;
import io.stackctl.node.control.loop.Request;
import io.stackctl.node.control.registry.ImageDigests;
import io.stackctl.node.control.request.InitializeCluster;
import io.stackctl.node.control.request.NetworkRequests;
import io.stackctl.node.control.request.NodeRequests;
import io.stackctl.node.docker.Owner;
import io.stackctl.node.io.EventLoops;
import io.stackctl.node.io.Host;
import io.stackctl.node.limits.Limits;
import io.stackctl.node.member.api.ClusterJoin;
import io.stackctl.node.member.identity.NodeConfig;
import io.stackctl.node.member.peer.KnownManagers;
import io.stackctl.node.trust.Authority;
import io.stackctl.node.trust.Dialer;
import io.stackctl.node.trust.JoinClient;
import io.stackctl.node.trust.JoinToken;
import io.stackctl.node.trust.NodeCertificate;
import io.stackctl.node.trust.NodeCredentials;
import io.stackctl.node.trust.NodePort;
import io.stackctl.node.trust.PeerAddress;
import io.stackctl.node.trust.SigningRequest;
import io.stackctl.node.trust.TrustException;
import io.stackctl.node.trust.TrustLimits;
import io.stackctl.node.wiring.ControlPlane;
import io.stackctl.plan.Consent;
import io.stackctl.plan.Hazard;
import io.stackctl.plan.HazardText;
import io.stackctl.plan.PlainTextHazards;
import io.stackctl.spec.Immutable;
import io.stackctl.spec.Ipv4Address;
import io.stackctl.spec.NetworkSpec;
import io.stackctl.spec.Subnet;
import io.stackctl.wire.HazardCodec;
import io.stackctl.wire.Pairs;
import io.stackctl.wire.ProblemTrailer;
import io.stackctl.wire.proto.ControlGrpc;
import io.stackctl.wire.proto.JoinClusterRequest;
import io.stackctl.wire.proto.ListNodesRequest;
import io.stackctl.wire.proto.NodeAvailabilityMessage;
import io.stackctl.wire.proto.UpdateClusterRequest;
import io.stackctl.wire.proto.UpdateNodeRequest;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A manager and nodes that join it, in one process, using the real protocol and certificates. */
@Tag("slow")
class TwoNodesTest {
    private static final Duration LIMIT = Duration.ofSeconds(30);
    private static final NodeId MANAGER = new NodeId("manager1");

    @TempDir
    private Path directory = Path.of("");

    private final EventLoops loops = EventLoops.start(2);
    private final MemoryStore store = new MemoryStore();
    private final CompletableFuture<Throwable> fatal = new CompletableFuture<>();
    private final Trust trust = Authority.create(Instant.now()).trust(Trust.CERTIFICATE_LIFE);
    private ControlPlane manager;
    private NodePort port;
    private PeerAddress address;

    @BeforeEach
    void found() throws Exception {
        manager = new ControlPlane(
                store,
                Peers.none(MANAGER),
                new ImageDigests((_, _) -> Optional.empty()),
                Optional::empty,
                fatal::complete);
        manager.start();
        manager.initializeCluster(
                new InitializeCluster(
                        new RequestId("found"),
                        new ClusterId("cluster-1"),
                        MANAGER,
                        1,
                        "manager-host",
                        "127.0.0.1:2377",
                        Node.Availability.ACTIVE,
                        List.of(Subnet.parse("10.20.0.0/16").orElseThrow()),
                        24,
                        5,
                        Duration.ofSeconds(5),
                        trust,
                        Optional.empty(),
                        ClusterSettings.DATA_PATH_PORT,
                        ClusterSettings.DATA_PATH_RANGE,
                        0),
                LIMIT);
        port = NodePort.open(
                new InetSocketAddress(InetAddress.getLoopbackAddress(), 0),
                loops,
                managersOwn(),
                manager::state,
                InstantSource.system());
        manager.serve(port);
        address = new PeerAddress("127.0.0.1", port.port());
    }

    @AfterEach
    void stop() {
        port.close();
        manager.close();
        loops.close();
        assertThat(fatal).isNotDone();
    }

    private JoinClient.JoinOutcome join(JoinToken token) throws TrustException {
        var request = new JoinClient.JoinParameters(
                "request-" + System.nanoTime(),
                token,
                NodeAvailabilityMessage.NODE_AVAILABILITY_ACTIVE,
                "host-b",
                ":7946",
                Optional.empty(),
                "",
                List.of());
        return new JoinClient(loops, InstantSource.system())
                .join(request, List.of(new PeerAddress("127.0.0.1", 1), address));
    }

    /** The manager has no agent here, so nothing sends a packet to the public address that its description names. */
    private void giveTheManagerAPlainNetworkAndAPublicDataPath() {
        var network = new Network(
                new NetworkId("plain"),
                Optional.empty(),
                networkSpec("shared", Map.of()),
                Optional.empty(),
                Immutable.emptyMap(),
                Optional.empty(),
                Instant.EPOCH,
                false,
                Optional.of(new Vxlan(Vxlan.FIRST, 1450, false)),
                Immutable.emptyMap(),
                Optional.empty(),
                false);
        var container = new AttachedContainer(
                network.id(), Ipv4Address.parse("10.20.0.9").orElseThrow(), List.of());
        new OtherLeader(store, manager).lead(() -> {
            var state = store.state();
            var description = node(MANAGER)
                    .description()
                    .with(Optional.of(new DataPath("5.0.0.1", 1500)))
                    .withAttached(List.of(container));
            store.applyFromElsewhere(new Transaction(
                    state.revision(),
                    state.at(),
                    "test",
                    List.of(),
                    List.of(
                            new Change.PutSettings(state.settings().withFormat(Feature.MINIMUM_FORMAT)),
                            new Change.PutNetwork(network),
                            new Change.PutNode(node(MANAGER).with(description, state.at()))),
                    List.of()));
        });
    }

    private static NetworkSpec networkSpec(String name, Map<String, String> labels) {
        return new NetworkSpec(
                name, "overlay", Immutable.emptyMap(), false, false, Immutable.sorted(labels), List.of());
    }

    private NodeId joinAsADaemon(List<String> accepted) throws Exception {
        var config = new NodeConfig(
                directory,
                directory,
                directory.resolve("socket"),
                "",
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                false);
        var request = JoinClusterRequest.newBuilder()
                .setToken(JoinToken.of(trust, Node.Role.WORKER).text())
                .addManagers(address.toString())
                .setListenAddress("127.0.0.2:" + FreePorts.next())
                .setAdvertiseAddress("127.0.0.2")
                .setAvailability("active")
                .addAllAccept(accepted)
                .build();
        return new ClusterJoin(config, loops, new RandomIds())
                .run(request)
                .identity()
                .node();
    }

    private <T> Request.Planned<T> plan(Request<T> request) {
        return HazardGate.decide(
                request, store.state(), new Request.Context(Instant.now(), new RandomIds()), _ -> Optional.empty());
    }

    @Test
    void aJoinThatExposesANetworkNeedsItsTokenOnce() throws Exception {
        giveTheManagerAPlainNetworkAndAPublicDataPath();

        var refusal = catchThrowableOfType(StatusException.class, () -> joinAsADaemon(List.of()));
        var problem = Objects.requireNonNull(refusal.getTrailers()).get(ProblemTrailer.KEY);
        var hazards = HazardCodec.fromMessages(Objects.requireNonNull(problem).getHazardsList());
        assertThat(hazards).singleElement().extracting(Hazard::harm).asString().contains("network shared");
        assertThat(store.state().nodes().size()).isOne();

        NodeId joined = joinAsADaemon(HazardText.tokens(hazards));

        assertThat(plan(new NodeRequests.Remove(new RequestId("remove"), joined.value(), true)))
                .isInstanceOfSatisfying(
                        Request.Planned.Accepted.class,
                        removal -> assertThat(removal.changes().getLast())
                                .isInstanceOfSatisfying(
                                        Change.PutNetwork.class,
                                        put -> assertThat(put.network().exposed())
                                                .isTrue()));
    }

    @Test
    void aNetworkThatCannotBeEncryptedIsAcceptedWithATokenOrItsLabel() throws Exception {
        giveTheManagerAPlainNetworkAndAPublicDataPath();
        joinAsADaemon(List.of(PlainTextHazards.token(Host.name())));
        var id = new RequestId("create");
        var spec = networkSpec("db", Map.of());

        assertThat(plan(new NetworkRequests.Create(id, spec, Consent.NONE)).toString())
                .contains("add the network label: io.stackctl.accept=expose:db");
        assertThat(plan(new NetworkRequests.Create(id, spec, new Consent(List.of("expose:db"), ""))))
                .isInstanceOf(Request.Planned.Accepted.class);
        assertThat(plan(new NetworkRequests.Create(
                        id, networkSpec("db", Map.of(Consent.LABEL, "expose:db")), Consent.NONE)))
                .isInstanceOf(Request.Planned.Accepted.class);
    }

    private Node node(NodeId id) {
        return store.state().nodes().get(id).orElseThrow();
    }

    /** A node that has joined, with its agent. */
    private final class Worker implements AutoCloseable {
        private final NodeCredentials credentials;
        private final NodeId id;
        private final KnownManagers managers;
        private final AgentFixture bench;
        private final AtomicInteger sessions = new AtomicInteger();

        Worker() throws Exception {
            credentials = join(token(Node.Role.WORKER)).credentials();
            id = credentials.certificate().node();
            var file = directory.resolve("managers-" + id);
            KnownManagers.write(file, List.of(address));
            managers = new KnownManagers(
                    file, () -> Optional.of(new Dialer(loops, credentials)), Optional.empty(), _ -> {});
            bench = new AgentFixture(
                    new Owner(credentials.certificate().cluster(), id),
                    directory.resolve(id.value()),
                    new CountedLink(new GrpcManagerLink(managers), sessions),
                    "127.0.0.1:1");
        }

        void await(Node.State wanted) {
            Await.until(id + " is " + wanted, LIMIT, () -> node(id).status().state() == wanted);
        }

        @Override
        public void close() {
            bench.close();
            managers.close();
        }
    }

    @Test
    void aHostWithAWorkersTokenBecomesAWorker() throws Exception {
        var joined = join(token(Node.Role.WORKER));
        var certificate = joined.credentials().certificate();
        assertThat(certificate.role()).isEqualTo(Node.Role.WORKER);
        assertThat(certificate.cluster()).isEqualTo(new ClusterId("cluster-1"));
        assertThat(node(certificate.node()).role()).isEqualTo(Node.Role.WORKER);
        assertThat(node(certificate.node()).status().address()).isEqualTo("127.0.0.1:7946");
        assertThat(joined.managers()).containsExactly(new PeerAddress("127.0.0.1", 2377));
        assertThat(joined.warning()).isEmpty();
    }

    @Test
    void aManagersTokenMakesAManager() throws Exception {
        var certificate = join(token(Node.Role.MANAGER)).credentials().certificate();
        assertThat(certificate.role()).isEqualTo(Node.Role.MANAGER);
        assertThat(node(certificate.node()).role()).isEqualTo(Node.Role.MANAGER);
    }

    /** Returns the expired certificate of a node that joined and was then down for too long. */
    private NodeCertificate ended(Node.Role role) throws TrustException {
        return ExpiredCertificate.like(join(token(role)).credentials().certificate(), trust);
    }

    private NodeCertificate joinAgain(Node.Role token, NodeCertificate ended) throws TrustException {
        return ExpiredCertificate.joinAgain(
                new JoinClient(loops, InstantSource.system()), address, token(token), ended);
    }

    private JoinToken token(Node.Role role) {
        return JoinToken.of(trust, role);
    }

    @Test
    void aNodeWhoseCertificateHasEndedComesBackAsWhatItWas() throws Exception {
        var worker = join(token(Node.Role.WORKER)).credentials().certificate();
        var before = node(worker.node());
        var ended = ExpiredCertificate.like(worker, trust);
        assertThat(ended.isValidAt(Instant.now())).isFalse();

        var back = joinAgain(Node.Role.WORKER, ended);

        assertThat(back.subject()).isEqualTo(worker.subject());
        assertThat(back.isValidAt(Instant.now())).isTrue();
        assertThat(node(worker.node()).createdAt()).isEqualTo(before.createdAt());
        assertThat(store.state().nodes().size()).isEqualTo(2);
    }

    @Test
    void aTokenCannotImpersonateAnotherNode() throws Exception {
        var victim = ended(Node.Role.WORKER);
        var thief = join(token(Node.Role.WORKER)).credentials().certificate();
        var stolen = new NodeCertificate(thief.key(), victim.chain(), victim.subject());
        assertThatThrownBy(() -> joinAgain(Node.Role.WORKER, stolen))
                .hasMessage("the request does not come from node " + victim.node());
        var request = SigningRequest.create();
        var foreign = request.withCertificate(Authority.create(Instant.now())
                .issue(request.encoded(), victim.subject(), Trust.CERTIFICATE_LIFE_LEAST, Instant.now()));
        assertThatThrownBy(() -> joinAgain(Node.Role.WORKER, foreign))
                .hasMessage("the expired certificate was not issued by this swarm");
    }

    @Test
    void aManagerComesBackWithAManagersTokenAloneAndARemovedNodeNotAtAll() throws Exception {
        var manager = ended(Node.Role.MANAGER);
        assertThatThrownBy(() -> joinAgain(Node.Role.WORKER, manager)).hasMessageContaining("join-token manager");
        assertThat(joinAgain(Node.Role.MANAGER, manager).role()).isEqualTo(Node.Role.MANAGER);

        var worker = ended(Node.Role.WORKER);
        remove(worker.node());
        assertThatThrownBy(() -> joinAgain(Node.Role.WORKER, worker))
                .hasMessageContaining("was removed from the swarm");
    }

    @Test
    void clocksThatDifferAreNamedAtAJoinAndRefusedWhenNoCertificateWouldHoldForBoth() throws Exception {
        var request = new JoinClient.JoinParameters(
                "request-clock",
                token(Node.Role.WORKER),
                NodeAvailabilityMessage.NODE_AVAILABILITY_ACTIVE,
                "host-b",
                ":7946",
                Optional.empty(),
                "",
                List.of());
        InstantSource ahead = () -> Instant.now().plus(Duration.ofHours(2));
        assertThatThrownBy(() -> new JoinClient(loops, ahead).join(request, List.of(address)))
                .hasMessageMatching(
                        "this host's clock reads \\S+Z, but the manager's reads \\S+Z: certificates would be invalid on one of the hosts; synchronize their clocks");
        assertThat(store.state().nodes().size()).isEqualTo(1);

        InstantSource behind = () -> Instant.now().minus(Duration.ofMinutes(10));
        var joined = new JoinClient(loops, behind).join(request, List.of(address));
        assertThat(joined.warning().orElseThrow())
                .matches("this host's clock reads \\S+Z, but the manager's reads \\S+Z");
    }

    @Test
    void aJoinIsRetriedIfABusyManagerResetsTheConnection() throws Exception {
        var joined = joinAfter(BusyRelay.Failure.RESET, 2);

        assertThat(node(joined.credentials().certificate().node()).role()).isEqualTo(Node.Role.WORKER);
    }

    @Test
    void aJoinIsRetriedIfABusyManagerIsTooSlowForTheHandshake() throws Exception {
        var joined = joinAfter(BusyRelay.Failure.SILENCE, 1);

        assertThat(node(joined.credentials().certificate().node()).role()).isEqualTo(Node.Role.WORKER);
    }

    @Test
    void aJoinGivesUpOnAnAddressThatKeepsResettingTheConnection() {
        assertThatThrownBy(() -> joinAfter(BusyRelay.Failure.RESET, TrustLimits.MAX_JOIN_RESETS))
                .hasMessageStartingWith("cannot reach manager 127.0.0.1:");
    }

    private JoinClient.JoinOutcome joinAfter(BusyRelay.Failure failure, int failures) throws Exception {
        try (var relay = new BusyRelay(address, failure, failures)) {
            var parameters = new JoinClient.JoinParameters(
                    "request-busy",
                    token(Node.Role.WORKER),
                    NodeAvailabilityMessage.NODE_AVAILABILITY_ACTIVE,
                    "host-b",
                    ":7946",
                    Optional.empty(),
                    "",
                    List.of());
            return new JoinClient(loops, InstantSource.system()).join(parameters, List.of(relay.address()));
        }
    }

    @Test
    void aWrongSecretIsRefusedAndCreatesNoNode() {
        var token = JoinToken.of(trust.withSecret(Node.Role.WORKER, JoinToken.newSecret()), Node.Role.WORKER);
        assertThatThrownBy(() -> join(token)).hasMessage("A valid join token is necessary to join this cluster");
        assertThat(store.state().nodes().size()).isEqualTo(1);
    }

    @Test
    void aManagerWithAnotherRootReceivesNoToken() {
        var other = Authority.create(Instant.now()).trust(Trust.CERTIFICATE_LIFE);
        assertThatThrownBy(() -> join(JoinToken.of(other, Node.Role.WORKER)))
                .hasMessageStartingWith("remote CA does not match fingerprint. Expected: ");
    }

    @Test
    void aWorkerHasASessionAndNoAccessToTheClustersCommands() throws Exception {
        try (var worker = new Worker()) {
            worker.await(Node.State.READY);
            var channel = new Dialer(loops, worker.credentials).dial(address);
            assertThatThrownBy(() -> ControlGrpc.newBlockingStub((io.grpc.Channel) channel)
                            .listNodes(ListNodesRequest.getDefaultInstance()))
                    .hasMessageContaining("PERMISSION_DENIED");
            channel.shutdownNow();
        }
        // The node stays in the cluster, because its daemon announced that it will return.
        assertThat(store.state().nodes().size()).isEqualTo(2);
    }

    @Test
    void aHostThatJoinsWaitsUntilThereIsALeader() throws Exception {
        store.follow();
        var joining = CompletableFuture.supplyAsync(() -> {
            try {
                return join(token(Node.Role.WORKER));
            } catch (TrustException e) {
                throw new AssertionError(e);
            }
        });
        assertThatThrownBy(() -> joining.get(1, TimeUnit.SECONDS)).isInstanceOf(TimeoutException.class);
        store.lead();
        var joined = joining.get(LIMIT.toSeconds(), TimeUnit.SECONDS);
        assertThat(node(joined.credentials().certificate().node()).role()).isEqualTo(Node.Role.WORKER);
    }

    @Test
    void aLeaderThatIsElectedAgainIsGreetedAgainByItsNodes() throws Exception {
        try (var worker = new Worker()) {
            worker.await(Node.State.READY);
            int before = worker.sessions.get();
            store.follow();
            store.lead();
            Await.until("the worker opens a new session", LIMIT, () -> worker.sessions.get() > before);
            worker.await(Node.State.READY);
        }
    }

    @Test
    void aNodeThatNothingChangesForKeepsItsSessionWhileOthersChangeAllTheTime() throws Exception {
        try (var worker = new Worker()) {
            worker.await(Node.State.READY);
            var channel = new Dialer(loops, managersOwn()).dial(address);
            var control = ControlGrpc.newBlockingStub((io.grpc.Channel) channel);
            // Run for longer than a node waits for a message from its manager.
            long end = System.nanoTime()
                    + Limits.MIN_MANAGER_TIMEOUT.multipliedBy(2).toNanos();
            for (int change = 0; System.nanoTime() - end < 0; change++) {
                var _ = control.updateNode(UpdateNodeRequest.newBuilder()
                        .setRequestId("change-" + change)
                        .setNode(MANAGER.value())
                        .addAddLabels(Pairs.message("change", String.valueOf(change)))
                        .build());
            }
            channel.shutdownNow();
            assertThat(worker.sessions).hasValue(1);
        }
    }

    @Test
    void aWorkerThatLeavesIsDownAtOnce() throws Exception {
        try (var worker = new Worker()) {
            worker.await(Node.State.READY);
            // Silence alone must not mark the node down while the test waits.
            var channel = new Dialer(loops, managersOwn()).dial(address);
            var _ = ControlGrpc.newBlockingStub((io.grpc.Channel) channel)
                    .updateCluster(UpdateClusterRequest.newBuilder()
                            .setRequestId("node-down-after")
                            .setNodeDownAfterMillis(LIMIT.multipliedBy(10).toMillis())
                            .build());
            channel.shutdownNow();

            worker.bench.leave();
            worker.await(Node.State.DOWN);
        }
    }

    @Test
    void aNodeThatIsRemovedLosesItsSession() throws Exception {
        try (var worker = new Worker()) {
            worker.await(Node.State.READY);
            remove(worker.id);
            Await.until(
                    "the worker is removed", LIMIT, () -> !store.state().nodes().contains(worker.id));
            var channel = new Dialer(loops, worker.credentials).dial(address);
            assertThatThrownBy(() -> ControlGrpc.newBlockingStub((io.grpc.Channel) channel)
                            .listNodes(ListNodesRequest.getDefaultInstance()))
                    .hasMessageContaining("was removed from swarm");
            channel.shutdownNow();
        }
    }

    private void remove(NodeId id) {
        var credentials = managersOwn();
        var channel = new Dialer(loops, credentials).dial(address);
        try {
            ControlGrpc.newBlockingStub((io.grpc.Channel) channel)
                    .removeNode(io.stackctl.wire.proto.RemoveNodeRequest.newBuilder()
                            .setRequestId("remove")
                            .setNode(id.value())
                            .setForce(true)
                            .build());
        } finally {
            channel.shutdownNow();
        }
    }

    private NodeCredentials managersOwn() {
        try {
            var request = SigningRequest.create();
            var certificate = request.withCertificate(manager.issueCertificate(MANAGER, request.encoded()));
            return NodeCredentials.of(certificate, trust.root());
        } catch (TrustException e) {
            throw new AssertionError(e);
        }
    }
}
