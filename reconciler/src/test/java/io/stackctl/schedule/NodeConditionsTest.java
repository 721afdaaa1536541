package io.stackctl.schedule;

import static org.assertj.core.api.Assertions.assertThat;

import io.stackctl.cluster.Node;
import io.stackctl.cluster.NodeCondition.Kind;
import io.stackctl.cluster.NodeId;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** The scheduler prefers nodes without conditions, and excludes those with a full disk. */
class NodeConditionsTest {
    private static final Node ONE = Nodes.node("id1", "zone=a");
    private static final Node TWO = Nodes.node("id2", "zone=b");
    private static final Node THREE = Nodes.node("id3", "zone=b");

    @Test
    void aNodeWithAConditionGetsOnlyTheTasksThatFitNowhereElse() {
        var cluster = new Cluster().with(Nodes.with(ONE, Kind.FIREWALL), TWO).with("a", Specs.atMost(3));

        cluster.place("a", 4);

        assertThat(cluster.counts("a")).containsExactly(1L, 3L);
    }

    @Test
    void aZoneWithoutHealthyNodesIsUsedLast() {
        var third = Specs.reservation(0, 2_500 * Nodes.MIB, Map.of());
        var cluster =
                new Cluster().with(Nodes.with(ONE, Kind.DNS), TWO).with("a", Specs.spread(third, "node.labels.zone"));

        cluster.place("a", 4);

        assertThat(cluster.counts("a")).containsExactly(1L, 3L);
    }

    @Test
    void aTaskThatCanRunOnOneNodeOnlyIsPlacedThere() {
        var cluster = new Cluster().with(Nodes.with(ONE, Kind.DISK_LOW), TWO).with("a", Specs.plain());

        assertThat(Scheduler.placeOne(cluster.loads(), Cluster.key("a", 1), ONE.id()::equals))
                .contains(ONE.id());
    }

    @Test
    void aWrongClockOnTheLeaderDoesNotAttractAllTasks() {
        var cluster = new Cluster()
                .with(ONE, Nodes.with(TWO, Kind.CLOCK), Nodes.with(THREE, Kind.CLOCK))
                .with("a", Specs.plain());

        cluster.place("a", 3);

        assertThat(cluster.counts("a")).containsExactly(1L, 1L, 1L);
    }

    @Test
    void aFullDiskMakesTasksWaitButDoesNotRefuseTheirDeploy() {
        var cluster = new Cluster().with(Nodes.with(ONE, Kind.DISK_FULL)).with("a", Specs.plain());
        var spec = Cluster.key("a", 1);

        assertThat(cluster.place("a", 1).reasons()).containsValue("no suitable node (disk full on 1 node)");
        assertThat(Capacity.rejections(cluster.state(), spec))
                .containsExactly(new Capacity.NodeReason(new NodeId("id1"), "its disk is full"));
        assertThat(Capacity.anywhere(cluster.state(), spec, 1).possible()).isOne();
    }
}
