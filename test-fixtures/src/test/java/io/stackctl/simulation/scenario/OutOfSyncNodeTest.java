package io.stackctl.simulation.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import io.stackctl.cluster.NodeId;
import io.stackctl.cluster.Progress;
import io.stackctl.cluster.Serving;
import io.stackctl.cluster.SyncLag;
import io.stackctl.cluster.Task;
import io.stackctl.fixtures.SpecBuilder;
import io.stackctl.simulation.engine.Agent;
import io.stackctl.simulation.engine.World;
import io.stackctl.spec.Constraint;
import io.stackctl.spec.Mode;
import io.stackctl.spec.Rollout;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Tests a node that stays connected while its DNS and load balancing are out of sync. */
class OutOfSyncNodeTest {
    private static final NodeId GOOD = new NodeId("n0");
    private static final NodeId STALLED = new NodeId("n1");

    private final FaultFreeCluster cluster = FaultFreeCluster.ofTwoNodes(7);
    private final World world = cluster.world();

    @BeforeEach
    void begin() {
        world.calm = false;
        world.leader.watchLag();
        cluster.requests().createNetwork("net", Optional.empty());
        run(5);
    }

    @ParameterizedTest
    @EnumSource(Rollout.Order.class)
    void anUpdateContinuesWithoutIt(Rollout.Order order) {
        var web = web().replicas(4).update(SpecBuilder.rollout(2, order, Rollout.OnFailure.PAUSE));
        deploy(web.image("good:1"));
        assertThat(serving()).contains(STALLED);

        agent(STALLED).stall();
        deploy(web.image("good:2"));

        assertThat(lag(STALLED)).isEqualTo(SyncLag.BEHIND);
        assertThat(progress()).isEqualTo(Progress.SETTLED);
        assertThat(serving()).containsExactly(GOOD, GOOD, GOOD, GOOD);
    }

    @Test
    void tasksThatItGotBeforeAnybodyKnewServeElsewhere() {
        agent(STALLED).stall();
        deploy(web().replicas(2));

        assertThat(progress()).isEqualTo(Progress.SETTLED);
        assertThat(serving()).containsExactly(GOOD, GOOD);
    }

    @Test
    void aTaskThatHasOnlyJustStartedThereStaysIfTheNodeCatchesUp() {
        agent(STALLED).stall();
        cluster.requests().createNetwork("news", Optional.empty());
        run(8);
        cluster.requests().deploy(web().replicas(2).build());
        cluster.requests().deployed();
        run(10);
        assertThat(lag(STALLED)).isEqualTo(SyncLag.BEHIND);

        agent(STALLED).catchUp();
        run(30);

        assertThat(world.tasks()).hasSize(2);
        assertThat(serving()).containsExactlyInAnyOrder(GOOD, STALLED);
    }

    @Test
    void itGetsItsTaskOfAGlobalServiceWhenItHasCaughtUp() {
        agent(STALLED).stall();
        cluster.requests().createNetwork("news", Optional.empty());
        run(9);
        assertThat(lag(STALLED)).isEqualTo(SyncLag.NONE);
        run(2);
        deploy(web().mode(new Mode.Global()));
        assertThat(progress()).isEqualTo(Progress.SETTLED);
        assertThat(serving()).containsExactly(GOOD);

        agent(STALLED).catchUp();
        run(30);

        assertThat(lag(STALLED)).isEqualTo(SyncLag.NONE);
        assertThat(serving()).containsExactlyInAnyOrder(GOOD, STALLED);
    }

    @Test
    void anUpdateOfAGlobalServiceThatBeginsThereReachesTheOthers() {
        var web = web().mode(new Mode.Global())
                .update(SpecBuilder.rollout(1, Rollout.Order.STOP_FIRST, Rollout.OnFailure.PAUSE));
        deploy(web);
        var first = world.agents.firstKey();

        agent(first).stall();
        deploy(web.image("good:2"));

        assertThat(progress()).isEqualTo(Progress.SETTLED);
        assertThat(serving()).containsExactly(world.agents.lastKey());
        assertThat(world.tasks())
                .filteredOn(Task::occupiesSlot)
                .extracting(task -> world.state.spec(task.spec()).container().image())
                .containsOnly("good:2");
    }

    @Test
    void aGlobalServiceThatHasNoOtherNodeWaitsForIt() {
        agent(STALLED).stall();
        deploy(web().mode(new Mode.Global())
                .constraint(new Constraint("node.id", Constraint.Operator.EQUAL, STALLED.value())));
        assertThat(progress()).isInstanceOf(Progress.Rolling.class);

        agent(STALLED).catchUp();
        run(60);

        assertThat(progress()).isEqualTo(Progress.SETTLED);
        assertThat(serving()).containsExactly(STALLED);
    }

    @Test
    void itIsBehindForTheNextLeaderToo() {
        agent(STALLED).stall();
        deploy(web().replicas(1));

        world.leader.change();
        run(5);

        assertThat(lag(STALLED)).isEqualTo(SyncLag.BEHIND);
    }

    @Test
    void whileNoNodeFollowsNoDeployIsCalledDone() {
        world.agents.values().forEach(Agent::stall);
        deploy(web().replicas(2));
        assertThat(List.of(lag(GOOD), lag(STALLED))).containsOnly(SyncLag.AWAITED);
        assertThat(progress()).isInstanceOf(Progress.Rolling.class);

        world.agents.values().forEach(Agent::catchUp);
        run(60);

        assertThat(progress()).isEqualTo(Progress.SETTLED);
    }

    @Test
    void aNodeThatKeepsUpWithChangesWithoutEndIsNeverBehind() {
        for (int change = 0; change < 300; change++) {
            cluster.requests().deploy(web().replicas(change % 2).build());
            world.after(Duration.ZERO, () -> {});
            world.runUntil(world.now.plusMillis(100));
            assertThat(List.of(lag(GOOD), lag(STALLED))).containsOnly(SyncLag.NONE);
        }
    }

    private static SpecBuilder web() {
        return SpecBuilder.service("web")
                .image("good:1")
                .on("net")
                .published(80, Optional.of(8080))
                .timings(Duration.ZERO, Duration.ofMinutes(10));
    }

    private void deploy(SpecBuilder service) {
        cluster.requests().deploy(service.build());
        cluster.requests().deployed();
        run(60);
    }

    private Agent agent(NodeId node) {
        return Objects.requireNonNull(world.agents.get(node));
    }

    private SyncLag lag(NodeId node) {
        return SyncLag.of(world.state.nodes().get(node).orElseThrow());
    }

    private Progress progress() {
        return world.service("web").orElseThrow().progress();
    }

    private List<NodeId> serving() {
        return world.tasks().stream()
                .filter(task -> task.serving() instanceof Serving.InRotation)
                .map(Task::node)
                .flatMap(Optional::stream)
                .toList();
    }

    private void run(int seconds) {
        world.after(Duration.ZERO, () -> {});
        world.runUntil(world.now.plusSeconds(seconds));
    }
}
