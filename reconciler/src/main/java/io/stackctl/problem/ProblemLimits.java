package io.stackctl.problem;

import java.time.Duration;

/** The thresholds at which problems are reported and resolved, and the limits of a webhook's stored state. */
public final class ProblemLimits {

    /** How long a task must run until a notified outage is resolved, so that notifications do not flap. */
    public static final Duration RECOVERY_PERIOD = Duration.ofMinutes(1);

    /** How long a replica may be unavailable until that is a problem. */
    static final Duration OUTAGE_GRACE = Duration.ofMinutes(1);

    /** The same during a rollout, for a task that is pulling its image, starting, or waiting for a dependency. */
    static final Duration ROLLOUT_GRACE = Duration.ofMinutes(5);

    /** How long tasks may start, and standbys may catch up, after a reboot until webhooks are notified. */
    static final Duration START_AFTER_REBOOT = Duration.ofMinutes(5);

    /** How long a failover to a standby is listed, unless the old copy is removed earlier. */
    static final Duration FAILOVER_NOTICE = Duration.ofHours(1);

    static final int MAX_MESSAGE_LENGTH = 500;
    static final int MAX_SUBJECT_LENGTH = 100;

    /** The maximum number of open problems per webhook. Further problems are reported when others have ended. */
    static final int MAX_OPEN_PROBLEMS = 500;

    /**
     * The maximum number of queued notifications per webhook. Further changes are reported once the queue has space, if
     * they still apply.
     */
    static final int MAX_QUEUE_SIZE = 100;

    /** The maximum number of attempts to deliver one notification. */
    public static final int MAX_ATTEMPTS = 20;

    private ProblemLimits() {}
}
