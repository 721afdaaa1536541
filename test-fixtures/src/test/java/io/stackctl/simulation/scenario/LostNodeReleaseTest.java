package io.stackctl.simulation.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import io.stackctl.cluster.Change;
import io.stackctl.cluster.Node;
import io.stackctl.cluster.NodeId;
import io.stackctl.cluster.Progress;
import io.stackctl.cluster.Service;
import io.stackctl.cluster.Serving;
import io.stackctl.cluster.Task;
import io.stackctl.fixtures.NodeBuilder;
import io.stackctl.fixtures.SpecBuilder;
import io.stackctl.simulation.engine.World;
import io.stackctl.spec.Mode;
import io.stackctl.spec.Rollout;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.stream.IntStream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Loses a node at a random moment of a release. The seed also chooses the mode, the order and the direction. */
class LostNodeReleaseTest {
    private static final Duration DETECTION = Duration.ofSeconds(5);
    private static final Duration DEADLINE = Duration.ofMinutes(2);
    private static final int NODES = 3;

    /** Allows for a simulated pull, stop and start, and for the monitor period. */
    private static final Duration PER_SLOT = Duration.ofSeconds(15);

    static IntStream seeds() {
        return IntStream.range(0, Integer.getInteger("simulation.seeds", 96));
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void aCorrectReleaseConvergesInTimeAndReachesTheNodeOnItsReturn(int seed) {
        var release = new Release(seed);
        boolean back = seed / 4 % 2 == 1;
        SpecBuilder web = seed / 8 % 3 == 0
                ? release.web().replicas(NODES)
                : release.web().mode(new Mode.Global());
        release.deploy(web.image("good:1"));
        release.world.settle(DEADLINE);
        release.deploy(web.image("good:2"));
        if (back) {
            release.world.settle(DEADLINE);
            release.cluster.requests().goBack(release.service());
        }
        String wanted = back ? "good:1" : "good:2";
        Class<? extends Progress> outcome = back ? Progress.RolledBack.class : Progress.Settled.class;
        Instant end = release.world.now.plus(DETECTION).plus(PER_SLOT.multipliedBy(NODES));

        NodeId lost = release.loseNodeSoon();
        release.world.runUntil(end);

        assertThat(release.service().progress()).isInstanceOf(outcome);
        assertThat(release.servedImages(lost))
                .hasSizeGreaterThanOrEqualTo(NODES - 1)
                .containsOnly(wanted);

        release.world.settle(DEADLINE.multipliedBy(2));
        release.bringBack(lost);
        release.world.settle(PER_SLOT.multipliedBy(2));

        assertThat(release.service().progress()).isInstanceOf(outcome);
        assertThat(release.servedImages()).hasSize(NODES).containsOnly(wanted);
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void aNodeThatReturnsAfterTheDeadlineDoesNotFailASlowRelease(int seed) {
        var release = new Release(seed);
        SpecBuilder web = release.web(DEADLINE.multipliedBy(3)).mode(new Mode.Global());
        release.deploy(web.image("good:1"));
        release.world.settle(DEADLINE.multipliedBy(4));
        release.deploy(web.image("good:2"));

        NodeId lost = release.loseNodeSoon();
        release.world.settle(DEADLINE.multipliedBy(2));
        assertThat(release.service().progress()).isInstanceOf(Progress.Rolling.class);
        release.bringBack(lost);
        release.world.settle(DEADLINE.multipliedBy(4));

        assertThat(release.service().progress()).isEqualTo(Progress.SETTLED);
        assertThat(release.servedImages()).hasSize(NODES).containsOnly("good:2");
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1, 2, 3, 4, 5, 6, 7})
    void aBrokenReleaseIsStillRolledBack(int seed) {
        var release = new Release(seed);
        SpecBuilder web = release.web().mode(new Mode.Global());
        release.deploy(web.image("good:1"));
        release.world.settle(DEADLINE);
        release.deploy(web.image("broken:2"));

        NodeId lost = release.loseNodeSoon();
        release.world.settle(DEADLINE);

        assertThat(release.service().progress()).isInstanceOf(Progress.RolledBack.class);
        assertThat(release.servedImages(lost)).containsExactly("good:1", "good:1");
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void aReplicaThatFitsNowhereElseCausesNoRollback(int seed) {
        // An even seed is stop-first, which is the only order that has room.
        var release = new Release(seed * 2);
        SpecBuilder web = release.web().replicas(NODES).atMostPerNode(1);
        release.deploy(web.image("good:1"));
        release.world.settle(DEADLINE);
        release.deploy(web.image("good:2"));

        NodeId lost = release.loseNodeSoon();
        release.world.settle(DEADLINE.multipliedBy(3));
        assertThat(release.servedImages(lost)).containsExactly("good:2", "good:2");

        release.bringBack(lost);
        release.world.settle(DEADLINE);
        assertThat(release.servedImages()).hasSize(NODES).containsOnly("good:2");
    }

    private static final class Release {
        private final int seed;
        private final FaultFreeCluster cluster;
        private final World world;

        Release(int seed) {
            this.seed = seed;
            cluster = FaultFreeCluster.ofTwoNodes(seed);
            world = cluster.world();
            world.add(NodeBuilder.node("n2", 100_000, Instant.EPOCH));
            world.settle(Duration.ofSeconds(1));
        }

        SpecBuilder web() {
            return web(Duration.ofSeconds(2));
        }

        SpecBuilder web(Duration monitor) {
            var order = seed % 2 == 0 ? Rollout.Order.STOP_FIRST : Rollout.Order.START_FIRST;
            int parallelism = seed / 2 % 2;
            return SpecBuilder.service("web")
                    .update(new Rollout(parallelism, Duration.ZERO, monitor, 0, Rollout.OnFailure.ROLLBACK, order))
                    .rollback(new Rollout(parallelism, Duration.ZERO, monitor, 0, Rollout.OnFailure.PAUSE, order))
                    .pace(Duration.ZERO, DEADLINE);
        }

        void deploy(SpecBuilder spec) {
            cluster.requests().deploy(spec.build());
            cluster.requests().deployed();
        }

        /** The leader notices the loss only later. */
        NodeId loseNodeSoon() {
            var id = new NodeId("n" + world.random.nextInt(NODES));
            world.settle(world.between(0, world.chance(0.5) ? 1_000 : 8_000));
            world.calm = false;
            Objects.requireNonNull(world.agents.get(id)).cut();
            world.settle(DETECTION);
            mark(id, Node.State.DOWN);
            return id;
        }

        void bringBack(NodeId id) {
            Objects.requireNonNull(world.agents.get(id)).reconnect(false);
            mark(id, Node.State.READY);
        }

        private void mark(NodeId id, Node.State state) {
            Node node = world.state.nodes().get(id).orElseThrow();
            world.leader.request(new Change.PutNode(node.with(new Node.NodeStatus(state, "", ""), world.now)));
            world.settle(Duration.ofMillis(100));
        }

        Service service() {
            return world.service("web").orElseThrow();
        }

        List<String> servedImages(NodeId... except) {
            return world.tasks().stream()
                    .filter(Task::occupiesSlot)
                    .filter(task -> task.serving() instanceof Serving.In)
                    .filter(task -> !List.of(except).contains(task.node().orElseThrow()))
                    .map(task -> world.state.spec(task.spec()).container().image())
                    .toList();
        }
    }
}
