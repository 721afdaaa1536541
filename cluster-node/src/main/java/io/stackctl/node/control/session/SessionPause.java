package io.stackctl.node.control.session;

import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.TimeUnit;

/*
 * A fixed pace that suits one host saturates a slower or busier one, and a saturated thread scheduler can leave a
 * node's heartbeat unread for seconds. How late a thread wakes up shows how many others are waiting to run.
 */
/** The pause in which a session batches revisions. It grows while the manager is short of CPU time. */
final class SessionPause {
    private static final int LATENESS_WEIGHT = 8;

    /** Keeps the pauses of a small cluster short, whose sessions cannot be the cause of the load. */
    private static final int LONGEST_MULTIPLE = 5;

    /** A {@link System#nanoTime} value. */
    private long until = System.nanoTime();

    private Duration late = Duration.ZERO;

    /** Starts a pause. {@code usual} applies on an idle host. */
    void start(Duration usual, Duration shortest, Duration longest) {
        until = System.nanoTime()
                + Math.max(shortest.toNanos(), length(usual, late, longest).toNanos());
    }

    static Duration length(Duration usual, Duration late, Duration longest) {
        return Collections.min(
                List.of(usual.plus(late.multipliedBy(LATENESS_WEIGHT)), usual.multipliedBy(LONGEST_MULTIPLE), longest));
    }

    void awaitEnd() throws InterruptedException {
        long left = until - System.nanoTime();
        if (left > 0) {
            TimeUnit.NANOSECONDS.sleep(left);
            late = Duration.ofNanos(Math.max(0, System.nanoTime() - until));
        }
    }
}
