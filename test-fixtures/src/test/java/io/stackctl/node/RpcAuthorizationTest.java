package io.stackctl.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.grpc.ManagedChannel;
import io.grpc.MethodDescriptor;
import io.grpc.ServiceDescriptor;
import io.grpc.StatusRuntimeException;
import io.grpc.netty.GrpcSslContexts;
import io.grpc.netty.NettyChannelBuilder;
import io.netty.handler.ssl.SslContextBuilder;
import io.netty.handler.ssl.SslProvider;
import io.stackctl.cli.client.ClusterClient;
import io.stackctl.cluster.ClientId;
import io.stackctl.cluster.ClusterId;
import io.stackctl.cluster.ClusterSettings;
import io.stackctl.cluster.Grant;
import io.stackctl.cluster.Node;
import io.stackctl.cluster.NodeId;
import io.stackctl.cluster.RequestId;
import io.stackctl.cluster.Trust;
import io.stackctl.fixtures.node.MemoryStore;
import io.stackctl.node.control.leader.Peers;
import io.stackctl.node.control.registry.ImageDigests;
import io.stackctl.node.control.request.InitializeCluster;
import io.stackctl.node.io.EventLoops;
import io.stackctl.node.store.Peer;
import io.stackctl.node.store.transport.PeerChannels;
import io.stackctl.node.trust.Access;
import io.stackctl.node.trust.Authority;
import io.stackctl.node.trust.Dialer;
import io.stackctl.node.trust.JoinClient;
import io.stackctl.node.trust.JoinToken;
import io.stackctl.node.trust.NodeCredentials;
import io.stackctl.node.trust.NodePort;
import io.stackctl.node.trust.Operator;
import io.stackctl.node.trust.PeerAddress;
import io.stackctl.node.trust.SigningRequest;
import io.stackctl.node.trust.Subject;
import io.stackctl.node.volume.agent.VolumeReceiver;
import io.stackctl.node.wiring.ControlPlane;
import io.stackctl.spec.Subnet;
import io.stackctl.wire.NodeCodec;
import io.stackctl.wire.proto.AgentsGrpc;
import io.stackctl.wire.proto.BackupsGrpc;
import io.stackctl.wire.proto.CertificateAuthorityGrpc;
import io.stackctl.wire.proto.CommandsGrpc;
import io.stackctl.wire.proto.ControlGrpc;
import io.stackctl.wire.proto.DaemonGrpc;
import io.stackctl.wire.proto.EventsGrpc;
import io.stackctl.wire.proto.ImageReplicasGrpc;
import io.stackctl.wire.proto.ImageSourceGrpc;
import io.stackctl.wire.proto.ImagesGrpc;
import io.stackctl.wire.proto.NodeAvailabilityMessage;
import io.stackctl.wire.proto.NodeProbesGrpc;
import io.stackctl.wire.proto.OperationsGrpc;
import io.stackctl.wire.proto.RaftGrpc;
import io.stackctl.wire.proto.RemoveNodeRequest;
import io.stackctl.wire.proto.RenewalsGrpc;
import io.stackctl.wire.proto.TokenExchangeGrpc;
import io.stackctl.wire.proto.TrustRulesGrpc;
import io.stackctl.wire.proto.UpdateNodeRequest;
import io.stackctl.wire.proto.VolumeDataGrpc;
import io.stackctl.wire.proto.VolumesGrpc;
import io.stackctl.wire.proto.WatchStackRequest;
import io.stackctl.wire.proto.WebhooksGrpc;
import java.io.ByteArrayInputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * Tries every RPC on a manager's port with every identity. The test fails until a new RPC is added to the table below.
 */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Tag("slow")
class RpcAuthorizationTest {
    private static final Duration LIMIT = Duration.ofSeconds(30);

    private static final ClusterId CLUSTER = new ClusterId("cluster-1");
    private static final NodeId MANAGER = new NodeId("manager1");

