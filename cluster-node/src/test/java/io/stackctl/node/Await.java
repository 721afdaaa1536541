package io.stackctl.node;

import java.time.Duration;
import java.util.concurrent.Callable;
import java.util.concurrent.locks.LockSupport;

/** Waits for a condition, and fails on timeout. */
public final class Await {
    private static final Duration LIMIT = Duration.ofSeconds(20);

    private Await() {}

    public static void until(String what, Callable<Boolean> condition) throws Exception {
        until(what, Duration.ofMillis(5), condition);
    }

    /** Polls only once per pause, for conditions that the polling itself disturbs. */
    public static void until(String what, Duration pause, Callable<Boolean> condition) throws Exception {
        long deadline = System.nanoTime() + LIMIT.toNanos();
        while (!condition.call()) {
            if (System.nanoTime() - deadline > 0) {
                throw new AssertionError("timed out after " + LIMIT + ": " + what);
            }
            LockSupport.parkNanos(pause.toNanos());
        }
    }
}
