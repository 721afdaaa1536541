package io.stackctl.node.control.loop;

import io.stackctl.reconcile.Timetable;
import io.stackctl.spec.CronExpression;
import io.stackctl.spec.Schedule;
import java.time.DateTimeException;
import java.time.Instant;
import java.time.ZoneId;
import java.util.Optional;

/** Cron expressions as crontabs have them, in the time zones that Java knows. */
public final class CronTimetable implements Timetable {
    @Override
    public Optional<Instant> next(Schedule schedule, Instant after) {
        try {
            return CronExpression.parse(schedule.cron()).next(after, ZoneId.of(schedule.zone()));
        } catch (IllegalArgumentException | DateTimeException unknown) {
            // Validated at deploy time, but possibly by a manager of another version.
            return Optional.empty();
        }
    }

    /** Why nothing can run by it; empty when something can. */
    public static Optional<String> problem(Schedule schedule) {
        try {
            var _ = CronExpression.parse(schedule.cron());
            var _ = ZoneId.of(schedule.zone());
            return Optional.empty();
        } catch (IllegalArgumentException | DateTimeException wrong) {
            return Optional.of("the schedule \"" + schedule.timetable() + "\" is invalid: " + wrong.getMessage());
        }
    }
}
