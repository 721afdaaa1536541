package io.stackctl.node.agent.task;

import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Optional;

/**
 * Limits how often a node checks the tasks that have no published port and do not listen yet. Each check enters
 * the task's network namespace, so many background workers would slow the start of other tasks.
 */
public final class PortSearchPace {
    /** The average time between two such checks on a node. */
    private static final Duration SPACING = Duration.ofMillis(100);

    /** Well below the time for which a rollout waits for a port. */
    private static final Duration MAX_DELAY = Duration.ofSeconds(5);

    private Duration busyUntil = Duration.ZERO;

    /** Returns the delay until the next check of a task that was checked at the uptime {@code now}. */
    synchronized Optional<Duration> recheckDelay(ListeningPortCheck.Result result, Duration now) {
        Optional<Duration> wanted = result.recheckDelay();
        if (wanted.isEmpty() || !result.awaitsAnyPort()) {
            return wanted;
        }
        Duration earlierChecks = Collections.max(List.of(Duration.ZERO, busyUntil.minus(now)));
        Duration backlog = Collections.min(List.of(MAX_DELAY, earlierChecks.plus(SPACING)));
        busyUntil = now.plus(backlog);
        return Optional.of(Collections.max(List.of(wanted.get(), backlog)));
    }
}
