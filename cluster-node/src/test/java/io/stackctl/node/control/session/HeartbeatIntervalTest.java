package io.stackctl.node.control.session;

import static org.assertj.core.api.Assertions.assertThat;

import io.stackctl.cluster.NodeId;
import io.stackctl.cluster.Table;
import io.stackctl.cluster.TaskKey;
import io.stackctl.fixtures.AssignmentBuilder;
import io.stackctl.fixtures.LargeCluster;
import io.stackctl.node.limits.Limits;
import io.stackctl.spec.Lease;
import io.stackctl.view.DesiredNodeStates;
import io.stackctl.view.TaskAssignment;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class HeartbeatIntervalTest {
    private static final NodeId NODE = LargeCluster.nodeId(0);

    private static DesiredNodeStates cluster(int nodes) {
        return DesiredNodeStates.of(new LargeCluster(nodes, 0, 0, 0, 0).state());
    }

    @ParameterizedTest
    @CsvSource({"499, 1", "500, 2", "1499, 3", "2500, 4"})
    void theIntervalGrowsWithTheCluster(int nodes, int seconds) {
        assertThat(HeartbeatInterval.scaledToClusterSize(cluster(nodes), new LeasedTasks(NODE)))
                .isEqualTo(Duration.ofSeconds(seconds));
    }

    @Test
    void onlyTheNodeOfALeasedTaskKeepsTheShortInterval() {
        var task = AssignmentBuilder.task("leased").lease(Lease.LEAST).build();
        var placed = Table.<NodeId, Table<TaskKey, TaskAssignment>>empty()
                .with(NODE, Table.<TaskKey, TaskAssignment>empty().with(task.key(), task));
        var idle = cluster(2_000);
        var nodeStates = new DesiredNodeStates(idle.state(), placed, idle.names(), idle.frontends(), idle.common());

        var leases = new LeasedTasks(NODE);
        assertThat(HeartbeatInterval.scaledToClusterSize(idle, leases)).isEqualTo(Duration.ofSeconds(4));
        assertThat(HeartbeatInterval.scaledToClusterSize(nodeStates, leases)).isEqualTo(Limits.HEARTBEAT_INTERVAL);
        assertThat(HeartbeatInterval.scaledToClusterSize(idle, leases)).isEqualTo(Duration.ofSeconds(4));
        assertThat(HeartbeatInterval.scaledToClusterSize(nodeStates, new LeasedTasks(LargeCluster.nodeId(1))))
                .isEqualTo(Duration.ofSeconds(4));
    }

    @Test
    void aShorterHeartbeatCountsOnlyWhenTheNodeCanHaveLearnedOfIt() {
        var timings = new HeartbeatInterval(Duration.ofHours(1));
        timings.announce(Duration.ofMinutes(1));
        assertThat(timings.silenceLimit()).isEqualTo(Duration.ofHours(3));

        var quick = new HeartbeatInterval(Duration.ofNanos(1));
        quick.announce(Duration.ZERO);
        assertThat(quick.silenceLimit()).isEqualTo(Duration.ZERO);
    }

    @Test
    void aLongerHeartbeatCountsAtOnce() {
        var timings = new HeartbeatInterval(Duration.ofMinutes(1));
        timings.announce(Duration.ofHours(1));
        assertThat(timings.silenceLimit()).isEqualTo(Duration.ofHours(3));
    }
}
