package io.stackctl.reconcile;

import io.stackctl.cluster.Attempts;
import io.stackctl.cluster.Desired;
import io.stackctl.cluster.Limits;
import io.stackctl.cluster.Node;
import io.stackctl.cluster.Phase;
import io.stackctl.cluster.Status;
import io.stackctl.cluster.Task;
import io.stackctl.rollout.RestartRules;
import io.stackctl.rollout.SlotHealth;
import io.stackctl.schedule.Place;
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
record Retry(Instant notBefore, Attempts attempts) {
    /**
     * The minimum time that restarts are remembered. The scheduler avoids nodes where tasks failed within this period.
     */
    private static final Duration MIN_HISTORY_WINDOW = Duration.ofMinutes(5);

    /**
     * Returns empty if the policy allows no further attempt. {@code job} is true if the task is meant to run to
     * completion.
     */
    static Optional<Retry> of(Restart policy, boolean job, Task ended) {
        if (!RestartRules.allowsRestart(policy, job, ended)) {
            return Optional.empty();
        }
        var before = ended.attempts();
        var endedAt = ended.status().at();
        boolean periodicSuccess = ended.phase() == Phase.COMPLETE && policy.periodic();
        int consecutive = periodicSuccess ? 0 : (resetsBackoff(ended.status()) ? 0 : before.consecutive()) + 1;
        var attempts = new Attempts(
                before.total() + 1,
                consecutive,
                before.early(),
                recentRestarts(before.recent(), endedAt, policy.window()));
        return Optional.of(new Retry(endedAt.plus(delay(policy.delay(), consecutive)), attempts));
    }

    /**
     * Whether a task that was lost or must leave its node may be replaced, given that its progress is unknown. A task
     * that was never allowed to run can always be replaced.
     */
    static boolean canReschedule(Restart policy, Task task) {
        return policy.condition() != Restart.Condition.NONE || task.desired() == Desired.READY;
    }

    /**
     * The restart counts for the successor of a task that did not end on its own. If its host interrupted a task that had
     * recovered from earlier crashes, the successor does not have to prove that again.
     */
    static Attempts carriedOver(TickDraft draft, Place place, Task task) {
        Attempts attempts = task.attempts();
        if (attempts.consecutive() == 0 || !isInterrupted(draft, task) || !hadRecovered(draft, place, task)) {
            return attempts;
        }
        return new Attempts(attempts.total(), 0, attempts.early(), attempts.recent());
    }

    private static boolean isInterrupted(TickDraft draft, Task task) {
        return task.phase() == Phase.ORPHANED
                || draft.isLost(task.node())
                || task.node()
                        .flatMap(draft.state().nodes()::get)
                        .filter(Node::hasAnnouncedShutdown)
                        .isPresent();
    }

    private static boolean hadRecovered(TickDraft draft, Place place, Task task) {
        ServiceSpec spec = draft.spec(task);
        Duration required =
                SlotHealth.probation(spec, place, task).orElse(spec.update().monitor());
        Instant lastSeen =
                draft.isLost(task.node()) ? draft.lastContact(task.node().orElseThrow()) : draft.now();
        return task.status()
                .runningSince()
                .filter(since -> !lastSeen.isBefore(since.plus(required)))
                .isPresent();
    }

    private static boolean resetsBackoff(Status status) {
        return status.runningSince()
                .map(since -> !status.at().isBefore(since.plus(Limits.RESTARTS_FORGIVEN_AFTER)))
                .orElse(false);
    }

    /** Returns the policy's delay for the first few consecutive restarts, then doubles it for each further restart. */
    static Duration delay(Duration baseDelay, int consecutive) {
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
