package io.stackctl.reconcile;

import io.stackctl.cluster.Attempts;
import io.stackctl.cluster.Desired;
import io.stackctl.cluster.Limits;
import io.stackctl.cluster.Phase;
import io.stackctl.cluster.Status;
import io.stackctl.cluster.Task;
import io.stackctl.spec.Restart;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * The next attempt for a slot whose task ended on its own: its earliest start and the updated restart counts. The
 * restart policy follows Docker; the exponential backoff is specific to stackctl.
 */
record Retry(Instant notBefore, Attempts attempts) {
    /**
     * The minimum time that restarts are remembered. The scheduler avoids nodes where tasks failed within this period.
     */
    private static final Duration REMEMBERED = Duration.ofMinutes(5);

    /**
     * Returns empty if the policy allows no further attempt. {@code job} is true if the task is meant to run to
     * completion.
     */
    static Optional<Retry> of(Restart policy, boolean job, Task ended) {
        if (!allows(policy.condition(), job, ended.phase()) || exhausted(policy, ended)) {
            return Optional.empty();
        }
        var before = ended.attempts();
        var at = ended.status().at();
        boolean asPlanned = ended.phase() == Phase.COMPLETE && policy.periodic();
        int row = asPlanned ? 0 : (ranWell(ended.status()) ? 0 : before.consecutive()) + 1;
        var attempts =
                new Attempts(before.total() + 1, row, before.early(), remembered(before.recent(), at, policy.window()));
        return Optional.of(new Retry(at.plus(delay(policy.delay(), row)), attempts));
    }

    /**
     * Whether a task that was lost or must leave its node may be replaced, given that its progress is unknown. A task
     * that was never allowed to run can always be replaced.
     */
    static boolean elsewhere(Restart policy, Task task) {
        return policy.condition() != Restart.Condition.NONE || task.desired() == Desired.READY;
    }

    private static boolean allows(Restart.Condition condition, boolean job, Phase end) {
        return switch (condition) {
            case NONE -> false;
            case ON_FAILURE -> end != Phase.COMPLETE;
            case ANY -> !job || end != Phase.COMPLETE;
        };
    }

    private static boolean exhausted(Restart policy, Task ended) {
        if (policy.maxAttempts() == 0) {
            return false;
        }
        if (policy.window().isZero()) {
            return ended.attempts().total() >= policy.maxAttempts();
        }
        var from = ended.status().at().minus(policy.window());
        int inside = 0;
        for (var restart : ended.attempts().recent()) {
            inside += restart.isAfter(from) ? 1 : 0;
        }
        return inside >= Math.min(policy.maxAttempts(), Limits.RECENT_RESTARTS);
    }

    private static boolean ranWell(Status status) {
        return status.runningSince()
                .map(since -> !status.at().isBefore(since.plus(Limits.RESTARTS_FORGIVEN_AFTER)))
                .orElse(false);
    }

    /** Returns the policy's delay for the first few consecutive restarts, then doubles it for each further restart. */
    static Duration delay(Duration policy, int row) {
        int doublings = row - Limits.RESTARTS_AT_POLICY_DELAY;
        if (doublings <= 0 || policy.compareTo(Limits.RESTART_DELAY_MOST) >= 0) {
            return policy;
        }
        var delay = longer(policy, Limits.RESTART_DELAY_LEAST);
        for (int i = 0; i < doublings && delay.compareTo(Limits.RESTART_DELAY_MOST) < 0; i++) {
            delay = delay.multipliedBy(2);
        }
        return delay.compareTo(Limits.RESTART_DELAY_MOST) < 0 ? delay : Limits.RESTART_DELAY_MOST;
    }

    private static List<Instant> remembered(List<Instant> recent, Instant at, Duration window) {
        var from = at.minus(longer(window, REMEMBERED));
        var kept = new ArrayList<Instant>();
        for (var restart : recent) {
            if (restart.isAfter(from)) {
                kept.add(restart);
            }
        }
        kept.add(at);
        int excess = kept.size() - Limits.RECENT_RESTARTS;
        return excess > 0 ? kept.subList(excess, kept.size()) : kept;
    }

    private static Duration longer(Duration a, Duration b) {
        return a.compareTo(b) > 0 ? a : b;
    }
}
