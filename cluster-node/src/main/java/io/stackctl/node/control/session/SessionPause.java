package io.stackctl.node.control.session;

import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.TimeUnit;

/*
 * A fixed pause that suits one host saturates a slower or busier one, and a saturated thread scheduler can leave a
 * node's heartbeat unread for seconds. How late a thread wakes up shows how many other threads are waiting to run, so
 * the pause grows with that delay.
 */
/** The pause in which a session batches revisions. It grows while the manager is short of CPU time. */
final class SessionPause {
    private static final int WAKE_UP_DELAY_WEIGHT = 8;

    /**
     * Caps a pause at this multiple of its base length. This keeps pauses short in a small cluster, whose few sessions
     * cannot be the cause of the load.
     */
    private static final int MAX_MULTIPLE = 5;

    /** A {@link System#nanoTime} value. */
    private long deadline = System.nanoTime();

    private Duration wakeUpDelay = Duration.ZERO;

    /** Starts a pause. {@code base} is its length on an idle host. */
    void start(Duration base, Duration minimum, Duration maximum) {
        deadline = System.nanoTime()
                + Math.max(minimum.toNanos(), length(base, wakeUpDelay, maximum).toNanos());
    }

    static Duration length(Duration base, Duration wakeUpDelay, Duration maximum) {
        return Collections.min(List.of(
                base.plus(wakeUpDelay.multipliedBy(WAKE_UP_DELAY_WEIGHT)), base.multipliedBy(MAX_MULTIPLE), maximum));
    }

    void awaitEnd() throws InterruptedException {
        long remaining = deadline - System.nanoTime();
        if (remaining > 0) {
            TimeUnit.NANOSECONDS.sleep(remaining);
            wakeUpDelay = Duration.ofNanos(Math.max(0, System.nanoTime() - deadline));
        }
    }
}
