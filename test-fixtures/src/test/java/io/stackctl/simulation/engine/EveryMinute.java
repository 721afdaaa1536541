package io.stackctl.simulation.engine;

import io.stackctl.reconcile.ScheduleEvaluator;
import io.stackctl.spec.Schedule;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Optional;

/** The only cron schedule that the simulation supports. */
public final class EveryMinute implements ScheduleEvaluator {
    public static final String CRON = "* * * * *";

    @Override
    public Optional<Instant> next(Schedule schedule, Instant after) {
        return Optional.of(after.truncatedTo(ChronoUnit.MINUTES).plus(1, ChronoUnit.MINUTES));
    }
}
