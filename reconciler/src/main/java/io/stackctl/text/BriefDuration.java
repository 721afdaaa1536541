package io.stackctl.text;

import java.time.Duration;
import java.util.Locale;

/** Formats a duration compactly: {@code 7.1s}, {@code 9m51s}, {@code 2h3m}. */
public final class BriefDuration {
    private BriefDuration() {}

    public static String of(Duration duration) {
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
