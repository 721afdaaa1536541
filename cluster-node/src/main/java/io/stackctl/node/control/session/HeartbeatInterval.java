package io.stackctl.node.control.session;

import io.stackctl.cluster.ClusterState;
import io.stackctl.node.limits.Limits;
import io.stackctl.node.limits.NodeLimits;
import io.stackctl.view.DesiredNodeStates;
import java.time.Duration;

/**
 * Tracks the heartbeat interval that a node was told to use. The previous interval still applies until the node has had
 * time to receive the new one, so shortening the cluster's heartbeat does not make nodes count as lost.
 */
final class HeartbeatInterval {
    private Duration announced;
    private Duration previous;
    private long announcedAt = System.nanoTime();

    HeartbeatInterval(Duration heartbeat) {
        this.announced = heartbeat;
        this.previous = heartbeat;
    }

    /**
     * Returns the interval for a node that supports the longer intervals of large clusters. A node with leases keeps the
     * standard interval: heartbeats renew leases, whose duration does not grow with the cluster.
     */
    static Duration scaledToClusterSize(DesiredNodeStates nodeStates, LeasedTasks leases) {
        var scaled = NodeLimits.heartbeatInterval(nodeStates.state().nodes().size());
        return scaled.equals(Limits.HEARTBEAT_INTERVAL) || leases.anyIn(nodeStates)
                ? standard(nodeStates.state())
                : scaled;
    }

    /** Returns the interval that every node supports. */
    static Duration standard(ClusterState state) {
        var interval = state.settings().nodeDownAfter().dividedBy(Limits.HEARTBEATS_PER_DOWN_TIMEOUT);
        return interval.compareTo(Limits.HEARTBEAT_INTERVAL) < 0 ? interval : Limits.HEARTBEAT_INTERVAL;
    }

    synchronized void announce(Duration heartbeat) {
        if (!heartbeat.equals(announced)) {
            previous = announced;
            announced = heartbeat;
            announcedAt = System.nanoTime();
        }
    }

    synchronized Duration current() {
        return announced;
    }

    /** Returns the silence after which the node counts as lost. */
    synchronized Duration silenceLimit() {
        var currentLimit = announced.multipliedBy(Limits.MAX_MISSED_HEARTBEATS);
        var previousLimit = previous.multipliedBy(Limits.MAX_MISSED_HEARTBEATS);
        boolean recentlyChanged = System.nanoTime() - announcedAt < previousLimit.toNanos();
        return recentlyChanged && previousLimit.compareTo(currentLimit) > 0 ? previousLimit : currentLimit;
    }
}
