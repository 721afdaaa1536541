package io.stackctl.node.control;

import static org.assertj.core.api.Assertions.assertThat;

import io.grpc.stub.StreamObserver;
import io.stackctl.cluster.Limits;
import io.stackctl.cluster.Phase;
import io.stackctl.cluster.Status;
import io.stackctl.cluster.reason.TaskActivity;
import io.stackctl.cluster.reason.TaskError;
import io.stackctl.fixtures.SpecBuilder;
import io.stackctl.node.agent.ProcessCluster;
import io.stackctl.node.control.loop.StatusReports;
import io.stackctl.spec.StackSpec;
import io.stackctl.wire.NodeCodec;
import io.stackctl.wire.SpecCodec;
import io.stackctl.wire.proto.AgentMessage;
import io.stackctl.wire.proto.AgentsGrpc;
import io.stackctl.wire.proto.DeployRequest;
import io.stackctl.wire.proto.Hello;
import io.stackctl.wire.proto.ManagerMessage;
import io.stackctl.wire.proto.ResolveImageMessage;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Checks that the manager limits oversized messages from an agent. */
final class HostileAgentTest {
    /** A surrogate pair spans the position where the text is truncated. */
    private static final String LONG = "x".repeat(Limits.MESSAGE_LENGTH - 2) + "\uD83D\uDE00".repeat(1000);

    @Test
    void aStatusIsCutToWhatTheLogTakesAndNeverWithinACharacter() throws Exception {
        try (var world = new ControlPlaneFixture()) {
            deploy(world);
            var state = world.state();
            var task = state.tasks().values().findFirst().orElseThrow();
            var port = new Status.HostPort(1, 2, io.stackctl.spec.PortSpec.Protocol.TCP);
            var output = new Status(
                    Phase.FAILED,
                    Instant.EPOCH,
                    TaskActivity.routine(LONG),
                    Optional.of(new TaskError.Other(LONG)),
                    Optional.of(1),
                    Optional.of(LONG),
                    Optional.empty(),
                    Collections.nCopies(Limits.HOST_PORTS + 1, port),
                    false,
                    List.of(),
                    new TreeMap<>());
            var statuses = new TreeMap<>(java.util.Map.of(task.key(), output));
            var changes = StatusReports.changes(state, task.node().orElseThrow(), statuses, state.at());

            var taken =
                    state.with(changes).tasks().get(task.key()).orElseThrow().status();
            assertThat(taken.message()).hasSizeLessThanOrEqualTo(Limits.MESSAGE_LENGTH);
            assertThat(StandardCharsets.UTF_8.newEncoder().canEncode(taken.message()))
                    .isTrue();
            assertThat(taken.error()).contains(taken.message());
            assertThat(taken.container().filter(LONG::equals)).isEmpty();
            assertThat(taken.hostPorts()).hasSize(Limits.HOST_PORTS);
        }
    }

    @Test
    void aGreetingThatIsTooLargeCostsTheSessionAlone(@TempDir Path directory) throws Exception {
        try (var cluster = new ProcessCluster(directory)) {
            var node = cluster.state().nodes().values().findFirst().orElseThrow();
            var output = NodeCodec.toMessage(node.description()).toBuilder().setHostname("x".repeat(9 << 20));
            var hello = Hello.newBuilder().setNodeId(node.id().value()).setDescription(output);
            var end = new CompletableFuture<Throwable>();
            var channel = cluster.channel();
            try {
                AgentsGrpc.newStub(channel)
                        .session(new End(end))
                        .onNext(AgentMessage.newBuilder().setHello(hello).build());
                assertThat(end.get(20, TimeUnit.SECONDS)).hasMessageContaining("the limit is 32768 bytes");
            } finally {
                channel.shutdownNow();
            }
            // The node's real agent keeps reporting its networks.
            assertThat(cluster.state()
                            .nodes()
                            .values()
                            .map(known -> known.id() + " " + known.description().hostname()))
                    .containsExactly(node.id() + " " + node.description().hostname());
        }
    }

    private record End(CompletableFuture<Throwable> reached) implements StreamObserver<ManagerMessage> {
        @Override
        public void onNext(ManagerMessage message) {}

        @Override
        public void onError(Throwable cause) {
            reached.complete(cause);
        }

        @Override
        public void onCompleted() {}
    }

    private static void deploy(ControlPlaneFixture world) {
        var web = SpecBuilder.service("demo_web").replicas(1).build();
        var none = List.<String>of();
        var stack = new StackSpec("demo", List.of(web), List.of(), List.of(), List.of(), none, none, none);
        var _ = world.control()
                .deploy(DeployRequest.newBuilder()
                        .setRequestId("deploy")
                        .setStack(SpecCodec.toMessage(stack))
                        .setResolveImage(ResolveImageMessage.RESOLVE_IMAGE_NEVER)
                        .build());
        world.until(
                "a task",
                state -> state.tasks().values().anyMatch(task -> task.node().isPresent()));
    }
}
