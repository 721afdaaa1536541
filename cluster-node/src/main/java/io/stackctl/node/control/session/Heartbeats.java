package io.stackctl.node.control.session;

import io.stackctl.node.control.rpc.Outbox;
import io.stackctl.node.limits.Limits;
import io.stackctl.wire.proto.Heartbeat;
import io.stackctl.wire.proto.ManagerMessage;

/**
 * Responds to the numbered heartbeats of one session. A response renews the leases of the node's tasks, so leadership
 * must be confirmed first: a deposed leader that has not noticed yet must not respond. See {@link
 * io.stackctl.spec.Lease}.
 */
final class Heartbeats {
    /** Confirms that this manager is the leader. May block. */
    interface LeadershipCheck {
        boolean confirm() throws InterruptedException;
    }

    private final LeadershipCheck leadership;
    private final Outbox<ManagerMessage> outbox;
    private long newest;
    private boolean busy;

    Heartbeats(LeadershipCheck leadership, Outbox<ManagerMessage> outbox) {
        this.leadership = leadership;
        this.outbox = outbox;
    }

    /** Returns immediately. While a confirmation is in progress, only the newest incoming heartbeat is kept. */
    synchronized void receive(long number) {
        newest = number;
        if (!busy) {
            busy = true;
            Thread.ofVirtual().name("heartbeats").start(this::acknowledgeAll);
        }
    }

    private void acknowledgeAll() {
        try {
            for (long number = next(); number != 0; number = next()) {
                if (leadership.confirm()) {
                    var heartbeat = Heartbeat.newBuilder().setNumber(number);
                    outbox.send(
                            ManagerMessage.newBuilder().setHeartbeat(heartbeat).build(), Limits.SEND_TIMEOUT);
                }
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /** Returns the pending heartbeat number, or 0 if there is none, which ends the thread. */
    private synchronized long next() {
        long number = newest;
        newest = 0;
        busy = number != 0;
        return number;
    }
}
