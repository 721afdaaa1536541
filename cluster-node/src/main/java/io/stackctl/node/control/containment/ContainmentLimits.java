package io.stackctl.node.control.containment;

import java.time.Duration;

/** Bounds on the work and the log output that a bug can cause. */
public final class ContainmentLimits {
    private ContainmentLimits() {}

    /** Trials in one search for failing workloads. After that, a failing group is blamed as a whole. */
    static final int MAX_TRIALS = 256;

    /** How often the leader retries a workload that failed in the reconciler. */
    public static final Duration RETRY_INTERVAL = Duration.ofMinutes(1);

    /** Workloads that are retried in one iteration of the control loop. */
    public static final int RETRIES_PER_TURN = 16;

    /** How often the same bug is logged. */
    static final Duration LOG_INTERVAL = Duration.ofMinutes(10);

    /** Distinct bugs that are logged in one such interval. */
    static final int MAX_LOGGED_BUGS = 100;

    /** Causes of an exception that are logged. */
    static final int MAX_LOGGED_CAUSES = 8;
}
