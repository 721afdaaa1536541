package io.stackctl.simulation.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import io.stackctl.cluster.Change;
import io.stackctl.cluster.Node;
import io.stackctl.cluster.NodeId;
import io.stackctl.cluster.Serving;
import io.stackctl.cluster.Task;
import io.stackctl.fixtures.SpecBuilder;
import io.stackctl.simulation.engine.Requests;
import io.stackctl.simulation.engine.World;
import io.stackctl.spec.Rollout;
import java.time.Duration;
import java.util.Optional;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Checks that tasks leave a drained node at the pace of a rolling update, and that none remain. */
class DrainTest {
    private static final int REPLICAS = 6;
    private static final Duration STEP = Duration.ofMillis(100);
    private static final NodeId DRAINED = new NodeId("n0");

    private final FaultFreeCluster cluster = FaultFreeCluster.ofTwoNodes(7);
    private final World world = cluster.world();
    private final Requests requests = cluster.requests();

    @ParameterizedTest
    @CsvSource({"1,STOP_FIRST,5", "2,STOP_FIRST,4", "1,START_FIRST,6", "3,START_FIRST,6"})
    void tasksLeaveADrainedNodeAsManyAtATimeAsAnUpdateReplaces(int parallelism, Rollout.Order order, int serving) {
        var rollout = new Rollout(parallelism, Duration.ZERO, Duration.ofSeconds(2), 0, Rollout.OnFailure.PAUSE, order);
        requests.deploy(SpecBuilder.service("web")
                .replicas(REPLICAS)
                .image("good:1")
                .update(rollout)
                .timings(Duration.ZERO, Duration.ofMinutes(1))
                .build());
        requests.deployed();
        world.after(STEP, () -> {});
        world.runUntil(world.now.plus(Duration.ofMinutes(2)));
        assertThat(serving()).isEqualTo(REPLICAS);
        assertThat(wantedOnDrained()).isEqualTo(REPLICAS / 2);

        world.calm = false;
        var node = world.state.nodes().get(DRAINED).orElseThrow();
        world.leader.request(new Change.PutNode(node.with(Node.Availability.DRAIN, world.now)));
        world.after(STEP, () -> {});
        var end = world.now.plus(Duration.ofMinutes(2));
        long fewest = REPLICAS;
        long mostMoving = 0;
        while (world.now.isBefore(end)) {
            world.runUntil(world.now.plus(STEP));
            fewest = Math.min(fewest, serving());
            mostMoving = Math.max(mostMoving, staying() - REPLICAS);
        }
        assertThat(fewest).isEqualTo(serving);
        assertThat(mostMoving).isLessThanOrEqualTo(parallelism);
        assertThat(serving()).isEqualTo(REPLICAS);
        assertThat(wantedOnDrained()).isZero();
    }

    private long serving() {
        return world.tasks().stream()
                .filter(task -> task.alive() && task.serving() instanceof Serving.InRotation)
                .count();
    }

    private long staying() {
        return world.tasks().stream().filter(Task::occupiesSlot).count();
    }

    private long wantedOnDrained() {
        return world.tasks().stream()
                .filter(task -> task.shouldRun() && task.node().equals(Optional.of(DRAINED)))
                .count();
    }
}
