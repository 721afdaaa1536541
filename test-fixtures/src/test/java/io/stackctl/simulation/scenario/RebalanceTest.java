package io.stackctl.simulation.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import io.stackctl.cluster.Change;
import io.stackctl.cluster.Node;
import io.stackctl.cluster.NodeId;
import io.stackctl.cluster.Serving;
import io.stackctl.fixtures.SpecBuilder;
import io.stackctl.simulation.engine.Requests;
import io.stackctl.simulation.engine.World;
import io.stackctl.spec.Rollout;
import java.time.Duration;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Checks that a rebalance moves tasks to a returned node at the pace of a rolling update. */
class RebalanceTest {
    private static final int REPLICAS = 6;
    private static final Duration STEP = Duration.ofMillis(100);
    private static final Duration LONG = Duration.ofMinutes(2);
    private static final NodeId EMPTY = new NodeId("n0");

    private final FaultFreeCluster cluster = FaultFreeCluster.ofTwoNodes(7);
    private final World world = cluster.world();
    private final Requests requests = cluster.requests();

    @BeforeEach
    void drainAndComeBack() {
        var rollout = new Rollout(
                2, Duration.ZERO, Duration.ofSeconds(2), 0, Rollout.OnFailure.PAUSE, Rollout.Order.STOP_FIRST);
        requests.deploy(SpecBuilder.service("web")
                .replicas(REPLICAS)
                .image("good:1")
                .update(rollout)
                .timings(Duration.ZERO, Duration.ofMinutes(1))
                .build());
        requests.deployed();
        run();
        world.calm = false;
        become(Node.Availability.DRAIN);
        become(Node.Availability.ACTIVE);
        assertThat(tasksOf(EMPTY)).isZero();
    }

    private void become(Node.Availability availability) {
        var node = world.state.nodes().get(EMPTY).orElseThrow();
        world.leader.request(new Change.PutNode(node.with(availability, world.now)));
        run();
    }

    private void run() {
        world.after(STEP, () -> {});
        world.runUntil(world.now.plus(LONG));
    }

    @Test
    void halfOfTheTasksMoveTwoAtATimeAndThenNothingIsLeftToMove() {
        requests.rebalance();
        world.after(STEP, () -> {});
        var end = world.now.plus(LONG);
        long fewest = REPLICAS;
        while (world.now.isBefore(end)) {
            world.runUntil(world.now.plus(STEP));
            fewest = Math.min(
                    fewest,
                    world.tasks().stream()
                            .filter(task -> task.alive() && task.serving() instanceof Serving.InRotation)
                            .count());
        }
        assertThat(fewest).isEqualTo(REPLICAS - 2);
        assertThat(tasksOf(EMPTY)).isEqualTo(REPLICAS / 2);

        var before = world.state.revision();
        requests.rebalance();
        run();
        assertThat(world.state.revision()).isEqualTo(before);
    }

    private long tasksOf(NodeId node) {
        return world.tasks().stream()
                .filter(task -> task.occupiesSlot() && task.node().equals(Optional.of(node)))
                .count();
    }
}
