package io.stackctl.node.control.session;

import io.stackctl.node.limits.Limits;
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

    synchronized void tell(Duration heartbeat) {
        if (!heartbeat.equals(told)) {
            before = told;
            told = heartbeat;
            toldAt = System.nanoTime();
        }
    }

    /** Returns the silence after which the node counts as lost. */
    synchronized Duration patience() {
        var now = told.multipliedBy(Limits.HEARTBEATS_MISSED);
        var earlier = before.multipliedBy(Limits.HEARTBEATS_MISSED);
        boolean mayNotKnow = System.nanoTime() - toldAt < earlier.toNanos();
        return mayNotKnow && earlier.compareTo(now) > 0 ? earlier : now;
    }
}
