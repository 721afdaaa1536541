package io.stackctl.simulation.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import io.stackctl.cli.client.StatusReader;
import io.stackctl.cluster.Change;
import io.stackctl.cluster.Desired;
import io.stackctl.cluster.Node;
import io.stackctl.cluster.NodeId;
import io.stackctl.cluster.Phase;
import io.stackctl.cluster.Progress;
import io.stackctl.cluster.Service;
import io.stackctl.cluster.Serving;
import io.stackctl.cluster.Task;
import io.stackctl.cluster.reason.RolloutCause;
import io.stackctl.fixtures.NodeBuilder;
import io.stackctl.fixtures.SpecBuilder;
import io.stackctl.node.control.StatusWriter;
import io.stackctl.report.RolloutWaits;
import io.stackctl.report.StackStatus;
import io.stackctl.simulation.engine.World;
import io.stackctl.spec.Mode;
import io.stackctl.spec.Restart;
import io.stackctl.spec.Rollout;
import io.stackctl.spec.ServiceSpec;
import io.stackctl.spec.project.ProjectLifecycle;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Loses a node at a random moment of a release. The seed also chooses the mode, the order and the direction. */
@Tag("slow")
class LostNodeReleaseTest {
    private static final Duration DETECTION = Duration.ofSeconds(5);
    private static final Duration DEADLINE = Duration.ofMinutes(2);
    private static final int NODES = 3;
    private static final Restart NEVER = new Restart(Restart.Condition.NONE, Duration.ZERO, 0, Duration.ZERO);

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

    @ParameterizedTest
    @MethodSource("seeds")
    void aGlobalJobSkipsTheNodeAndCompletesThereOnItsReturn(int seed) {
        var release = new Release(seed);
        SpecBuilder job = release.web().mode(new Mode.GlobalJob()).restart(NEVER);
        release.deploy(job.image("batch:1"));
        release.world.settle(DEADLINE);
        release.deploy(job.image("batch-long:2"));

        NodeId lost = release.loseNodeSoon();
        release.world.settle(DEADLINE.multipliedBy(3));
        assertThat(release.service().progress()).isEqualTo(Progress.SETTLED);

        release.bringBack(lost);
        release.world.settle(DEADLINE);
        assertThat(release.service().progress()).isEqualTo(Progress.SETTLED);
        assertThat(release.tasksOf("batch-long:2")).hasSize(NODES).allMatch(task -> task.phase() == Phase.COMPLETE);
    }

    @ParameterizedTest
    @CsvSource({"true, ASSIGNED", "true, RUNNING", "false, ASSIGNED", "false, RUNNING"})
    void aMigrationWaitsForItsNodeAndRunsOnce(boolean oneShot, Phase phaseAtLoss) {
        var release = new Release(0);
        Function<String, ServiceSpec> migration = image -> oneShot
                ? ProjectLifecycle.withLifecycleLabel(
                        release.web().replicas(1).restart(NEVER).image(image).build(), true)
                : release.web()
                        .mode(new Mode.ReplicatedJob(1, 1))
                        .restart(NEVER)
                        .image(image)
                        .build();
        release.deploy(migration.apply("batch:1"), Optional.empty());
        release.world.settle(DEADLINE);
        release.deploy(migration.apply("batch-long:2"), Optional.empty());

        NodeId lost = release.loseNodeOf("batch-long:2", task -> task.phase().compareTo(phaseAtLoss) >= 0);
        release.world.settle(DEADLINE.multipliedBy(3));
        assertThat(release.service().progress()).isInstanceOf(Progress.Rolling.class);
        assertThat(release.waits())
                .singleElement()
                .asString()
                .contains("waits for node " + lost.value() + ", which is down, until it returns or is removed");

        release.bringBack(lost);
        release.world.settle(DEADLINE);
        assertThat(release.service().progress()).isEqualTo(Progress.SETTLED);
        assertThat(release.tasksOf("batch-long:2")).extracting(Task::phase).containsExactly(Phase.COMPLETE);
    }

