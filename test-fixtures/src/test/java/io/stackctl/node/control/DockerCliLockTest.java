package io.stackctl.node.control;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import io.grpc.CallOptions;
import io.grpc.Channel;
import io.grpc.ClientCall;
import io.grpc.ClientInterceptor;
import io.grpc.ClientInterceptors;
import io.grpc.MethodDescriptor;
import io.grpc.StatusRuntimeException;
import io.stackctl.cli.client.ClusterClient;
import io.stackctl.cluster.Stack;
import io.stackctl.fixtures.Await;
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
import java.util.concurrent.atomic.AtomicInteger;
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

    private static Channel counting(Channel channel, AtomicInteger calls) {
        return ClientInterceptors.intercept(channel, new ClientInterceptor() {
            @Override
            public <Q, R> ClientCall<Q, R> interceptCall(
                    MethodDescriptor<Q, R> method, CallOptions options, Channel next) {
                calls.incrementAndGet();
                return next.newCall(method, options);
            }
        });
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
            var attempts = new AtomicInteger();
            var changes = new ControlChanges(counting(world.control().getChannel(), attempts));
            Thread.ofVirtual().start(() -> {
                try {
                    made.complete(changes.createNetwork(network()));
                } catch (Exception failure) {
                    made.completeExceptionally(failure);
                }
            });
            Await.until(
                    "the call was refused and repeated",
                    Duration.ofSeconds(20),
                    () -> attempts.get() >= 2 || made.isDone());
            assertThat(made).isNotDone();
        }
        assertThat(made.get(20, TimeUnit.SECONDS)).isNotEmpty();
        assertThat(world.state().stacks().values().map(Stack::name)).containsExactly("demo");
    }
}
