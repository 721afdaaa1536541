package io.stackctl.cli.output;

import java.time.Duration;
import java.util.Locale;

/** Formats durations in human-readable and Go-like forms. */
public final class Durations {
    private static final int HOURS_A_DAY = 24;
    private static final int HOURS_A_WEEK = 24 * 7;
    private static final int HOURS_A_MONTH = 24 * 30;
    private static final int HOURS_A_YEAR = 24 * 365;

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
        if (hours < 2 * HOURS_A_DAY) {
            return hours == 1 ? "About an hour" : hours + " hours";
        }
        if (hours < 2 * HOURS_A_WEEK) {
            return hours / HOURS_A_DAY + " days";
        }
        if (hours < 2 * HOURS_A_MONTH) {
            return hours / HOURS_A_WEEK + " weeks";
        }
        if (hours < 2 * HOURS_A_YEAR) {
            return hours / HOURS_A_MONTH + " months";
        }
        return duration.toHours() / HOURS_A_YEAR + " years";
    }

    /**
     * Formats a duration compactly, to a tenth of a second if it is under a minute: {@code 7.1s}, {@code 9m51s}, {@code
     * 2h3m}.
     */
    public static String brief(Duration duration) {
        Duration shown = duration.isNegative() ? Duration.ZERO : duration;
        if (shown.toMillis() < 59_950) {
            String tenths = String.format(Locale.ROOT, "%.1f", shown.toMillis() / 1000.0);
            return (tenths.endsWith(".0") ? tenths.substring(0, tenths.length() - 2) : tenths) + "s";
        }
        Duration whole = Duration.ofSeconds(shown.plusMillis(500).toSeconds());
        if (whole.toHours() > 0) {
            return whole.toHours() + "h" + (whole.toMinutesPart() == 0 ? "" : whole.toMinutesPart() + "m");
        }
        return whole.toMinutes() + "m" + (whole.toSecondsPart() == 0 ? "" : whole.toSecondsPart() + "s");
    }
}