    /** The gRPC services on the port. */
    private enum Service {
        JOINING,
        TOKENS,
        TRUST_RULES,
        WEBHOOKS,
        BACKUPS,
        RENEWALS,
        AGENTS,
        CONTROL,
        OPERATIONS,
        PROBES,
        COMMANDS,
        VOLUMES,
        IMAGES,
        EVENTS,
        DAEMON,
        IMAGE_SOURCE,
        IMAGE_REPLICAS,
        VOLUME_DATA,
        RAFT;

        ServiceDescriptor descriptor() {
            return switch (this) {
                case TOKENS -> TokenExchangeGrpc.getServiceDescriptor();
                case TRUST_RULES -> TrustRulesGrpc.getServiceDescriptor();
                case WEBHOOKS -> WebhooksGrpc.getServiceDescriptor();
                case BACKUPS -> BackupsGrpc.getServiceDescriptor();
                case JOINING -> CertificateAuthorityGrpc.getServiceDescriptor();
                case RENEWALS -> RenewalsGrpc.getServiceDescriptor();
                case AGENTS -> AgentsGrpc.getServiceDescriptor();
                case CONTROL -> ControlGrpc.getServiceDescriptor();
                case OPERATIONS -> OperationsGrpc.getServiceDescriptor();
                case PROBES -> NodeProbesGrpc.getServiceDescriptor();
                case COMMANDS -> CommandsGrpc.getServiceDescriptor();
                case VOLUMES -> VolumesGrpc.getServiceDescriptor();
                case IMAGES -> ImagesGrpc.getServiceDescriptor();
                case IMAGE_SOURCE -> ImageSourceGrpc.getServiceDescriptor();
                case IMAGE_REPLICAS -> ImageReplicasGrpc.getServiceDescriptor();
                case EVENTS -> EventsGrpc.getServiceDescriptor();
                case DAEMON -> DaemonGrpc.getServiceDescriptor();
                case VOLUME_DATA -> VolumeDataGrpc.getServiceDescriptor();
                case RAFT -> RaftGrpc.getServiceDescriptor();
            };
        }

        List<String> methods() {
            return descriptor().getMethods().stream()
                    .map(MethodDescriptor::getFullMethodName)
                    .toList();
        }
    }

    enum Identity {
        WORKER,
        MANAGER,
        DEMOTED,
        REMOVED,
        FOREIGN,
        SAME_ROOT_OTHER_CLUSTER,
        EXPIRED,
        NONE,
        CLIENT,
        REVOKED_CLIENT,
        EXPIRED_CLIENT,
        FOREIGN_CLIENT
    }

    enum Response {
        LET_IN,
        NO_CERTIFICATE,
        NOT_A_MANAGER,
        WAS_REMOVED,
        NOT_A_NODE,
        WAS_REVOKED,
        NO_TLS
    }

    private final EventLoops loops = EventLoops.start(2);
    private final MemoryStore store = new MemoryStore();
    private final CompletableFuture<Throwable> fatal = new CompletableFuture<>();
    private final Authority authority = Authority.create(Instant.now());
    private final Trust trust = authority.trust(Trust.CERTIFICATE_LIFE);
    private final Map<Identity, ManagedChannel> channels = new EnumMap<>(Identity.class);
    private ControlPlane manager;
    private NodePort port;
    private PeerAddress address;

