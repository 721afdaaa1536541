package io.stackctl.spec;

import java.time.Duration;

/**
 * The restart policy for tasks that end on their own.
 *
 * @param delay the time between the end of a task and the start of the next attempt
 * @param maxAttempts the maximum number of restarts per slot and spec version; 0 means no limit
 * @param window older restarts do not count toward {@code maxAttempts}; zero means that all restarts count
 */
public record Restart(Condition condition, Duration delay, int maxAttempts, Duration window) {
    /** Which kinds of exit cause a restart. */
    public enum Condition {
        NONE,
        ON_FAILURE,
        ANY
    }

    /**
     * A delay of at least this length is treated as the interval between periodic runs, not as a pause after a failure.
     */
    private static final Duration MIN_PERIODIC_DELAY = Duration.ofSeconds(30);

    public Restart {
        if (delay.isNegative() || window.isNegative() || maxAttempts < 0) {
            throw new IllegalArgumentException("restart delay, window and attempts must not be negative");
        }
    }

    /** Whether tasks run periodically: a successful exit is expected, and the next run starts after the delay. */
    public boolean periodic() {
        return condition == Condition.ANY && delay.compareTo(MIN_PERIODIC_DELAY) >= 0;
    }
}
