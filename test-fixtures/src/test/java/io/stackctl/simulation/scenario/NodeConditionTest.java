package io.stackctl.simulation.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import io.stackctl.cluster.NodeCondition.Kind;
import io.stackctl.cluster.NodeId;
import io.stackctl.cluster.Progress;
import io.stackctl.cluster.Serving;
import io.stackctl.cluster.Task;
import io.stackctl.fixtures.SpecBuilder;
import io.stackctl.simulation.engine.World;
import io.stackctl.spec.Mode;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** What node conditions change for running and new tasks. */
class NodeConditionTest {
    private static final NodeId FIRST = new NodeId("n0");
    private static final NodeId SECOND = new NodeId("n1");

    private final FaultFreeCluster cluster = FaultFreeCluster.ofTwoNodes(7);
    private final World world = cluster.world();

    @BeforeEach
    void begin() {
        world.calm = false;
        world.settle(Duration.ofSeconds(5));
    }

    @Test
    void tasksStayOnANodeWithAProblemUntilTheyAreReplaced() {
        deploy(web().replicas(2));

        set(FIRST, Kind.DNS);
        assertThat(serving()).containsExactlyInAnyOrder(FIRST, SECOND);

        deploy(web().replicas(2).image("good:2"));
        assertThat(serving()).containsExactly(SECOND, SECOND);
    }

    @Test
    void tasksWaitWhileEveryDiskIsFullAndStartWhenOneHasSpace() {
        set(FIRST, Kind.DISK_FULL);
        set(SECOND, Kind.DISK_FULL);
        deploy(web().replicas(1));
        assertThat(world.tasks())
                .singleElement()
                .satisfies(task -> assertThat(task.waiting()).contains("no suitable node (disk full on 2 nodes)"));

        set(SECOND);

        assertThat(serving()).containsExactly(SECOND);
    }

    @Test
    void anUpdateDoesNotStopATaskThatItCannotReplace() {
        deploy(web().replicas(1));
        var before = serving();
        set(FIRST, Kind.DISK_FULL);
        set(SECOND, Kind.DISK_FULL);

        deploy(web().replicas(1).image("good:2"));

        assertThat(serving()).isEqualTo(before);
    }

    @Test
    void aGlobalServiceSkipsAFullNodeUntilItHasSpace() {
        set(FIRST, Kind.DISK_FULL);
        deploy(web().mode(new Mode.Global()));
        assertThat(progress()).isEqualTo(Progress.SETTLED);
        assertThat(serving()).containsExactly(SECOND);

        set(FIRST, Kind.DISK_LOW);

        assertThat(serving()).containsExactlyInAnyOrder(FIRST, SECOND);
    }

    @Test
    void aGlobalTaskOnAFullNodeKeepsRunningAndIsUpdatedOnceThereIsSpace() {
        deploy(web().mode(new Mode.Global()));
        var old = world.tasks().stream().map(Task::id).toList();
        set(FIRST, Kind.DISK_FULL);

        deploy(web().mode(new Mode.Global()).image("good:2"));
        assertThat(serving()).containsExactlyInAnyOrder(FIRST, SECOND);

        set(FIRST);
        assertThat(serving()).containsExactlyInAnyOrder(FIRST, SECOND);
        assertThat(world.tasks()).filteredOn(Task::alive).noneMatch(task -> old.contains(task.id()));
    }

    @Test
    void aGlobalServiceThatCanRunNowhereIsNotConverged() {
        set(FIRST, Kind.DISK_FULL);
        set(SECOND, Kind.DISK_FULL);

        deploy(web().mode(new Mode.Global()));

        assertThat(progress()).isInstanceOf(Progress.Rolling.class);
    }

    private static SpecBuilder web() {
        return SpecBuilder.service("web").image("good:1").timings(Duration.ZERO, Duration.ofMinutes(10));
    }

    private void set(NodeId node, Kind... kinds) {
        world.setConditions(node, kinds);
        world.settle(Duration.ofSeconds(30));
    }

    private void deploy(SpecBuilder service) {
        cluster.requests().deploy(service.build());
        cluster.requests().deployed();
        world.settle(Duration.ofSeconds(60));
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
}