    @BeforeAll
    void open(@TempDir Path images) throws Exception {
        var self = new Peer(MANAGER, 1);
        var raft = new RaftGrpc.RaftImplBase() {};
        manager = new ControlPlane(
                store,
                new Peers(self, Optional::empty, PeerChannels.NONE, Optional.of(raft)),
                new ImageDigests((_, _) -> Optional.empty()),
                Optional::empty,
                Optional.of(images),
                Optional.empty(),
                fatal::complete);
        manager.start();
        manager.initializeCluster(
                new InitializeCluster(
                        new RequestId("found"),
                        CLUSTER,
                        MANAGER,
                        1,
                        "manager-host",
                        "127.0.0.1:2377",
                        Node.Availability.ACTIVE,
                        List.of(Subnet.parse("10.20.0.0/16").orElseThrow()),
                        24,
                        5,
                        Duration.ofMinutes(5),
                        trust,
                        Optional.empty(),
                        ClusterSettings.DATA_PATH_PORT,
                        ClusterSettings.DATA_PATH_RANGE,
                        0),
                LIMIT);
        var own = credentials(authority, MANAGER, Node.Role.MANAGER, CLUSTER, Trust.CERTIFICATE_LIFE);
        port = NodePort.open(
                new InetSocketAddress(InetAddress.getLoopbackAddress(), 0),
                loops,
                own,
                manager::state,
                InstantSource.system());
        manager.serve(port);
        port.serve(new VolumeReceiver(), Access.NODE_CERTIFICATE);
        port.serve(new DaemonGrpc.DaemonImplBase() {}, Access.OPERATOR);
        address = new PeerAddress("127.0.0.1", port.port());
        dialAll(own);
    }

    private void dialAll(NodeCredentials own) throws Exception {
        channels.put(Identity.MANAGER, new Dialer(loops, own).dial(address));
        channels.put(Identity.WORKER, dial(join(Node.Role.WORKER)));
        var demoted = join(Node.Role.MANAGER);
        var removed = join(Node.Role.MANAGER);
        channels.put(Identity.DEMOTED, dial(demoted));
        channels.put(Identity.REMOVED, dial(removed));
        var control = ControlGrpc.newBlockingStub((io.grpc.Channel) channel(Identity.MANAGER));
        for (var node : List.of(demoted, removed)) {
            control.updateNode(UpdateNodeRequest.newBuilder()
                    .setRequestId("demote " + node.certificate().node())
                    .setNode(node.certificate().node().value())
                    .setRole(NodeCodec.toMessage(Node.Role.WORKER))
                    .setForce(true)
                    .build());
        }
        control.removeNode(RemoveNodeRequest.newBuilder()
                .setRequestId("remove")
                .setNode(removed.certificate().node().value())
                .setForce(true)
                .build());
        channels.put(
                Identity.FOREIGN,
                dial(credentials(
                        Authority.create(Instant.now()), MANAGER, Node.Role.MANAGER, CLUSTER, Trust.CERTIFICATE_LIFE)));
        channels.put(
                Identity.SAME_ROOT_OTHER_CLUSTER,
                dial(credentials(authority, MANAGER, Node.Role.MANAGER, new ClusterId("c2"), Trust.CERTIFICATE_LIFE)));
        channels.put(
                Identity.EXPIRED,
                dial(credentials(authority, MANAGER, Node.Role.MANAGER, CLUSTER, Duration.ofMinutes(-1))));
        var roots = new ByteArrayInputStream(trust.root().getBytes(StandardCharsets.US_ASCII));
        channels.put(
                Identity.NONE,
                NettyChannelBuilder.forAddress("127.0.0.1", port.port())
                        .channelType(loops.socketType())
                        .eventLoopGroup(loops.group())
                        .overrideAuthority("swarm-manager")
                        .sslContext(GrpcSslContexts.configure(SslContextBuilder.forClient(), SslProvider.JDK)
                                .trustManager(roots)
                                .build())
                        .build());
        dialClients();
    }

    private void dialClients() throws Exception {
        var made = ClusterClient.over(channel(Identity.MANAGER)).certificates().issue("ci", Duration.ofDays(1));
        channels.put(
                Identity.CLIENT,
                new ClientChannel(loops, trust.root()).dial(address, ClientChannel.Shown.of(made.text())));
        var yesterday = Instant.now().minus(Duration.ofDays(1));
        channels.put(Identity.REVOKED_CLIENT, client(authority, yesterday, Duration.ofDays(30)));
        channels.put(Identity.EXPIRED_CLIENT, client(authority, yesterday, Duration.ofHours(1)));
        channels.put(Identity.FOREIGN_CLIENT, client(Authority.create(Instant.now()), yesterday, Duration.ofDays(30)));
    }

