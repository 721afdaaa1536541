package io.stackctl.node.agent.condition;

import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Optional;

/** The damped result of one check. Every change is a Raft write and may notify a person. Not thread-safe. */
final class Verdict {
    private boolean decided;
    private Optional<String> problem = Optional.empty();
    private Duration changedAt = Duration.ZERO;
    private Optional<Duration> clearedAt = Optional.empty();
    private Duration clearAfter = ConditionLimits.HOLD;

    /** The latest unbroken run of passes or of failures. */
    private Optional<Streak> streak = Optional.empty();

    private record Streak(boolean failing, Duration since) {}

    /** False until a result has lasted long enough. */
    boolean decided() {
        return decided;
    }

    Optional<String> problem() {
        return problem;
    }

    /** Records that the check could not tell. */
    void skip() {
        streak = Optional.empty();
    }

    /** Records a result, and returns whether the verdict has changed. */
    boolean observe(Optional<String> found, Duration now) {
        var current = streak.filter(known -> known.failing() == found.isPresent())
                .orElseGet(() -> new Streak(found.isPresent(), now));
        streak = Optional.of(current);
        if (decided && found.equals(problem)) {
            return false;
        }
        if (found.isPresent() && problem.isPresent()) {
            return lasted(changedAt, now, ConditionLimits.MESSAGE_EVERY) && change(found, now);
        }
        if (!lasted(current.since(), now, problem.isPresent() ? clearAfter : ConditionLimits.HOLD)) {
            return false;
        }
        if (problem.isPresent()) {
            clearedAt = Optional.of(now);
        } else if (found.isPresent()) {
            clearAfter = clearedAt
                    .filter(then -> !lasted(then, now, ConditionLimits.FLAP_WINDOW))
                    .map(_ -> Collections.min(List.of(clearAfter.multipliedBy(2), ConditionLimits.FLAP_WINDOW)))
                    .orElse(ConditionLimits.HOLD);
        }
        return change(found, now);
    }

    private boolean change(Optional<String> found, Duration now) {
        decided = true;
        problem = found;
        changedAt = now;
        return true;
    }

    private static boolean lasted(Duration since, Duration now, Duration least) {
        return now.minus(since).compareTo(least) >= 0;
    }
}
