package io.stackctl.node.store.transport;

import com.alipay.sofa.jraft.option.RaftOptions;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Limits how far a leader can run ahead of its peers' acknowledgments. jraft limits in-flight messages per peer but not
 * their bytes, and entries can be large, so a slow peer could exhaust the leader's memory and cost it leadership. While
 * many bytes are in flight, each peer is therefore limited to a few messages.
 */
public final class ReplicationThrottle extends RaftOptions {
    /**
     * The per-peer message limit while throttled. It cannot be lower, because replies can arrive out of order and jraft
     * restarts replication when more replies than the limit are pending.
     */
    private static final int MIN_IN_FLIGHT = 2;

    private final AtomicLong inFlight = new AtomicLong();

    /** Records that this many bytes of log entries were sent. */
    void sent(int bytes) {
        inFlight.addAndGet(bytes);
    }

    /** Records that the bytes are no longer in flight: they were acknowledged, or sending them failed. */
    void completed(int bytes) {
        inFlight.addAndGet(-bytes);
    }

    /** jraft calls this whenever it could send more. */
    @Override
    public int getMaxReplicatorInflightMsgs() {
        return inFlight.get() < RaftLimits.MAX_BYTES_IN_FLIGHT ? RaftLimits.MAX_IN_FLIGHT : MIN_IN_FLIGHT;
    }
}