    /** Connects with a client certificate that no manager issued. */
    private ManagedChannel client(Authority by, Instant at, Duration life) throws Exception {
        var shown = ClientChannel.Shown.made(
                request -> by.issue(request, new Operator(new ClientId("stranger"), CLUSTER), life, at));
        return new ClientChannel(loops, trust.root()).dial(address, shown);
    }

    @Test
    void theConnectionsOfAClientEndWhenItIsRevoked() throws Exception {
        var certificates = ClusterClient.over(channel(Identity.MANAGER)).certificates();
        var made = certificates.issue("short", Duration.ofDays(1));
        var channel = new ClientChannel(loops, trust.root()).dial(address, ClientChannel.Shown.of(made.text()));
        try {
            var control = ControlGrpc.newBlockingStub((io.grpc.Channel) channel);
            var feed = control.watchStack(
                    WatchStackRequest.newBuilder().setName("none").build());
            assertThat(feed.next().getName()).isEqualTo("none");
            assertThat(certificates.list()).extracting(Trust.Client::name).containsExactly("ci", "short");
            assertThat(certificates.revoke(List.of("short", "none")))
                    .extracting(removed -> removed.hasError() ? removed.getError() : "gone")
                    .containsExactly("gone", "no such client certificate: none");
            port.closeUnauthorized(manager.state());
            assertThatThrownBy(feed::next)
                    .isInstanceOf(StatusRuntimeException.class)
                    .hasMessageStartingWith("UNAVAILABLE");
            assertThat(certificates.list()).extracting(Trust.Client::name).containsExactly("ci");
        } finally {
            channel.shutdownNow();
        }
    }

    @Test
    void theStreamsOfAClientEndWhenItsGrantChanges() throws Exception {
        var certificates = ClusterClient.over(channel(Identity.MANAGER)).certificates();
        var made = certificates.issue("guest", Duration.ofDays(1));
        var channel = new ClientChannel(loops, trust.root()).dial(address, ClientChannel.Shown.of(made.text()));
        try {
            var feed = ControlGrpc.newBlockingStub((io.grpc.Channel) channel)
                    .watchStack(WatchStackRequest.newBuilder().setName("blog").build());
            assertThat(feed.next().getName()).isEqualTo("blog");

            var _ = certificates.update(List.of("guest"), new Grant(Grant.Role.VIEW, List.of("shop"), List.of()));
            port.closeUnauthorized(manager.state());

            assertThatThrownBy(() -> feed.forEachRemaining(_ -> {})).hasMessageStartingWith("UNAVAILABLE");
        } finally {
            channel.shutdownNow();
            var _ = certificates.revoke(List.of("guest"));
        }
    }

    private NodeCredentials credentials(Authority by, NodeId node, Node.Role role, ClusterId cluster, Duration life)
            throws Exception {
        var request = SigningRequest.create();
        var chain = by.issue(request.encoded(), new Subject(node, role, cluster), life, Instant.now());
        return NodeCredentials.of(request.withCertificate(chain), trust.root());
    }

    private NodeCredentials join(Node.Role role) throws Exception {
        var request = new JoinClient.JoinParameters(
                "join " + channels.size() + System.nanoTime(),
                JoinToken.of(trust, role),
                NodeAvailabilityMessage.NODE_AVAILABILITY_ACTIVE,
                "host",
                ":7946",
                Optional.empty(),
                "",
                List.of());
        return new JoinClient(loops, InstantSource.system())
                .join(request, List.of(address))
                .credentials();
    }

