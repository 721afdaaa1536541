package io.stackctl.node.control.loop;

import io.stackctl.reconcile.ScheduleEvaluator;
import io.stackctl.spec.CronExpression;
import io.stackctl.spec.Schedule;
import java.time.DateTimeException;
import java.time.Instant;
import java.time.ZoneId;
import java.util.Optional;

/** Evaluates crontab-style cron expressions in the time zones that Java supports. */
public final class CronEvaluator implements ScheduleEvaluator {
    @Override
    public Optional<Instant> next(Schedule schedule, Instant after) {
        try {
            return CronExpression.parse(schedule.cron()).next(after, ZoneId.of(schedule.zone()));
        } catch (IllegalArgumentException | DateTimeException unknown) {
            // The schedule was validated at deploy time, but possibly by a manager of another version that accepts
            // more.
            return Optional.empty();
        }
    }

    /** Returns why the schedule is invalid, or empty if it is valid. */
    public static Optional<String> problem(Schedule schedule) {
        try {
            var _ = CronExpression.parseSubmitted(schedule.cron());
            var _ = ZoneId.of(schedule.zone());
            return Optional.empty();
        } catch (IllegalArgumentException | DateTimeException invalid) {
            return Optional.of("the schedule \"" + schedule.cronWithZone() + "\" is invalid: " + invalid.getMessage());
        }
    }
}