    @Test
    void removingTheNodeEndsTheWaitWithoutASecondRun() {
        var release = new Release(0);
        SpecBuilder job = release.web().mode(new Mode.ReplicatedJob(1, 1)).restart(NEVER);
        release.deploy(job.image("batch-long:1"));
        NodeId lost = release.loseNodeOf("batch-long:1", _ -> true);
        release.world.settle(DEADLINE.multipliedBy(3));
        assertThat(release.service().progress()).isInstanceOf(Progress.Rolling.class);

        release.world.leader.request(new Change.RemoveNode(lost));
        release.world.settle(Duration.ofSeconds(10));

        assertThat(release.service().progress()).isInstanceOf(Progress.Paused.class);
        assertThat(release.tasksOf("batch-long:1")).extracting(Task::phase).containsExactly(Phase.ORPHANED);
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 2, 4, 6})
    void anOnlyCanaryWaitsForItsNode(int seed) {
        var release = new Release(seed);
        SpecBuilder web = release.web().mode(new Mode.Global());
        release.deploy(web.image("good:1"));
        release.world.settle(DEADLINE);
        release.deploy(web.image("good:2").build(), Optional.of(1));

        NodeId lost = release.loseNodeOf("good:2", _ -> true);
        release.world.settle(DEADLINE.multipliedBy(3));
        assertThat(release.service().progress()).isInstanceOf(Progress.Rolling.class);
        assertThat(release.servedImages(lost)).containsExactly("good:1", "good:1");

        release.bringBack(lost);
        release.world.settle(DEADLINE);
        assertThat(release.service().progress())
                .isInstanceOfSatisfying(
                        Progress.Paused.class,
                        paused -> assertThat(paused.cause()).isEqualTo(new RolloutCause.CanaryReady(1, NODES)));
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void onlyTheReturnOfItsNodeGivesAHangingTaskMoreTime(boolean nodeWasLost) {
        var release = new Release(0);
        SpecBuilder web = release.web().mode(new Mode.Global());
        release.deploy(web.image("good:1"));
        release.world.settle(DEADLINE);
        release.deploy(web.image("hanging:2").build(), Optional.of(1));
        if (nodeWasLost) {
            NodeId lost = release.loseNodeOf("hanging:2", _ -> true);
            release.world.settle(DEADLINE.multipliedBy(2));
            release.bringBack(lost);
        }

        release.world.settle(DEADLINE.minusSeconds(10));
        assertThat(release.tasksOf("hanging:2")).singleElement().matches(Task::occupiesSlot);
        for (Node node : release.world.state.nodes()) {
            release.world.leader.request(new Change.PutNode(node.with(Map.of("rack", "7"), release.world.now)));
        }
        release.world.settle(DEADLINE.dividedBy(2));

        assertThat(release.service().progress()).isInstanceOf(Progress.RolledBack.class);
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
                    .timings(Duration.ZERO, DEADLINE);
        }

        void deploy(SpecBuilder spec) {
            deploy(spec.build(), Optional.empty());
        }

        void deploy(ServiceSpec spec, Optional<Integer> canary) {
            cluster.requests().deploy(spec, canary);
            cluster.requests().deployed();
        }

        /** Waits until a task of the image is allowed to run and meets the condition. */
        NodeId loseNodeOf(String image, Predicate<Task> condition) {
            Instant limit = world.now.plus(PER_SLOT);
            while (world.now.isBefore(limit)) {
                Optional<NodeId> node = tasksOf(image).stream()
                        .filter(task -> task.desired() != Desired.READY && condition.test(task))
                        .flatMap(task -> task.node().stream())
                        .findFirst();
                if (node.isPresent()) {
                    return lose(node.get());
                }
                world.settle(Duration.ofMillis(1));
            }
            throw new AssertionError("no task of " + image + " was started");
        }

        List<Task> tasksOf(String image) {
            return world.tasks().stream()
                    .filter(task ->
                            world.state.spec(task.spec()).container().image().equals(image))
                    .toList();
        }

        List<String> waits() {
            StackStatus status = world.seen(StatusReader.read(StatusWriter.service(world.state, service())));
            return new RolloutWaits(status, Optional.empty()).lines();
        }

        /** The leader notices the loss only later. */
        NodeId loseNodeSoon() {
            var id = new NodeId("n" + world.random.nextInt(NODES));
            world.settle(world.between(0, world.chance(0.5) ? 1_000 : 8_000));
            return lose(id);
        }

        private NodeId lose(NodeId id) {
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
                    .filter(task -> task.serving() instanceof Serving.InRotation)
                    .filter(task -> !List.of(except).contains(task.node().orElseThrow()))
                    .map(task -> world.state.spec(task.spec()).container().image())
                    .toList();
        }
    }
}
