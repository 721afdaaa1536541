package io.stackctl.reconcile;

import io.stackctl.spec.Schedule;
import java.time.Instant;
import java.util.Optional;

/** Evaluates cron expressions and time zones on behalf of the reconciler. Implementations must be deterministic. */
public interface ScheduleEvaluator {
    /** For leaders without scheduled services. */
    ScheduleEvaluator NONE = (_, _) -> Optional.empty();

    /** Returns the first run time after the given time, or empty if there is none. */
    Optional<Instant> next(Schedule schedule, Instant after);
}
