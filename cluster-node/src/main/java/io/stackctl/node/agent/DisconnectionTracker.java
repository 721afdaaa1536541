package io.stackctl.node.agent;

import io.stackctl.node.limits.Limits;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Supplier;

/*
 * Managers mark a node down after a number of missed heartbeats, and then replace its tasks without waiting for it.
 * They may keep sending messages until they close its session, so the node sees a shorter outage than they do and uses
 * a lower threshold. Overestimating an outage is safe: the only effect is that tasks wait for other tasks to stop.
 */
/** Tracks how long the node was disconnected from the managers before each session. */
public final class DisconnectionTracker {
    private static final int OUTAGE_THRESHOLD_HEARTBEATS =
            Limits.HEARTBEATS_PER_DOWN_TIMEOUT - Limits.MAX_MISSED_HEARTBEATS;

    private final Supplier<Duration> clock;
    private Optional<Duration> lastContact = Optional.empty();
    private boolean possiblyMarkedDown;

    /** {@code clock} must keep running while the host is suspended. */
    DisconnectionTracker(Supplier<Duration> clock) {
        this.clock = clock;
    }

    /** Records a message from a manager. */
    synchronized void messageReceived() {
        lastContact = Optional.of(clock.get());
    }

    /** Records the start of a session with the given heartbeat interval. */
    public synchronized void sessionStarted(Duration heartbeat) {
        var threshold = heartbeat.multipliedBy(OUTAGE_THRESHOLD_HEARTBEATS);
        possiblyMarkedDown |= lastContact
                .map(last -> clock.get().minus(last).compareTo(threshold) > 0)
                .orElse(true);
        messageReceived();
    }

    /** Returns whether the managers may have marked the node down since the last call. */
    public synchronized boolean pollPossiblyMarkedDown() {
        boolean result = possiblyMarkedDown;
        possiblyMarkedDown = false;
        return result;
    }
}
