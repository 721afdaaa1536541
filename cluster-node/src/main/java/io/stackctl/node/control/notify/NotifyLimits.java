package io.stackctl.node.control.notify;

import io.stackctl.wire.retry.Backoff;
import java.time.Duration;

/**
 * The limits and intervals of notifications.
 *
 * @param poll how often the leader looks for problems; also the pause between two requests to one webhook, which Slack requires
 * @param post the time limit of one request
 * @param firstRetry the pause after the first failure; it doubles up to {@link #LONGEST_RETRY}
 */
record NotifyLimits(Duration poll, Duration post, Duration firstRetry) {
    static final NotifyLimits DEFAULT =
            new NotifyLimits(Duration.ofSeconds(1), Duration.ofSeconds(10), Duration.ofSeconds(5));

    static final int WEBHOOKS = 10;
    static final Duration LONGEST_RETRY = Duration.ofMinutes(5);

    /** How long a stopping manager waits for requests in flight, whose notifications the next leader would repeat. */
    static final Duration CLOSE_WAIT = Duration.ofSeconds(1);

    /** The pause after that many failed attempts. */
    Duration retry(int failures) {
        return new Backoff(firstRetry, LONGEST_RETRY).after(failures);
    }
}
