package io.stackctl.node.control.access;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.stackctl.cluster.ClientId;
import io.stackctl.cluster.Grant;
import io.stackctl.node.control.request.Lookup;
import io.stackctl.node.trust.Caller;
import io.stackctl.spec.Namespace;
import io.stackctl.spec.NetworkSpec;
import io.stackctl.spec.RunOnce;
import io.stackctl.wire.Pairs;
import io.stackctl.wire.proto.ControlGrpc;
import io.stackctl.wire.proto.CreateServiceRequest;
import io.stackctl.wire.proto.LabelContentRequest;
import io.stackctl.wire.proto.PortProtocolMessage;
import io.stackctl.wire.proto.PortSpecMessage;
import io.stackctl.wire.proto.PublishModeMessage;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Requests that name only the caller's stack, but whose result reaches beyond it. */
class ChangesOutsideGrantTest {
    private TwoStacks cluster;
    private ClientServer server;
    private ControlGrpc.ControlBlockingStub control;

    @BeforeEach
    void start(@TempDir Path images) throws Exception {
        cluster = new TwoStacks(images);
        cluster.start();
        var grant = new Grant(Grant.Role.DEPLOY, List.of("shop"), List.of());
        server = new ClientServer(cluster.manager().services(), new Caller.Client(new ClientId("c1"), "ci", "", grant));
        control = ControlGrpc.newBlockingStub(server.channel());
    }

    @AfterEach
    void stop() {
        server.close();
        cluster.close();
    }

    @Test
    void anObjectCannotBeMovedIntoAnotherStack() {
        var id = control.createSecret(
                        TwoStacks.content("shop").toBuilder().setName("shop_y").build())
                .getId();
        var request = LabelContentRequest.newBuilder()
                .setRequestId("label")
                .setId(id)
                .addLabels(Pairs.message(Namespace.LABEL, "blog"))
                .build();

        assertThatThrownBy(() -> control.labelSecret(request))
                .hasMessageContainingAll("PERMISSION_DENIED", "excludes stack blog");
        assertThat(Lookup.secret(cluster.manager().state(), id).orElseThrow().labels())
                .containsEntry(Namespace.LABEL, "shop");
    }

    @Test
    void aRunCannotInheritTheRegistryCredentialsOfAnotherStack() {
        assertThatThrownBy(() -> control.createService(runOf("blog_x"))).hasMessageStartingWith("PERMISSION_DENIED");
        assertThat(control.createService(runOf("shop_x")).getName()).isEqualTo("run");
    }

    @Test
    void theFirstPublishedPortMayCreateTheSharedIngressNetwork() {
        var request = TwoStacks.service("shop").toBuilder();
        request.getSpecBuilder()
                .setName("shop_front")
                .addPorts(PortSpecMessage.newBuilder()
                        .setTarget(80)
                        .setProtocol(PortProtocolMessage.PORT_PROTOCOL_TCP)
                        .setMode(PublishModeMessage.PUBLISH_MODE_INGRESS));

        assertThat(control.createService(request.build()).getChanged()).isTrue();
        assertThat(Lookup.network(cluster.manager().state(), NetworkSpec.INGRESS))
                .isPresent();
    }

    private static CreateServiceRequest runOf(String source) {
        var request = TwoStacks.service("shop").toBuilder();
        request.getSpecBuilder().setName("run").addLabels(Pairs.message(RunOnce.SOURCE_LABEL, source));
        return request.build();
    }
}
