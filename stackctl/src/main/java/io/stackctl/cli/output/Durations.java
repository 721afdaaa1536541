package io.stackctl.cli.output;

import io.stackctl.text.BriefDuration;
import java.time.Duration;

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
        return BriefDuration.of(duration);
    }
}
