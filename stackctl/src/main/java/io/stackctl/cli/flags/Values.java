package io.stackctl.cli.flags;

import io.stackctl.compose.Cpus;
import io.stackctl.compose.GoDurations;
import io.stackctl.compose.Sizes;
import java.math.BigInteger;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;

/** Parses flag values. Each error says what is expected. */
final class Values {
    private static final long MIN_MEMORY_BYTES = 4L << 20;
    private static final long MIN_NANO_CPUS = 1_000_000;
    private static final long MAX_NUMBER = 999_999_999_999_999_999L;

    private Values() {}

    static boolean parseBoolean(String text) throws FlagException {
        return switch (text.toLowerCase(Locale.ROOT)) {
            case "true", "t", "1" -> true;
            case "false", "f", "0" -> false;
            default -> throw new FlagException("expected true or false");
        };
    }

    static Duration duration(String text) throws FlagException {
        var duration = GoDurations.parse(text)
                .orElseThrow(() -> new FlagException("expected a duration such as 10s or 1m30s"));
        if (duration.isNegative()) {
            throw new FlagException("the duration must not be negative");
        }
        return duration;
    }

    /** Parses a health check duration, which is zero or at least a millisecond. */
    static Duration interval(String text) throws FlagException {
        var duration = duration(text);
        if (!duration.isZero() && duration.compareTo(Duration.ofMillis(1)) < 0) {
            throw new FlagException("must be 0 or at least 1ms");
        }
        return duration;
    }

    static int count(String text) throws FlagException {
        return (int) nonNegativeLong(text, Integer.MAX_VALUE);
    }

    static long nonNegativeLong(String text) throws FlagException {
        return nonNegativeLong(text, MAX_NUMBER);
    }

    private static long nonNegativeLong(String text, long max) throws FlagException {
        if (!text.matches("\\d+")) {
            throw new FlagException("expected a whole number, 0 or more");
        }
        if (new BigInteger(text).compareTo(BigInteger.valueOf(max)) > 0) {
            throw new FlagException("must be at most " + max);
        }
        return Long.parseLong(text);
    }

    static double ratio(String text) throws FlagException {
        if (!text.matches("\\d*\\.?\\d+") || Double.parseDouble(text) > 1) {
            throw new FlagException("expected a number from 0 to 1, such as 0.25");
        }
        return Double.parseDouble(text);
    }

    static long memory(String text) throws FlagException {
        long bytes = bytes(text);
        if (bytes != 0 && bytes < MIN_MEMORY_BYTES) {
            throw new FlagException("must be at least 4MiB");
        }
        return bytes;
    }

    static long bytes(String text) throws FlagException {
        return Sizes.parse(text).orElseThrow(() -> new FlagException("expected a size such as 64m or 1.5g"));
    }

    static long nanoCpus(String text) throws FlagException {
        if (Cpus.parse(text).isEmpty()) {
            throw new FlagException("expected a number of CPUs such as 0.5");
        }
        long nanos = Cpus.nanos(text);
        if (nanos != 0 && nanos < MIN_NANO_CPUS) {
            throw new FlagException("must be at least 0.001");
        }
        return nanos;
    }

    /** Parses an enum constant from its command-line spelling, such as {@code stop-first} for {@code STOP_FIRST}. */
    static <E extends Enum<E>> E keyword(String text, List<E> constants) throws FlagException {
        for (var constant : constants) {
            if (keyword(constant).equals(text)) {
                return constant;
            }
        }
        throw new FlagException(
                "must be one of " + constants.stream().map(Values::keyword).collect(Collectors.joining(", ")));
    }

    static String keyword(Enum<?> constant) {
        return constant.name().toLowerCase(Locale.ROOT).replace('_', '-');
    }
}
