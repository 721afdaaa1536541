package io.stackctl.spec;

/** Formats fixed-point numbers. Avoids {@code BigDecimal}, which adds 20 ms to the CLI's startup time. */
public final class Decimals {
    private Decimals() {}

    /** For example, {@code 1500} with three decimal places is printed as {@code 1.5}. */
    public static String print(long number, int places) {
        var digits = Long.toUnsignedString(Math.abs(number));
        var padded = "0".repeat(Math.max(0, places + 1 - digits.length())) + digits;
        int point = padded.length() - places;
        int end = padded.length();
        while (end > point && padded.charAt(end - 1) == '0') {
            end--;
        }
        return (number < 0 ? "-" : "")
                + padded.substring(0, point)
                + (end > point ? "." + padded.substring(point, end) : "");
    }
}