    private ManagedChannel dial(NodeCredentials own) {
        return new Dialer(loops, own).dial(address);
    }

    private ManagedChannel channel(Identity identity) {
        return Optional.ofNullable(channels.get(identity)).orElseThrow();
    }

    @AfterAll
    void close() {
        channels.values().forEach(ManagedChannel::shutdownNow);
        port.close();
        manager.close();
        loops.close();
        assertThat(fatal).isNotDone();
    }

    @Test
    void thePortServesTheseCallsAndNoOthers() {
        var known = new TreeSet<String>();
        for (var service : Service.values()) {
            known.addAll(service.methods());
        }
        assertThat(port.methods()).containsExactlyElementsOf(known);
    }

    @ParameterizedTest
    @EnumSource
    void eachIdentityIsLetInWhereItBelongsAndNowhereElse(Identity identity) throws Exception {
        for (var service : Service.values()) {
            var expected = expected(service, identity);
            var responses = service.descriptor().getMethods().stream()
                    .collect(Collectors.toMap(
                            MethodDescriptor::getFullMethodName,
                            method -> AuthorizationProbe.query(method, channel(identity), expected)));
            assertThat(responses)
                    .as(identity + " at " + service)
                    .allSatisfy((method, response) ->
                            assertThat(response).as(method).isEqualTo(expected));
        }
    }

    private static Response expected(Service service, Identity identity) {
        return switch (identity) {
            case FOREIGN, SAME_ROOT_OTHER_CLUSTER, EXPIRED, EXPIRED_CLIENT, FOREIGN_CLIENT -> Response.NO_TLS;
            case NONE ->
                service == Service.JOINING || service == Service.TOKENS ? Response.LET_IN : Response.NO_CERTIFICATE;
            case MANAGER -> Response.LET_IN;
            case CLIENT, REVOKED_CLIENT ->
                switch (service) {
                    case JOINING, TOKENS -> Response.LET_IN;
                    case CONTROL,
                            OPERATIONS,
                            PROBES,
                            COMMANDS,
                            VOLUMES,
                            IMAGES,
                            EVENTS,
                            TRUST_RULES,
                            WEBHOOKS,
                            BACKUPS,
                            DAEMON -> identity == Identity.CLIENT ? Response.LET_IN : Response.WAS_REVOKED;
                    case RENEWALS, AGENTS, IMAGE_SOURCE, IMAGE_REPLICAS, VOLUME_DATA, RAFT -> Response.NOT_A_NODE;
                };
            case WORKER, DEMOTED ->
                switch (service) {
                    case JOINING, TOKENS, RENEWALS, AGENTS, IMAGE_SOURCE, VOLUME_DATA -> Response.LET_IN;
                    case CONTROL,
                            OPERATIONS,
                            PROBES,
                            COMMANDS,
                            VOLUMES,
                            IMAGES,
                            EVENTS,
                            TRUST_RULES,
                            WEBHOOKS,
                            BACKUPS,
                            DAEMON,
                            IMAGE_REPLICAS,
                            RAFT -> Response.NOT_A_MANAGER;
                };
            case REMOVED ->
                switch (service) {
                    // The service itself accepts only the node that the leader has named.
                    case VOLUME_DATA -> Response.LET_IN;
                    case RENEWALS,
                            AGENTS,
                            IMAGE_SOURCE,
                            CONTROL,
                            OPERATIONS,
                            PROBES,
                            COMMANDS,
                            VOLUMES,
                            IMAGES,
                            EVENTS,
                            TRUST_RULES,
                            WEBHOOKS,
                            BACKUPS,
                            DAEMON -> Response.WAS_REMOVED;
                    case JOINING, TOKENS -> Response.LET_IN;
                    // Decided by the list of removed nodes, because a node that is merely unknown may be newer than
                    // this state.
                    case IMAGE_REPLICAS, RAFT -> Response.NOT_A_MANAGER;
                };
        };
    }
}
