package io.stackctl.node.control;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import io.grpc.StatusRuntimeException;
import io.stackctl.cli.client.ClusterClient;
import io.stackctl.cluster.Stack;
import io.stackctl.node.engineapi.calls.ControlChanges;
import io.stackctl.spec.Namespace;
import io.stackctl.spec.NetworkSpec;
import io.stackctl.wire.NetworkSpecCodec;
import io.stackctl.wire.proto.CreateNetworkRequest;
import java.time.Duration;
import java.util.List;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The Docker CLI deploys a stack with several calls, and each call counts as a write to that stack. */
final class DockerCliLockTest {
    private ControlPlaneFixture world;
    private ClusterClient client;

    @BeforeEach
    void start() throws Exception {
        world = new ControlPlaneFixture();
        client = ClusterClient.over(world.client());
    }

    @AfterEach
    void stop() {
        client.close();
        world.close();
    }

    private static NetworkSpec network() {
        var labels = new TreeMap<String, String>();
        labels.put(Namespace.LABEL, "demo");
        return new NetworkSpec("demo_default", "overlay", new TreeMap<>(), false, false, labels, List.of());
    }

    @Test
    void aCallWaitsForTheClientThatDeploysTheStack() throws Exception {
        CompletableFuture<String> made;
        try (var _ = client.lock(List.of("demo"), "ann", "deploy", Duration.ZERO, _ -> {})) {
            var request = CreateNetworkRequest.newBuilder()
                    .setRequestId(UUID.randomUUID().toString())
                    .setSpec(NetworkSpecCodec.toMessage(network()))
                    .setPartOfStack("demo")
                    .build();
            var refused = catchThrowableOfType(
                    StatusRuntimeException.class, () -> world.control().createNetwork(request));
            assertThat(refused.getStatus().getDescription()).startsWith("stack demo is locked by ann (deploy) since ");

            made = new CompletableFuture<>();
            var changes = new ControlChanges(world.control().getChannel());
            Thread.ofVirtual().start(() -> {
                try {
                    made.complete(changes.createNetwork(network()));
                } catch (Exception failure) {
                    made.completeExceptionally(failure);
                }
            });
        }
        assertThat(made.get(20, TimeUnit.SECONDS)).isNotEmpty();
        assertThat(world.state().stacks().values().map(Stack::name)).containsExactly("demo");
    }
}
