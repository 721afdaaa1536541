package io.stackctl.spec;

import java.time.Duration;

/*
 * Two tasks of a leased slot never run at the same time, for the following reason. An agent numbers its heartbeats. A
 * leader acknowledges a heartbeat only after a quorum has confirmed its leadership, and that confirmation comes after
 * the heartbeat arrived. An acknowledged heartbeat was therefore sent before any other manager was elected, and before
 * the leader's last contact with the node. The agent counts from when it sent the heartbeat. The leader counts from its
 * last contact, or a new leader from its election. The leader's timer thus starts later, and it also runs longer.
 */
/**
 * How long tasks may keep running on a node that has lost contact with the managers. The agent stops them within {@code
 * time} of sending its last acknowledged heartbeat. The leader starts no replacement before {@link #replacedAfter}.
 */
public record Lease(Duration time) {
    /** The minimum lease. A leader election must complete before an agent starts to stop tasks. */
    public static final Duration LEAST = Duration.ofSeconds(10);

    /** Time for a guard process or a restarted daemon to stop the tasks of a daemon that has failed. */
    private static final Duration RESTART_GRACE = Duration.ofSeconds(10);

    /** The part of the lease that is reserved for the engine to kill a container. */
    private static final Duration KILL_MARGIN = Duration.ofSeconds(1);

    /** Stopping tasks may take at most 1/n of the lease. */
    private static final int STOP_TIME_DIVISOR = 4;

    /** A clock rate difference of up to 1/n is tolerated. */
    private static final int CLOCK_DRIFT_DIVISOR = 10;

    public Lease {
        if (time.compareTo(LEAST) < 0) {
            throw new IllegalArgumentException("a lease must be at least " + LEAST.toSeconds() + " s");
        }
    }

    /** The stop grace period when the lease expires. {@code usual} is the task's normal grace period. */
    public Duration stopGrace(Duration usual) {
        var maxGrace = time.dividedBy(STOP_TIME_DIVISOR);
        return usual.compareTo(maxGrace) < 0 ? usual : maxGrace;
    }

    /** The time from sending the last acknowledged heartbeat until the agent starts to stop a task. */
    public Duration stopsAfter(Duration usualGrace) {
        return time.minus(stopGrace(usualGrace)).minus(KILL_MARGIN);
    }

    /** The time from the last contact with a node until its tasks may be replaced. */
    public Duration replacedAfter() {
        var total = time.plus(RESTART_GRACE);
        return total.plus(total.dividedBy(CLOCK_DRIFT_DIVISOR));
    }
}
