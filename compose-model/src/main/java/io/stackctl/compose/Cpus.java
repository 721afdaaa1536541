package io.stackctl.compose;

import java.math.BigDecimal;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Pattern;

/** Parses CPU counts: decimal numbers with at most nine fractional digits. */
public final class Cpus {
    private static final Pattern NUMBER = Pattern.compile("[+]?([0-9]+\\.?[0-9]*|\\.[0-9]+)([eE][-+]?[0-9]{1,2})?");
    private static final int DIGITS = 9;

    /** The minimum, 0.001 CPU, in nano-CPUs. */
    private static final long LEAST = 1_000_000;

    /** The common notation, parsed without BigDecimal, which takes 20 ms to initialize. */
    private static final Pattern PLAIN = Pattern.compile("([0-9]{1,6})(?:\\.([0-9]{0,9}))?");

    private Cpus() {}

    public static Optional<BigDecimal> parse(String text) {
        return NUMBER.matcher(text).matches() ? Optional.of(new BigDecimal(text)) : Optional.empty();
    }

    /** Returns whether the text is certainly a valid CPU count. A false result requires the full check. */
    static boolean isPlain(String text) {
        return PLAIN.matcher(text).matches() && nanos(text) >= LEAST;
    }

    /** Returns the value in nano-CPUs. */
    public static long nanos(String text) {
        var plain = PLAIN.matcher(text);
        if (plain.matches()) {
            var fraction = Objects.requireNonNullElse(plain.group(2), "");
            return Long.parseLong(plain.group(1) + fraction + "0".repeat(DIGITS - fraction.length()));
        }
        return parse(text)
                .map(number -> number.movePointRight(DIGITS).longValue())
                .orElse(0L);
    }
}
