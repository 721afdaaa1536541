package io.stackctl.node.control.session;

import io.stackctl.cluster.ClusterState;
import io.stackctl.cluster.NodeId;
import io.stackctl.cluster.Table;
import io.stackctl.node.limits.Limits;
import io.stackctl.node.limits.NodeLimits;
import io.stackctl.view.Pictures;
import java.time.Duration;

/**
 * Tracks the heartbeat interval that a node was told to use. The previous interval still applies until the node has had
 * time to receive the new one, so shortening the cluster's heartbeat does not make nodes count as lost.
 */
final class HeartbeatInterval {
    private Duration told;
    private Duration before;
    private long toldAt = System.nanoTime();

    HeartbeatInterval(Duration heartbeat) {
        this.told = heartbeat;
        this.before = heartbeat;
    }

    /** Returns the interval for a node that supports the longer intervals of large clusters. */
    static Duration scaled(Pictures pictures, NodeId node) {
        var scaled = NodeLimits.heartbeat(pictures.state().nodes().size());
        return scaled.equals(Limits.HEARTBEAT) || hasLeases(pictures, node) ? usual(pictures.state()) : scaled;
    }

    /** Returns the interval that every node supports. */
    static Duration usual(ClusterState state) {
        var fifth = state.settings().nodeDownAfter().dividedBy(Limits.HEARTBEATS_OF_DOWN_TIME);
        return fifth.compareTo(Limits.HEARTBEAT) < 0 ? fifth : Limits.HEARTBEAT;
    }

    /** Heartbeats renew leases, which do not grow with the cluster. */
    static boolean hasLeases(Pictures pictures, NodeId node) {
        return pictures.byNode()
                .get(node)
                .orElse(Table.empty())
                .values()
                .anyMatch(task -> task.spec().pace().lease().isPresent());
    }

    synchronized void tell(Duration heartbeat) {
        if (!heartbeat.equals(told)) {
            before = told;
            told = heartbeat;
            toldAt = System.nanoTime();
        }
    }

    synchronized Duration current() {
        return told;
    }

    /** Returns the silence after which the node counts as lost. */
    synchronized Duration patience() {
        var now = told.multipliedBy(Limits.HEARTBEATS_MISSED);
        var earlier = before.multipliedBy(Limits.HEARTBEATS_MISSED);
        boolean mayNotKnow = System.nanoTime() - toldAt < earlier.toNanos();
        return mayNotKnow && earlier.compareTo(now) > 0 ? earlier : now;
    }
}
