package io.stackctl.node.control;

import static org.assertj.core.api.Assertions.assertThat;

import io.grpc.stub.StreamObserver;
import io.stackctl.fixtures.Await;
import io.stackctl.fixtures.SpecBuilder;
import io.stackctl.node.agent.ProcessCluster;
import io.stackctl.spec.StackSpec;
import io.stackctl.wire.NodeCodec;
import io.stackctl.wire.SpecCodec;
import io.stackctl.wire.proto.AgentMessage;
import io.stackctl.wire.proto.AgentsGrpc;
import io.stackctl.wire.proto.ControlGrpc;
import io.stackctl.wire.proto.DeployRequest;
import io.stackctl.wire.proto.Hello;
import io.stackctl.wire.proto.ManagerMessage;
import io.stackctl.wire.proto.ResolveImageMessage;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Checks which deploys query an agent about its ports. The agent in this test never responds. */
@Tag("slow")
final class HostPortQueryTest {
    private final List<ManagerMessage> received = new CopyOnWriteArrayList<>();

    @ParameterizedTest
    @CsvSource({"false, true", "true, false"})
    void anAgentIsNotQueriedAboutInheritedPorts(boolean inherits, boolean requested, @TempDir Path directory)
            throws Exception {
        try (var cluster = new ProcessCluster(directory)) {
            cluster.stopAgent();
            var node = cluster.state().nodes().values().findFirst().orElseThrow();
            var channel = cluster.channel();
            try {
                AgentsGrpc.newStub(channel)
                        .session(new Ear())
                        .onNext(AgentMessage.newBuilder()
                                .setHello(Hello.newBuilder()
                                        .setNodeId(node.id().value())
                                        .setIncarnation(1)
                                        .setDescription(NodeCodec.toMessage(node.description())))
                                .build());
                Await.until("the welcome", ControlPlaneFixture.LIMIT, () -> !received.isEmpty());

                var _ = ControlGrpc.newBlockingStub(channel)
                        .deploy(request().setInheritsPorts(inherits).build());

                Await.until(
                        "the agent receives the port",
                        ControlPlaneFixture.LIMIT,
                        () -> received.stream()
                                .anyMatch(message -> message.getAssignments().getFrontendsCount() > 0));
                assertThat(received.stream().anyMatch(ManagerMessage::hasHostQuery))
                        .isEqualTo(requested);
            } finally {
                channel.shutdownNow();
            }
        }
    }

    private static DeployRequest.Builder request() {
        var web =
                SpecBuilder.service("demo_web").published(80, Optional.of(8080)).build();
        var none = List.<String>of();
        var stack = new StackSpec("demo", List.of(web), List.of(), List.of(), List.of(), none, none, none);
        return DeployRequest.newBuilder()
                .setRequestId("deploy")
                .setStack(SpecCodec.toMessage(stack))
                .setAllowPending(true)
                .setResolveImage(ResolveImageMessage.RESOLVE_IMAGE_NEVER);
    }

    private final class Ear implements StreamObserver<ManagerMessage> {
        @Override
        public void onNext(ManagerMessage message) {
            received.add(message);
        }

        @Override
        public void onError(Throwable cause) {}

        @Override
        public void onCompleted() {}
    }
}
