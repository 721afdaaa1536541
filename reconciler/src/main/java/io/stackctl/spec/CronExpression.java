package io.stackctl.spec;

import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.Month;
import java.time.ZoneId;
import java.time.zone.ZoneRules;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * A schedule in crontab syntax, with cron's rules for daylight saving time. The CLI and the managers share this parser.
 * The cron-utils library is not used because it skipped a job in the hour that daylight saving time removes, refused
 * macros and {@code SUN-THU}, accepted dates that never come, and named no field in its errors.
 */
public final class CronExpression {
    private static final int FIELDS = 5;

    /** Several times the length of a list of all values. Managers parse a schedule whenever they evaluate it. */
    private static final int MAX_LENGTH = 4096;

    /**
     * The longest gap between runs is eight years: from one 29 February to the next, across a year such as 2100 that is
     * not a leap year.
     */
    private static final int MAX_SEARCH_DAYS = 9 * 366;

    private final long minutes;
    private final long hours;
    private final long daysOfMonth;
    private final long months;
    private final long daysOfWeek;

    /** Both day fields are restricted; a date then matches if either of them does. */
    private final boolean matchesEitherDayField;

    /** Neither minute nor hour starts with an asterisk. A clock change neither skips nor repeats such a job. */
    private final boolean fixedTime;

    private CronExpression(List<String> fields) {
        minutes = CronField.MINUTE.parse(fields.get(0));
        hours = CronField.HOUR.parse(fields.get(1));
        daysOfMonth = CronField.DAY_OF_MONTH.parse(fields.get(2));
        months = CronField.MONTH.parse(fields.get(3));
        daysOfWeek = CronField.DAY_OF_WEEK.parse(fields.get(4));
        matchesEitherDayField = isRestricted(fields.get(2)) && isRestricted(fields.get(4));
        fixedTime = !fields.get(0).startsWith("*") && !fields.get(1).startsWith("*");
    }

    /**
     * Parses five fields, or a macro such as {@code @daily}.
     *
     * @throws IllegalArgumentException if the text is invalid or no date ever matches; the message names the field
     */
    public static CronExpression parse(String text) {
        var fields = List.of(expandMacro(text.strip()).split("\\s+", -1));
        if (fields.size() != FIELDS) {
            throw new IllegalArgumentException(
                    "expected 5 fields (minute, hour, day of month, month, day of week), found " + fields.size()
                            + "; for example, `0 3 * * *`");
        }
        var expression = new CronExpression(fields);
        if (!expression.matchesAnyDate()) {
            throw new IllegalArgumentException("it would never run: the day of month field has `" + fields.get(2)
                    + "`, and month `" + fields.get(3) + "` has no such day");
        }
        return expression;
    }

    /** Like {@link #parse}, but also limits the length. A schedule that an earlier version stored may be longer. */
    public static CronExpression parseSubmitted(String text) {
        if (text.length() > MAX_LENGTH) {
            throw new IllegalArgumentException("it is longer than " + MAX_LENGTH + " characters: use ranges and steps");
        }
        return parse(text);
    }

    private static String expandMacro(String text) {
        if (!text.startsWith("@")) {
            return text;
        }
        return switch (text.toLowerCase(Locale.ROOT)) {
            case "@yearly", "@annually" -> "0 0 1 1 *";
            case "@monthly" -> "0 0 1 * *";
            case "@weekly" -> "0 0 * * 0";
            case "@daily", "@midnight" -> "0 0 * * *";
            case "@hourly" -> "0 * * * *";
            case "@reboot" ->
                throw new IllegalArgumentException(
                        "a cluster has no boot time: a job without a schedule runs once when it is deployed");
            default ->
                throw new IllegalArgumentException("use @hourly, @daily, @weekly, @monthly, @yearly, or five fields");
        };
    }

    private static boolean isRestricted(String field) {
        return !field.equals("*") && !field.equals("*/1");
    }

    private boolean matchesAnyDate() {
        int earliest = Long.numberOfTrailingZeros(daysOfMonth);
        return matchesEitherDayField
                || Stream.of(Month.values())
                        .anyMatch(month -> has(months, month.getValue()) && earliest <= month.maxLength());
    }

    /** The first run strictly after the given time. */
    public Optional<Instant> next(Instant after, ZoneId zone) {
        // Start a day early, because a daylight saving change can postpone a run of the previous day.
        var start = LocalDate.ofInstant(after, zone).minusDays(1);
        for (int day = 0; day < MAX_SEARCH_DAYS; day++) {
            var date = start.plusDays(day);
            if (matches(date)) {
                var next = runs(date, zone.getRules()).filter(after::isBefore).min(Comparator.naturalOrder());
                if (next.isPresent()) {
                    return next;
                }
            }
        }
        return Optional.empty();
    }

    private boolean matches(LocalDate date) {
        boolean dayOfMonth = has(daysOfMonth, date.getDayOfMonth());
        boolean dayOfWeek = has(daysOfWeek, date.getDayOfWeek().getValue() % 7);
        return has(months, date.getMonthValue())
                && (matchesEitherDayField ? dayOfMonth || dayOfWeek : dayOfMonth && dayOfWeek);
    }

    private Stream<Instant> runs(LocalDate date, ZoneRules rules) {
        return IntStream.range(0, 24 * 60)
                .filter(minute -> has(hours, minute / 60) && has(minutes, minute % 60))
                .mapToObj(minute -> date.atTime(minute / 60, minute % 60))
                .flatMap(time -> instants(time, rules));
    }

    /**
     * The instants at which a local time occurs: none if daylight saving skips it, and two if it repeats. A {@code
     * fixedTime} job always gets exactly one.
     */
    private Stream<Instant> instants(LocalDateTime time, ZoneRules rules) {
        var offsets = rules.getValidOffsets(time);
        if (!fixedTime) {
            return offsets.stream().map(time::toInstant);
        }
        return Stream.of(
                offsets.isEmpty() ? rules.getTransition(time).getInstant() : time.toInstant(offsets.getFirst()));
    }

    private static boolean has(long values, int value) {
        return (values >>> value & 1) != 0;
    }
}
