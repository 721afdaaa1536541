package io.stackctl.compose;

import io.stackctl.spec.Decimals;
import java.math.BigInteger;
import java.time.Duration;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Parses and prints durations in Go's format: {@code 1m30s}, {@code 1.5h}, {@code -5s}, {@code 0}. */
public final class GoDurations {
    private static final Pattern PART = Pattern.compile("(\\d++(?:\\.\\d*+)?|\\.\\d++)(ns|us|µs|μs|ms|s|m|h)");
    private static final BigInteger MAX_NANOS = BigInteger.valueOf(Long.MAX_VALUE);

    /** The maximum digits on each side of the point. More would overflow or be insignificant. */
    private static final int MAX_DIGITS = 40;

    private GoDurations() {}

    /** Returns the duration, or empty if the text is invalid or exceeds 292 years. */
    public static Optional<Duration> parse(String text) {
        boolean negative = text.startsWith("-");
        String body = negative || text.startsWith("+") ? text.substring(1) : text;
        if (body.equals("0")) {
            return Optional.of(Duration.ZERO);
        }
        Matcher matcher = PART.matcher(body);
        BigInteger nanos = BigInteger.ZERO;
        int end = 0;
        while (end < body.length()) {
            if (!matcher.region(end, body.length()).lookingAt()) {
                return Optional.empty();
            }
            nanos = nanos.add(nanos(matcher.group(1), unit(matcher.group(2))));
            end = matcher.end();
        }
        if (body.isEmpty() || nanos.compareTo(MAX_NANOS) > 0) {
            return Optional.empty();
        }
        return Optional.of(Duration.ofNanos(negative ? -nanos.longValue() : nanos.longValue()));
    }

    /** Truncates each component to whole nanoseconds, as Go does. */
    private static BigInteger nanos(String number, long unit) {
        int point = number.indexOf('.');
        var integerPart = point < 0 ? number : number.substring(0, point);
        var fraction = point < 0 ? "" : number.substring(point + 1, Math.min(number.length(), point + 1 + MAX_DIGITS));
        if (integerPart.length() > MAX_DIGITS) {
            return MAX_NANOS.add(BigInteger.ONE);
        }
        var digits = new BigInteger(integerPart + fraction).multiply(BigInteger.valueOf(unit));
        return fraction.isEmpty() ? digits : digits.divide(BigInteger.TEN.pow(fraction.length()));
    }

    /** Formats a duration as Go does: {@code 1m30s}, {@code 1.5s}, {@code 250ms}, {@code 0s}. */
    public static String print(Duration duration) {
        long nanos = Math.abs(duration.toNanos());
        String sign = duration.isNegative() ? "-" : "";
        if (nanos == 0) {
            return "0s";
        }
        if (nanos < 1_000) {
            return sign + nanos + "ns";
        }
        if (nanos < 1_000_000) {
            return sign + Decimals.print(nanos, 3) + "µs";
        }
        if (nanos < 1_000_000_000) {
            return sign + Decimals.print(nanos, 6) + "ms";
        }
        long minutes = nanos / 60_000_000_000L;
        String seconds = Decimals.print(nanos % 60_000_000_000L, 9) + "s";
        if (minutes == 0) {
            return sign + seconds;
        }
        long hours = minutes / 60;
        return sign + (hours == 0 ? "" : hours + "h") + minutes % 60 + "m" + seconds;
    }

    private static long unit(String name) {
        return switch (name) {
            case "ns" -> 1L;
            case "us", "µs", "μs" -> 1_000L;
            case "ms" -> 1_000_000L;
            case "s" -> 1_000_000_000L;
            case "m" -> 60_000_000_000L;
            default -> 3_600_000_000_000L;
        };
    }
}
