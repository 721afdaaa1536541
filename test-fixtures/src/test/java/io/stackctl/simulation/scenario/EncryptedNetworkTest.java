package io.stackctl.simulation.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import io.stackctl.cluster.Change;
import io.stackctl.cluster.Node;
import io.stackctl.cluster.NodeId;
import io.stackctl.cluster.Task;
import io.stackctl.fixtures.NodeBuilder;
import io.stackctl.fixtures.SpecBuilder;
import io.stackctl.simulation.engine.Requests;
import io.stackctl.simulation.engine.World;
import io.stackctl.spec.Mode;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** Uses three nodes, the last without WireGuard. {@code EncryptedTogether} checks each step. */
class EncryptedNetworkTest {
    private static final int ROOM = 100_000;
    private static final int REPLICAS = 6;

    private final FaultFreeCluster cluster = FaultFreeCluster.ofTwoNodes(11);
    private final World world = cluster.world();
    private final Requests requests = cluster.requests();

    private void deploy(String network, Mode mode) {
        requests.deploy(SpecBuilder.service("web")
                .mode(mode)
                .image("good:1")
                .on(network)
                .timings(Duration.ZERO, Duration.ofMinutes(1))
                .build());
        requests.deployed();
        run();
    }

    private void run() {
        world.after(Duration.ofMillis(100), () -> {});
        world.runUntil(world.now.plus(Duration.ofMinutes(3)));
    }

    private void withThirdNode() {
        world.add(NodeBuilder.node("n2", ROOM, Instant.EPOCH));
        world.after(Duration.ZERO, () -> {});
        requests.createEncryptedNetwork("secret");
        requests.createNetwork("open", Optional.empty());
        run();
    }

    private void make(String node, Node.Availability availability) {
        world.calm = false;
        var found = world.state.nodes().get(new NodeId(node)).orElseThrow();
        world.leader.request(new Change.PutNode(found.with(availability, world.now)));
        run();
    }

    private long on(String node) {
        return world.tasks().stream()
                .filter(Task::shouldRun)
                .filter(task -> task.node().equals(Optional.of(new NodeId(node))))
                .count();
    }

    @Test
    void replicasStayTogetherWhereTheyReachEachOther() {
        withThirdNode();

        deploy("secret", new Mode.Replicated(REPLICAS));

        assertThat(on("n0")).isEqualTo(REPLICAS / 2);
        assertThat(on("n1")).isEqualTo(REPLICAS / 2);
    }

    @Test
    void otherNetworksSpreadOverAllNodes() {
        withThirdNode();

        deploy("open", new Mode.Replicated(REPLICAS));

        assertThat(on("n2")).isEqualTo(REPLICAS / 3);
    }

    @Test
    void aServiceOfEachNodeLeavesOutTheOneAndReportsWhy() {
        withThirdNode();

        deploy("secret", new Mode.Global());

        assertThat(on("n0") + on("n1")).isEqualTo(2);
        assertThat(on("n2")).isZero();
        assertThat(world.tasks().stream().flatMap(task -> task.waiting().stream()))
                .containsExactly("missing WireGuard for an encrypted network on 1 node");
    }

    @Test
    void oneHostAloneNeedsNone() {
        withThirdNode();
        deploy("secret", new Mode.Replicated(REPLICAS));

        make("n0", Node.Availability.DRAIN);
        assertThat(on("n1")).isEqualTo(REPLICAS);
        make("n1", Node.Availability.DRAIN);

        assertThat(on("n2")).isEqualTo(REPLICAS);
    }
}
