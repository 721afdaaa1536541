package io.stackctl.simulation.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import io.stackctl.cluster.Change;
import io.stackctl.cluster.Node;
import io.stackctl.cluster.NodeId;
import io.stackctl.cluster.Phase;
import io.stackctl.cluster.Task;
import io.stackctl.fixtures.SpecBuilder;
import io.stackctl.simulation.engine.World;
import io.stackctl.spec.Restart;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/**
 * Tests services with restart condition {@code none}, such as migrations, where the progress of a lost task is unknown.
 */
class RunOnceTest {
    private static final Duration LONG = Duration.ofMinutes(3);

    private final FaultFreeCluster cluster = FaultFreeCluster.ofTwoNodes(3);
    private final World world = cluster.world();

    @BeforeEach
    void deploy() {
        cluster.requests()
                .deploy(SpecBuilder.service("demo_migration")
                        .replicas(1)
                        .image("good:1")
                        .restart(new Restart(Restart.Condition.NONE, Duration.ZERO, 0, Duration.ZERO))
                        .build());
        cluster.requests().deployed();
        run();
        assertThat(task().phase()).isEqualTo(Phase.RUNNING);
        world.calm = false; // These tests lose nodes.
    }

    @Test
    void itDoesNotStartElsewhereWhenItsNodeIsLostAndReportsItsEndWhenThatIsBack() {
        var first = task();
        var node = first.node().orElseThrow();
        var agent = Objects.requireNonNull(world.agents.get(node));
        agent.cut();
        state(node, Node.State.DOWN);
        run();
        assertThat(tasks()).containsExactly(first.serving(task().serving()));

        agent.reconnect(false);
        state(node, Node.State.READY);
        run();
        assertThat(task().id()).isEqualTo(first.id());
        assertThat(task().alive()).isTrue();
    }

    @Test
    void itDoesNotStartElsewhereWhenItsNodeIsRemoved() {
        var node = task().node().orElseThrow();
        Objects.requireNonNull(world.agents.remove(node)).leave();
        world.leader.request(new Change.RemoveNode(node));
        run();
        assertThat(task().phase()).isEqualTo(Phase.ORPHANED);
    }

    @Test
    void itEndsWithTheDrainOfItsNode() {
        var node = world.state.nodes().get(task().node().orElseThrow()).orElseThrow();
        world.leader.request(new Change.PutNode(node.with(Node.Availability.DRAIN, world.now)));
        run();
        assertThat(task().phase()).isEqualTo(Phase.SHUTDOWN);
    }

    private void state(NodeId id, Node.State state) {
        var node = world.state.nodes().get(id).orElseThrow();
        world.leader.request(new Change.PutNode(
                node.with(new Node.NodeStatus(state, "", node.status().address()), world.now)));
    }

    private void run() {
        world.after(Duration.ofMillis(100), () -> {});
        world.runUntil(world.now.plus(LONG));
    }

    private List<Task> tasks() {
        var service = world.service("demo_migration").orElseThrow();
        return world.state.tasks().of(service.id()).values().toList();
    }

    private Task task() {
        assertThat(tasks()).hasSize(1);
        return tasks().getFirst();
    }
}
