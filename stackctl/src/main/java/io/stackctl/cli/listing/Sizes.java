package io.stackctl.cli.listing;

import java.math.BigDecimal;
import java.math.RoundingMode;

/** Formats memory sizes in human-readable form. */
public final class Sizes {
    private static final String[] UNITS = {"B", "KiB", "MiB", "GiB", "TiB", "PiB"};
    private static final BigDecimal STEP = BigDecimal.valueOf(1024);
    private static final int DIGITS = 3;

    private Sizes() {}

    /** Formats a size such as {@code 64MiB}, with at most three decimal places. */
    static String binary(long bytes) {
        return binary(bytes, DIGITS);
    }

    public static String binary(long bytes, int digits) {
        var amount = BigDecimal.valueOf(bytes);
        int unit = 0;
        while (unit < UNITS.length - 1 && amount.compareTo(STEP) >= 0) {
            amount = amount.divide(STEP);
            unit++;
        }
        return amount.setScale(digits, RoundingMode.HALF_UP)
                        .stripTrailingZeros()
                        .toPlainString()
                + UNITS[unit];
    }
}
