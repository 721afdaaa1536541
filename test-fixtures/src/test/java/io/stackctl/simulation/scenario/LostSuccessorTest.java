package io.stackctl.simulation.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import io.stackctl.cluster.Change;
import io.stackctl.cluster.Node;
import io.stackctl.cluster.NodeId;
import io.stackctl.cluster.Serving;
import io.stackctl.cluster.Task;
import io.stackctl.fixtures.SpecBuilder;
import io.stackctl.simulation.engine.World;
import io.stackctl.spec.Rollout;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Tests permanently losing the node of a new task before that task replaces the old one. */
class LostSuccessorTest {
    private static final Duration STEP = Duration.ofMillis(100);

    private final FaultFreeCluster cluster = FaultFreeCluster.ofTwoNodes(7);
    private final World world = cluster.world();

    @ParameterizedTest
    @EnumSource(Rollout.Order.class)
    void theUpdateContinuesWithAnother(Rollout.Order order) {
        deploy("good:1", order);
        run(Duration.ofMinutes(1));
        var stays = staying().getFirst().node().orElseThrow();

        world.calm = false;
        put(node(stays).with(Node.Availability.PAUSE, world.now));
        deploy("good:2", order);
        while (staying().size() < 2 || staying().getLast().node().isEmpty()) {
            run(STEP);
        }
        var lost = staying().getLast();
        var left = lost.node().orElseThrow();
        assertThat(left).isNotEqualTo(stays);
        Objects.requireNonNull(world.agents.get(left)).cut();
        put(node(left).with(new Node.NodeStatus(Node.State.DOWN, "", ""), world.now));
        put(node(stays).with(Node.Availability.ACTIVE, world.now));
        run(Duration.ofMinutes(1));

        assertThat(staying()).singleElement().satisfies(task -> {
            assertThat(task.spec()).isEqualTo(lost.spec());
            assertThat(task.node()).isEqualTo(Optional.of(stays));
            assertThat(task.serving()).isInstanceOf(Serving.InRotation.class);
        });
    }

    private void deploy(String image, Rollout.Order order) {
        var rollout = new Rollout(1, Duration.ZERO, Duration.ofSeconds(2), 0, Rollout.OnFailure.PAUSE, order);
        cluster.requests()
                .deploy(SpecBuilder.service("web")
                        .replicas(1)
                        .image(image)
                        .update(rollout)
                        .timings(Duration.ZERO, Duration.ofMinutes(5))
                        .build());
        cluster.requests().deployed();
    }

    private Node node(NodeId id) {
        return world.state.nodes().get(id).orElseThrow();
    }

    private void put(Node node) {
        world.leader.request(new Change.PutNode(node));
        run(STEP);
    }

    private List<Task> staying() {
        return world.tasks().stream().filter(Task::occupiesSlot).toList();
    }

    private void run(Duration time) {
        world.after(STEP, () -> {});
        world.runUntil(world.now.plus(time));
    }
}
