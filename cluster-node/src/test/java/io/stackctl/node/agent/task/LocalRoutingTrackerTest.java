package io.stackctl.node.agent.task;

import static io.stackctl.fixtures.AssignmentBuilder.task;
import static org.assertj.core.api.Assertions.assertThat;

import io.stackctl.cluster.NodeId;
import io.stackctl.fixtures.AssignmentBuilder;
import io.stackctl.fixtures.NodeStateBuilder;
import org.junit.jupiter.api.Test;

final class LocalRoutingTrackerTest {
    private static final AssignmentBuilder STOPPED = task("stopped").on("shop", "10.1.0.2");
    private static final AssignmentBuilder OTHER = task("other").on("shop", "10.1.0.3");

    private static NodeStateBuilder nodeState() {
        return NodeStateBuilder.nodeState(new NodeId("node-1"), 1).with(STOPPED);
    }

    private static boolean holdsPorts(NodeStateBuilder nodeState) {
        return LocalRoutingTracker.holdsPortsFor(nodeState.build(), STOPPED.build());
    }

    @Test
    void aStopWaitsUntilThePortIsReleasedOrLeftToAnotherTask() {
        assertThat(holdsPorts(nodeState().serving(80, STOPPED, OTHER))).isTrue();
        assertThat(holdsPorts(nodeState().publishing(STOPPED, 80))).isTrue();
        assertThat(holdsPorts(nodeState().serving(80, OTHER))).isFalse();
        assertThat(holdsPorts(nodeState())).isFalse();
    }
}
