package io.stackctl.node.control;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.stackctl.cluster.AttachedContainer;
import io.stackctl.cluster.Change;
import io.stackctl.cluster.ClusterState;
import io.stackctl.cluster.Network;
import io.stackctl.cluster.RequestId;
import io.stackctl.cluster.RequestResult;
import io.stackctl.fixtures.SpecBuilder;
import io.stackctl.node.control.loop.Request;
import io.stackctl.node.control.request.Lookup;
import io.stackctl.node.control.rpc.Replies;
import io.stackctl.spec.Immutable;
import io.stackctl.spec.NetworkSpec;
import io.stackctl.spec.StackSpec;
import io.stackctl.spec.Subnet;
import io.stackctl.wire.SpecCodec;
import io.stackctl.wire.proto.DeployRequest;
import io.stackctl.wire.proto.RemoveContentsRequest;
import io.stackctl.wire.proto.RemoveStacksRequest;
import io.stackctl.wire.proto.ResolveImageMessage;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Requests that remove a network arrive before the node's report that its standalone container is gone. */
@Tag("slow")
final class DetachedContainerTest {
    private static final String NETWORK = "demo_back";

    private ControlPlaneFixture world;

    private record Report(RequestId id, boolean attached) implements Request<Boolean> {
        @Override
        public String reason() {
            return "report containers";
        }

        @Override
        public Planned<Boolean> plan(ClusterState state, Context context) {
            var node = state.nodes().values().findFirst().orElseThrow();
            var network = Lookup.network(state, NETWORK).orElseThrow();
            var range = new Subnet(network.subnet().orElseThrow().first(), 28);
            var container = new AttachedContainer(network.id(), range.first(), List.of("debug"));
            var description = node.description().withAttached(attached ? List.of(container) : List.of());
            return new Planned.Accepted<>(
                    List.of(
                            new Change.PutNetwork(network.withRanges(Immutable.sorted(Map.of(node.id(), range)))),
                            new Change.PutNode(node.with(description, context.now()))),
                    _ -> true);
        }

        @Override
        public Boolean replyToRetry(RequestResult result) {
            return true;
        }
    }

    @BeforeEach
    void start() throws Exception {
        world = new ControlPlaneFixture();
        world.control().deploy(deploy(false));
        world.until(
                "the network has a subnet",
                state -> Lookup.network(state, NETWORK).flatMap(Network::subnet).isPresent());
        report(true);
    }

    @AfterEach
    void stop() {
        world.close();
    }

    @Test
    void stackRemovalWaits() throws Exception {
        assertWaitsForReport(this::removeStack);
        assertThat(Lookup.network(world.state(), NETWORK)).isEmpty();
    }

    @Test
    void networkRemovalWaits() throws Exception {
        var service = RemoveContentsRequest.newBuilder().setRequestId("service").addNamesOrIds("demo_web");
        world.control().removeServices(service.build());
        assertWaitsForReport(() -> world.control().removeNetworks(removal(NETWORK)));
        assertThat(Lookup.network(world.state(), NETWORK)).isEmpty();
    }

    @Test
    void theLastServiceRemovalOfDockerStackRmWaits() throws Exception {
        assertWaitsForReport(() -> world.control().removeServices(removal("demo_web")));
        assertThat(Lookup.network(world.state(), NETWORK)).isEmpty();
    }

    @Test
    void recreationWaits() throws Exception {
        assertWaitsForReport(() -> world.control().deploy(deploy(true)));
        assertThat(Lookup.network(world.state(), NETWORK).orElseThrow().spec().internal())
                .isTrue();
    }

    @Test
    void aPlanForRecreationWaits() throws Exception {
        assertWaitsForReport(() -> world.control().planStack(deploy(true)));
    }

    @Test
    void aContainerThatStaysIsNamed() {
        assertThatThrownBy(this::removeStack).hasMessageContaining("debug on node host");
    }

    private void assertWaitsForReport(Runnable call) throws Exception {
        var result = new FutureTask<>(call, true);
        Thread.startVirtualThread(result);
        assertThatThrownBy(() -> result.get(200, TimeUnit.MILLISECONDS)).isInstanceOf(TimeoutException.class);
        report(false);
        result.get(ControlPlaneFixture.LIMIT.toSeconds(), TimeUnit.SECONDS);
    }

    private void report(boolean attached) throws Exception {
        var _ = Replies.await(world.loop().submit(new Report(new RequestId("report-" + attached), attached)));
    }

    private void removeStack() {
        world.control()
                .removeStacks(RemoveStacksRequest.newBuilder()
                        .setRequestId("rm")
                        .addNames("demo")
                        .build());
    }

    private static RemoveContentsRequest removal(String name) {
        return RemoveContentsRequest.newBuilder()
                .setRequestId("rm")
                .addNamesOrIds(name)
                .setPartOfStack("demo")
                .build();
    }

    private static DeployRequest deploy(boolean internal) {
        var network = new NetworkSpec(
                NETWORK, "overlay", Immutable.emptyMap(), internal, true, Immutable.emptyMap(), List.of());
        var stack = new StackSpec(
                "demo",
                List.of(SpecBuilder.service("demo_web").build()),
                List.of(network),
                List.of(),
                List.of(),
                List.of(),
                List.of(),
                List.of());
        return DeployRequest.newBuilder()
                .setRequestId(UUID.randomUUID().toString())
                .setStack(SpecCodec.toMessage(stack))
                .setResolveImage(ResolveImageMessage.RESOLVE_IMAGE_NEVER)
                .build();
    }
}
