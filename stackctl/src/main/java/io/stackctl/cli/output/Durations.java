package io.stackctl.cli.output;

import java.time.Duration;
import java.util.Locale;

/** Formats durations in human-readable and Go-like forms. */
public final class Durations {
    private static final int HOURS_PER_DAY = 24;
    private static final int HOURS_PER_WEEK = 24 * 7;
    private static final int HOURS_PER_MONTH = 24 * 30;
    private static final int HOURS_PER_YEAR = 24 * 365;

    private Durations() {}

    /** Formats a duration like Docker's tables: {@code About a minute}, {@code 5 minutes}. */
    public static String human(Duration duration) {
        long seconds = duration.toSeconds();
        if (seconds < 1) {
            return "Less than a second";
        }
        if (seconds < 60) {
            return seconds == 1 ? "1 second" : seconds + " seconds";
        }
        long minutes = duration.toMinutes();
        if (minutes < 60) {
            return minutes == 1 ? "About a minute" : minutes + " minutes";
        }
        long hours = duration.plusMinutes(30).toHours();
        if (hours < 2 * HOURS_PER_DAY) {
            return hours == 1 ? "About an hour" : hours + " hours";
        }
        if (hours < 2 * HOURS_PER_WEEK) {
            return hours / HOURS_PER_DAY + " days";
        }
        if (hours < 2 * HOURS_PER_MONTH) {
            return hours / HOURS_PER_WEEK + " weeks";
        }
        if (hours < 2 * HOURS_PER_YEAR) {
            return hours / HOURS_PER_MONTH + " months";
        }
        return duration.toHours() / HOURS_PER_YEAR + " years";
    }

    /**
     * Formats a duration compactly, to a tenth of a second if it is under a minute: {@code 7.1s}, {@code 9m51s}, {@code
     * 2h3m}.
     */
    public static String brief(Duration duration) {
        Duration clamped = duration.isNegative() ? Duration.ZERO : duration;
        if (clamped.toMillis() < 59_950) {
            String tenths = String.format(Locale.ROOT, "%.1f", clamped.toMillis() / 1000.0);
            return (tenths.endsWith(".0") ? tenths.substring(0, tenths.length() - 2) : tenths) + "s";
        }
        Duration rounded = Duration.ofSeconds(clamped.plusMillis(500).toSeconds());
        if (rounded.toHours() > 0) {
            return rounded.toHours() + "h" + (rounded.toMinutesPart() == 0 ? "" : rounded.toMinutesPart() + "m");
        }
        return rounded.toMinutes() + "m" + (rounded.toSecondsPart() == 0 ? "" : rounded.toSecondsPart() + "s");
    }
}
