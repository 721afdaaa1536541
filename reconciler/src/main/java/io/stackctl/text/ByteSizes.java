package io.stackctl.text;

import java.math.BigDecimal;
import java.math.RoundingMode;
import java.util.List;
import java.util.Locale;

/** Formats byte counts in binary units. */
public final class ByteSizes {
    private static final List<String> UNITS = List.of("B", "KiB", "MiB", "GiB", "TiB", "PiB");
    private static final int STEP = 1024;
    private static final int DEFAULT_DIGITS = 3;

    private ByteSizes() {}

    /** Such as {@code 1.5GiB}, with at most three decimal places. */
    public static String rounded(long bytes) {
        return rounded(bytes, DEFAULT_DIGITS);
    }

    public static String rounded(long bytes, int digits) {
        var amount = BigDecimal.valueOf(bytes);
        var step = BigDecimal.valueOf(STEP);
        int unit = 0;
        while (unit < UNITS.size() - 1 && amount.compareTo(step) >= 0) {
            amount = amount.divide(step);
            unit++;
        }
        return amount.setScale(digits, RoundingMode.HALF_UP)
                        .stripTrailingZeros()
                        .toPlainString()
                + UNITS.get(unit);
    }

    /** In the largest unit that divides the count, such as {@code 1536MiB}, so that different sizes never look equal. */
    public static String exact(long bytes) {
        long count = bytes;
        int unit = 0;
        while (count != 0 && count % STEP == 0 && unit < UNITS.size() - 1) {
            count /= STEP;
            unit++;
        }
        return count + UNITS.get(unit);
    }

    /** An amount of memory for a message, such as {@code 512 MiB} or {@code 1.5 GiB}. */
    public static String memory(long bytes) {
        double mebibytes = Math.max(0, bytes) / ((double) STEP * STEP);
        return mebibytes >= STEP
                ? String.format(Locale.ROOT, "%.1f GiB", mebibytes / STEP)
                : String.format(Locale.ROOT, "%.0f MiB", mebibytes);
    }
}
