package io.stackctl.simulation.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import io.stackctl.cluster.Change;
import io.stackctl.cluster.Node;
import io.stackctl.cluster.NodeId;
import io.stackctl.cluster.Progress;
import io.stackctl.cluster.Serving;
import io.stackctl.cluster.Task;
import io.stackctl.fixtures.NodeBuilder;
import io.stackctl.fixtures.SpecBuilder;
import io.stackctl.rollout.ReplacementBudget;
import io.stackctl.schedule.SlotTasks;
import io.stackctl.simulation.engine.World;
import io.stackctl.spec.Constraint;
import io.stackctl.spec.Mode;
import io.stackctl.spec.Rollout;
import io.stackctl.spec.Rollout.OnFailure;
import io.stackctl.spec.Rollout.Order;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/** Moves get the protection of a rolling update, and a slot without a node holds up no other. */
class ReplacementGateTest {
    private static final NodeId FIRST = new NodeId("n0");
    private static final NodeId SECOND = new NodeId("n1");
    private static final NodeId THIRD = new NodeId("n2");

    private final FaultFreeCluster cluster = FaultFreeCluster.ofTwoNodes(7);
    private final World world = cluster.world();

    ReplacementGateTest() {
        world.calm = false; // The strict invariants assume that only the image decides whether a task works.
        world.add(NodeBuilder.node(THIRD.value(), 100_000, Instant.EPOCH));
        run(1);
        label(FIRST, "a");
    }

    @ParameterizedTest
    @CsvSource({
        "broken,STOP_FIRST,3,2",
        "hanging,STOP_FIRST,3,2",
        "missing,STOP_FIRST,3,3",
        "late,STOP_FIRST,3,1",
        "broken,START_FIRST,3,3",
        "late,START_FIRST,3,1",
        "late,START_FIRST,1,1"
    })
    void aDrainWaitsWhileItsReplacementsFail(String behavior, Order order, int replicas, int kept) {
        deploy(web(order, OnFailure.PAUSE, 0).replicas(replicas));
        run(30);
        world.nodeBehaviors.put(SECOND, behavior);
        label(SECOND, "a");
        set(FIRST, Node.Availability.DRAIN);

        assertThat(run(200)).isGreaterThanOrEqualTo(kept);
        var spec = world.state.spec(world.service("web").orElseThrow());
        assertThat(ReplacementBudget.holdingBack(spec, SlotTasks.all(world.tasks()), world::down, world.now))
                .isPresent();
    }

    @Test
    void aLabelChangeContinuesOnceItsReplacementsWork() {
        deployBesideBrokenNode(Order.STOP_FIRST);
        label(FIRST, "b");
        assertThat(run(60)).isEqualTo(2);

        world.nodeBehaviors.clear();
        assertThat(run(200)).isEqualTo(2);
        assertThat(servingNodes()).containsExactly(SECOND, SECOND, SECOND);
    }

    @ParameterizedTest
    @EnumSource
    void aHeldDrainCanBeForced(Order order) {
        deployBesideBrokenNode(order);
        set(FIRST, Node.Availability.DRAIN);
        assertThat(run(20)).isPositive();

        deploy(web(Order.STOP_FIRST, OnFailure.CONTINUE, 0));
        run(60);
        assertThat(servingNodes()).isEmpty();
    }

    @Test
    void aMoveThatAlreadyWaitsForANodeUsesTheCurrentOrderAndDelay() {
        deploy(web(Order.STOP_FIRST, OnFailure.PAUSE, 0));
        run(30);
        set(FIRST, Node.Availability.DRAIN);
        deploy(web(Order.START_FIRST, OnFailure.PAUSE, 30));
        run(60);
        label(SECOND, "a");

        assertThat(run(25)).isEqualTo(3);
        assertThat(servingNodes()).containsOnlyOnce(SECOND);
        assertThat(run(70)).isEqualTo(3);
        assertThat(servingNodes()).containsOnly(SECOND);
    }

    @Test
    void aSlotOnADrainedNodeHoldsUpNoUpdateAndCatchesUpLater() {
        label(SECOND, "a");
        label(THIRD, "a");
        deploy(web(Order.STOP_FIRST, OnFailure.ROLLBACK, 0).atMostPerNode(1));
        run(30);
        set(SlotTasks.all(world.tasks()).getFirst().newest().node().orElseThrow(), Node.Availability.DRAIN);
        deploy(web(Order.STOP_FIRST, OnFailure.ROLLBACK, 0).atMostPerNode(1).image("good:2"));

        assertThat(run(35)).isEqualTo(2);
        assertThat(servingImages()).containsExactlyInAnyOrder("good:1", "good:2", "good:2");
        assertThat(world.service("web").orElseThrow().progress())
                .isInstanceOfSatisfying(
                        Progress.Paused.class,
                        paused -> assertThat(paused.why()).contains("no suitable node"));

        List.of(FIRST, SECOND, THIRD).forEach(node -> set(node, Node.Availability.ACTIVE));
        run(30);
        assertThat(servingImages()).hasSize(3).containsOnly("good:2");
    }

