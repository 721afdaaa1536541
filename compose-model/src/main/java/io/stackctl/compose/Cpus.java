package io.stackctl.compose;

import java.math.BigDecimal;
import java.util.Optional;
import java.util.regex.Pattern;

/** Parses CPU counts: decimal numbers with at most nine fractional digits. */
public final class Cpus {
    private static final Pattern NUMBER = Pattern.compile("[+]?([0-9]+\\.?[0-9]*|\\.[0-9]+)([eE][-+]?[0-9]{1,2})?");
    private static final int FRACTION_DIGITS = 9;

    private Cpus() {}

    public static Optional<BigDecimal> parse(String text) {
        return NUMBER.matcher(text).matches() ? Optional.of(new BigDecimal(text)) : Optional.empty();
    }

    /** Returns the value in nano-CPUs. */
    public static long nanos(String text) {
        return parse(text)
                .map(number -> number.movePointRight(FRACTION_DIGITS).longValue())
                .orElse(0L);
    }
}
