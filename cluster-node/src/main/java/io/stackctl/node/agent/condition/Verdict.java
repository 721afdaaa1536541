package io.stackctl.node.agent.condition;

import io.stackctl.cluster.reason.Advice;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Optional;

/** The debounced result of one check. Every change is a Raft write and may send a notification. Not thread-safe. */
final class Verdict {
    private boolean hasResult;
    private Optional<Advice> problem = Optional.empty();
    private Duration changedAt = Duration.ZERO;
    private Optional<Duration> clearedAt = Optional.empty();
    private Duration clearAfter = ConditionLimits.HOLD_TIME;

    /** The latest unbroken run of passes or of failures. */
    private Optional<Streak> streak = Optional.empty();

    private record Streak(boolean failing, Duration since) {}

    /** False until a result has lasted long enough. */
    boolean hasResult() {
        return hasResult;
    }

    Optional<Advice> problem() {
        return problem;
    }

    /** Records that the check was inconclusive. */
    void recordInconclusive() {
        streak = Optional.empty();
    }

    /** Records a result, and returns whether the verdict has changed. */
    boolean observe(Optional<Advice> result, Duration now) {
        var current = streak.filter(previous -> previous.failing() == result.isPresent())
                .orElseGet(() -> new Streak(result.isPresent(), now));
        streak = Optional.of(current);
        if (hasResult && result.equals(problem)) {
            return false;
        }
        if (result.isPresent() && problem.isPresent()) {
            return hasElapsed(changedAt, now, ConditionLimits.MIN_MESSAGE_INTERVAL) && change(result, now);
        }
        if (!hasElapsed(current.since(), now, problem.isPresent() ? clearAfter : ConditionLimits.HOLD_TIME)) {
            return false;
        }
        if (problem.isPresent()) {
            clearedAt = Optional.of(now);
        } else if (result.isPresent()) {
            clearAfter = clearedAt
                    .filter(time -> !hasElapsed(time, now, ConditionLimits.FLAP_WINDOW))
                    .map(_ -> Collections.min(List.of(clearAfter.multipliedBy(2), ConditionLimits.FLAP_WINDOW)))
                    .orElse(ConditionLimits.HOLD_TIME);
        }
        return change(result, now);
    }

    private boolean change(Optional<Advice> result, Duration now) {
        hasResult = true;
        problem = result;
        changedAt = now;
        return true;
    }

    private static boolean hasElapsed(Duration since, Duration now, Duration minimum) {
        return now.minus(since).compareTo(minimum) >= 0;
    }
}
