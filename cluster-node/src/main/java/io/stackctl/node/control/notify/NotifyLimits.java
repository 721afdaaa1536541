package io.stackctl.node.control.notify;

import io.stackctl.wire.retry.Backoff;
import java.time.Duration;

/**
 * The limits and intervals of notifications.
 *
 * @param pollInterval how often the leader looks for problems; also the pause between two requests to one webhook, which Slack requires
 * @param postTimeout the time limit of one request
 * @param firstRetryDelay the pause after the first failure; it doubles up to {@link #MAX_RETRY_DELAY}
 */
record NotifyLimits(Duration pollInterval, Duration postTimeout, Duration firstRetryDelay) {
    static final NotifyLimits DEFAULT =
            new NotifyLimits(Duration.ofSeconds(1), Duration.ofSeconds(10), Duration.ofSeconds(5));

    private static final int POLLS_PER_HEARTBEAT = 60;

    /** How long a new leader may take to detect the quarantines and out-of-sync nodes of its predecessor. */
    static final Duration REDISCOVERY_PERIOD = Duration.ofMinutes(1);

    static final int MAX_WEBHOOKS = 10;
    static final Duration MAX_RETRY_DELAY = Duration.ofMinutes(5);

    /** How long a stopping manager waits for requests in flight, whose notifications the next leader would repeat. */
    static final Duration CLOSE_TIMEOUT = Duration.ofSeconds(1);

    Duration heartbeatInterval() {
        return pollInterval.multipliedBy(POLLS_PER_HEARTBEAT);
    }

    /** Returns the pause after the given number of failed attempts. */
    Duration retryDelay(int failures) {
        return new Backoff(firstRetryDelay, MAX_RETRY_DELAY).after(failures);
    }
}