    @Test
    void slotsThatGetANodeTogetherAreStillUpdatedInTurn() {
        deploy(web(Order.STOP_FIRST, OnFailure.PAUSE, 40));
        run(60);
        set(FIRST, Node.Availability.PAUSE);
        deploy(web(Order.STOP_FIRST, OnFailure.PAUSE, 40).image("good:2"));
        run(30);
        set(FIRST, Node.Availability.ACTIVE);

        assertThat(run(160)).isEqualTo(2);
        assertThat(servingImages()).hasSize(3).containsOnly("good:2");
        assertThat(world.service("web").orElseThrow().progress()).isEqualTo(Progress.SETTLED);
    }

    @Test
    void aGlobalServiceLeavesItsNodesOnlyOnceItWorksOnTheNewOnes() {
        label(SECOND, "a");
        label(THIRD, "b");
        deploy(web(Order.STOP_FIRST, OnFailure.PAUSE, 0).mode(new Mode.Global()));
        run(30);
        world.nodeBehaviors.put(THIRD, "broken");
        deploy(web(Order.STOP_FIRST, OnFailure.PAUSE, 0)
                .mode(new Mode.Global())
                .image("good:2")
                .constraint(zone("b")));
        assertThat(run(30)).isEqualTo(2);

        world.nodeBehaviors.clear();
        assertThat(run(200)).isPositive();
        assertThat(servingNodes()).containsExactly(THIRD);
    }

    @Test
    void aPausedUpdateDoesNotContinueWhenItsSlotsGetANode() {
        deploy(web(Order.STOP_FIRST, OnFailure.PAUSE, 0));
        run(30);
        set(FIRST, Node.Availability.PAUSE);
        deploy(web(Order.STOP_FIRST, OnFailure.PAUSE, 0).image("good:2"));
        run(90);
        assertThat(world.service("web").orElseThrow().progress()).isInstanceOf(Progress.Paused.class);
        set(FIRST, Node.Availability.ACTIVE);

        assertThat(run(60)).isEqualTo(3);
        assertThat(servingImages()).containsOnly("good:1");
    }

    @Test
    void theOnlyGlobalTaskStaysWhileItsSuccessorCannotBePrepared() {
        label(SECOND, "b");
        deploy(web(Order.STOP_FIRST, OnFailure.PAUSE, 0).mode(new Mode.Global()));
        run(30);
        deploy(web(Order.STOP_FIRST, OnFailure.PAUSE, 0)
                .mode(new Mode.Global())
                .image("missing:2")
                .constraint(zone("b")));

        assertThat(run(100)).isOne();
    }

    @Test
    void aDrainKeepsOneTaskWhateverTheParallelism() {
        deployBesideBrokenNode(Order.STOP_FIRST);
        deploy(web(Order.STOP_FIRST, OnFailure.PAUSE, 0)
                .update(SpecBuilder.rollout(0, Order.STOP_FIRST, OnFailure.PAUSE)));
        set(FIRST, Node.Availability.DRAIN);

        assertThat(run(100)).isOne();
    }

    @Test
    void theRollbackOfAScaleUpKeepsTheEarlierReplicas() {
        deploy(web(Order.STOP_FIRST, OnFailure.PAUSE, 0));
        run(30);
        label(SECOND, "a");
        deploy(web(Order.STOP_FIRST, OnFailure.PAUSE, 0).replicas(6));
        run(30);
        cluster.requests().goBack(world.service("web").orElseThrow());
        run(30);

        assertThat(servingNodes()).containsExactly(FIRST, FIRST, FIRST);
    }

    private void deployBesideBrokenNode(Order order) {
        deploy(web(order, OnFailure.PAUSE, 0));
        run(30);
        world.nodeBehaviors.put(SECOND, "broken");
        label(SECOND, "a");
    }

    private static SpecBuilder web(Order order, OnFailure onFailure, int delaySeconds) {
        return SpecBuilder.service("web")
                .image("good:1")
                .replicas(3)
                .constraint(zone("a"))
                .update(new Rollout(1, Duration.ofSeconds(delaySeconds), Duration.ofSeconds(5), 0, onFailure, order))
                .timings(Duration.ZERO, Duration.ofMinutes(1));
    }

    private static Constraint zone(String zone) {
        return new Constraint("node.labels.zone", Constraint.Operator.EQUAL, zone);
    }

    private void deploy(SpecBuilder service) {
        cluster.requests().deploy(service.build());
        cluster.requests().deployed();
    }

    private void label(NodeId id, String zone) {
        put(world.state.nodes().get(id).orElseThrow().with(Map.of("zone", zone), world.now));
    }

    private void set(NodeId id, Node.Availability availability) {
        put(world.state.nodes().get(id).orElseThrow().with(availability, world.now));
    }

    private void put(Node node) {
        world.leader.request(new Change.PutNode(node));
        world.settle(Duration.ofMillis(200));
    }

    /** Returns the lowest number of serving tasks. */
    private int run(int seconds) {
        int fewest = Integer.MAX_VALUE;
        for (int step = 0; step < 5 * seconds; step++) {
            world.settle(Duration.ofMillis(200));
            fewest = Math.min(fewest, serving().size());
        }
        return fewest;
    }

    private List<Task> serving() {
        return world.tasks().stream()
                .filter(task -> task.alive() && task.serving() instanceof Serving.InRotation)
                .toList();
    }

    private List<NodeId> servingNodes() {
        return serving().stream().map(task -> task.node().orElseThrow()).toList();
    }

    private List<String> servingImages() {
        return serving().stream()
                .map(task -> world.state.spec(task.spec()).container().image())
                .toList();
    }
}
