package io.stackctl.node.engineapi.swarm;

import java.time.DateTimeException;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.time.format.DateTimeFormatterBuilder;
import java.time.temporal.ChronoField;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Pattern;

/** Parses the {@code until} filter of a prune request: an age such as {@code 1h30m}, a Unix time, or a date. */
final class PruneTime {
    private static final Pattern UNIX = Pattern.compile("\\d{1,15}(\\.\\d+)?");
    private static final Pattern AGE_PART =
            Pattern.compile("(\\d{1,15}(?:\\.\\d{0,15})?|\\.\\d{1,15})(ns|us|µs|ms|s|m|h)");
    private static final Map<String, Double> NANOS =
            Map.of("ns", 1.0, "us", 1e3, "µs", 1e3, "ms", 1e6, "s", 1e9, "m", 60e9, "h", 3600e9);
    private static final DateTimeFormatter DATE = new DateTimeFormatterBuilder()
            .appendPattern("uuuu-MM-dd['T'HH[:mm[:ss")
            .appendFraction(ChronoField.NANO_OF_SECOND, 0, 9, true)
            .optionalEnd()
            .optionalEnd()
            .optionalEnd()
            .optionalStart()
            .appendOffsetId()
            .optionalEnd()
            .parseDefaulting(ChronoField.HOUR_OF_DAY, 0)
            .toFormatter(Locale.ROOT);

    private PruneTime() {}

    /** {@code zone} applies to a date without an offset. */
    static Instant parse(String text, Instant now, ZoneId zone) throws ApiException {
        if (UNIX.matcher(text).matches()) {
            return LogCalls.parseUnixTime(text);
        }
        if (!text.isEmpty() && AGE_PART.matcher(text).replaceAll("").isEmpty()) {
            return now.minusNanos((long) AGE_PART.matcher(text)
                    .results()
                    .mapToDouble(part -> Double.parseDouble(part.group(1)) * NANOS.getOrDefault(part.group(2), 0.0))
                    .sum());
        }
        try {
            var date = DATE.parse(text);
            return LocalDateTime.from(date)
                    .atZone(date.isSupported(ChronoField.OFFSET_SECONDS) ? ZoneOffset.from(date) : zone)
                    .toInstant();
        } catch (DateTimeException invalid) {
            throw ApiException.invalid(
                    "invalid filter 'until=" + text + "': use a duration such as 24h, a Unix time or an RFC 3339 date");
        }
    }
}
