package io.stackctl.node.control.access;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import io.stackctl.cluster.ClientId;
import io.stackctl.cluster.ClusterId;
import io.stackctl.cluster.ClusterSettings;
import io.stackctl.cluster.Grant;
import io.stackctl.cluster.Node;
import io.stackctl.cluster.NodeId;
import io.stackctl.cluster.RequestId;
import io.stackctl.cluster.Trust;
import io.stackctl.fixtures.Await;
import io.stackctl.fixtures.node.MemoryStore;
import io.stackctl.fixtures.node.OtherLeader;
import io.stackctl.node.control.leader.Peers;
import io.stackctl.node.control.registry.ImageDigests;
import io.stackctl.node.control.request.InitializeCluster;
import io.stackctl.node.control.request.Lookup;
import io.stackctl.node.store.Peer;
import io.stackctl.node.store.transport.PeerChannels;
import io.stackctl.node.trust.Authority;
import io.stackctl.node.trust.Caller;
import io.stackctl.node.trust.SigningRequest;
import io.stackctl.node.wiring.ControlPlane;
import io.stackctl.spec.Namespace;
import io.stackctl.spec.NewService;
import io.stackctl.spec.Subnet;
import io.stackctl.wire.Pairs;
import io.stackctl.wire.SpecCodec;
import io.stackctl.wire.TrustCodec;
import io.stackctl.wire.proto.ControlGrpc;
import io.stackctl.wire.proto.CreateContentRequest;
import io.stackctl.wire.proto.CreateNetworkRequest;
import io.stackctl.wire.proto.CreateServiceRequest;
import io.stackctl.wire.proto.IssueClientCertificateRequest;
import io.stackctl.wire.proto.NetworkSpecMessage;
import io.stackctl.wire.proto.ServiceOptionsMessage;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;

/** A manager with the stacks {@code shop} and {@code blog}. Each has a service, network, secret and config named {@code STACK_x}. */
final class TwoStacks implements AutoCloseable {
    private static final Duration LIMIT = Duration.ofSeconds(30);
    private static final NodeId MANAGER = new NodeId("manager1");

    private final CompletableFuture<Throwable> fatal = new CompletableFuture<>();
    private final MemoryStore store = new MemoryStore();
    private final ControlPlane manager;

    TwoStacks(Path images) {
        manager = new ControlPlane(
                store,
                new Peers(new Peer(MANAGER, 1), Optional::empty, PeerChannels.NONE, Optional.empty()),
                new ImageDigests((_, _) -> Optional.empty()),
                Optional::empty,
                Optional.of(images),
                Optional.empty(),
                fatal::complete);
    }

    void start() throws Exception {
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
                        Duration.ofMinutes(5),
                        Authority.create(Instant.now()).trust(Trust.CERTIFICATE_LIFE),
                        Optional.empty(),
                        ClusterSettings.DATA_PATH_PORT,
                        ClusterSettings.DATA_PATH_RANGE,
                        0),
                LIMIT);
        try (var server = new ClientServer(manager.services(), new Caller.Local())) {
            var control = ControlGrpc.newBlockingStub(server.channel());
            for (var stack : List.of("shop", "blog")) {
                var _ = control.createNetwork(network(stack));
                var _ = control.createSecret(content(stack));
                var _ = control.createConfig(content(stack));
                var _ = control.createService(
                        service(stack).toBuilder().setPartOfStack(stack).build());
            }
        }
        Await.until(
                "both services have a task",
                LIMIT,
                () -> manager.state().tasks().values().count() == 2);
    }

    /** Issues the certificate {@code ci}. */
    void admit(Grant grant) throws Exception {
        try (var server = new ClientServer(manager.services(), new Caller.Local())) {
            var _ = ControlGrpc.newBlockingStub(server.channel())
                    .issueScopedClientCertificate(IssueClientCertificateRequest.newBuilder()
                            .setRequestId("admit")
                            .setName("ci")
                            .setLifeSeconds(Duration.ofDays(1).toSeconds())
                            .setSigningRequest(
                                    ByteString.copyFrom(SigningRequest.create().encoded()))
                            .setGrant(TrustCodec.toMessage(grant))
                            .build());
        }
    }

    void skipTime(Duration time) {
        new OtherLeader(store, manager).skipTime(time);
    }

    ClientId client() {
        return manager.state().trust().orElseThrow().clients().getFirst().id();
    }

    static CreateNetworkRequest network(String stack) {
        return CreateNetworkRequest.newBuilder()
                .setRequestId(UUID.randomUUID().toString())
                .setSpec(NetworkSpecMessage.newBuilder()
                        .setName(stack + "_x")
                        .setDriver("overlay")
                        .addLabels(Pairs.message(Namespace.LABEL, stack)))
                .build();
    }

    static CreateContentRequest content(String stack) {
        return CreateContentRequest.newBuilder()
                .setRequestId(UUID.randomUUID().toString())
                .setName(stack + "_x")
                .addLabels(Pairs.message(Namespace.LABEL, stack))
                .setContent(ByteString.copyFromUtf8("text"))
                .build();
    }

    static CreateServiceRequest service(String stack) {
        return CreateServiceRequest.newBuilder()
                .setRequestId(UUID.randomUUID().toString())
                .setSpec(SpecCodec.toMessage(NewService.of(stack + "_x", "app:1")).toBuilder()
                        .addLabels(Pairs.message(Namespace.LABEL, stack)))
                .setOptions(ServiceOptionsMessage.newBuilder().setAllowPending(true))
                .build();
    }

    ControlPlane manager() {
        return manager;
    }

    String serviceId(String stack) {
        return Lookup.service(manager.state(), stack + "_x").orElseThrow().id().value();
    }

    String taskId(String stack) {
        var service = serviceId(stack);
        return manager.state()
                .tasks()
                .values()
                .filter(task -> task.service().value().equals(service))
                .findFirst()
                .orElseThrow()
                .id()
                .value();
    }

    @Override
    public void close() {
        manager.close();
        assertThat(fatal).isNotDone();
    }
}
