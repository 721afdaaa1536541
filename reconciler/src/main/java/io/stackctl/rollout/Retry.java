package io.stackctl.rollout;

import io.stackctl.cluster.Attempts;
import io.stackctl.cluster.Limits;
import io.stackctl.cluster.Task;
import io.stackctl.schedule.SlotTasks;
import io.stackctl.spec.Restart;
import io.stackctl.spec.ServiceSpec;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * The next attempt for a slot whose task ended on its own: its earliest start and the updated restart counts. The
 * restart policy follows Docker; the exponential backoff is specific to stackctl.
 */
public record Retry(Instant notBefore, Attempts attempts) {
    /**
     * The minimum time that restarts are remembered. The scheduler avoids nodes where tasks failed within this period.
     */
    private static final Duration MIN_HISTORY_WINDOW = Duration.ofMinutes(5);

    /** Returns empty if the policy allows no further attempt. */
    public static Optional<Retry> of(ServiceSpec spec, SlotTasks slotTasks, Task ended) {
        Restart policy = spec.restart();
        if (!RestartRules.allowsRestart(policy, spec.mode().job(), ended)) {
            return Optional.empty();
        }
        var before = ended.attempts();
        var endedAt = ended.status().at();
        int consecutive = SlotHealth.failuresAfter(spec, slotTasks, ended);
        var attempts = new Attempts(
                before.total() + 1,
                consecutive,
                before.early(),
                recentRestarts(before.recent(), endedAt, policy.window()));
        return Optional.of(new Retry(endedAt.plus(delay(baseDelay(spec, slotTasks, ended), consecutive)), attempts));
    }

    /** The policy's delay. A worker's exits cause no backoff, so one that exits at once gets a minimum instead. */
    public static Duration baseDelay(ServiceSpec spec, SlotTasks slotTasks, Task ended) {
        boolean spins = SlotHealth.lifetime(ended).compareTo(Thresholds.MIN_RUN) <= 0
                && WorkerExits.isIntended(spec, slotTasks, ended);
        return spins
                ? longer(spec.restart().delay(), Thresholds.MIN_RUN)
                : spec.restart().delay();
    }

    /** Returns the policy's delay for the first few consecutive restarts, then doubles it for each further restart. */
    public static Duration delay(Duration baseDelay, int consecutive) {
        int doublings = consecutive - Limits.RESTARTS_AT_POLICY_DELAY;
        if (doublings <= 0 || baseDelay.compareTo(Limits.RESTART_DELAY_MOST) >= 0) {
            return baseDelay;
        }
        var delay = longer(baseDelay, Limits.RESTART_DELAY_LEAST);
        for (int i = 0; i < doublings && delay.compareTo(Limits.RESTART_DELAY_MOST) < 0; i++) {
            delay = delay.multipliedBy(2);
        }
        return delay.compareTo(Limits.RESTART_DELAY_MOST) < 0 ? delay : Limits.RESTART_DELAY_MOST;
    }

    private static List<Instant> recentRestarts(List<Instant> recent, Instant endedAt, Duration window) {
        var from = endedAt.minus(longer(window, MIN_HISTORY_WINDOW));
        var kept = new ArrayList<Instant>();
        for (var restart : recent) {
            if (restart.isAfter(from)) {
                kept.add(restart);
            }
        }
        kept.add(endedAt);
        int excess = kept.size() - Limits.RECENT_RESTARTS;
        return excess > 0 ? kept.subList(excess, kept.size()) : kept;
    }

    private static Duration longer(Duration a, Duration b) {
        return a.compareTo(b) > 0 ? a : b;
    }
}
