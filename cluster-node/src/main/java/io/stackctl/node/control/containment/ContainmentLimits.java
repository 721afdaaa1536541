package io.stackctl.node.control.containment;

import java.time.Duration;

/** Bounds on the work and the log output that a bug can cause. */
public final class ContainmentLimits {
    private ContainmentLimits() {}

    /**
     * The maximum number of trial runs in one bisection for failing workloads. After that, all workloads of a failing
     * group count as failing.
     */
    static final int MAX_TRIALS = 256;

    /** How often the leader retries a workload that failed in the reconciler. */
    public static final Duration RETRY_INTERVAL = Duration.ofMinutes(1);

    /** The maximum number of workloads that are retried in one iteration of the control loop. */
    public static final int MAX_RETRIES_PER_ITERATION = 16;

    /** The minimum interval between two log entries for the same bug. */
    static final Duration LOG_INTERVAL = Duration.ofMinutes(10);

    /** The maximum number of distinct bugs that are logged in one {@link #LOG_INTERVAL}. */
    static final int MAX_LOGGED_BUGS = 100;

    /** The maximum number of an exception's chained causes that are logged. */
    static final int MAX_LOGGED_CAUSES = 8;
}
