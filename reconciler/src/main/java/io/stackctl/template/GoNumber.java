package io.stackctl.template;

import java.math.BigDecimal;

/** Formats floating-point numbers as Go does. */
final class GoNumber {
    private static final double EXPONENT_NOTATION_FROM = 1e21;
    private static final double EXPONENT_NOTATION_BELOW = 1e-4;

    private GoNumber() {}

    /**
     * Returns the shortest text that parses back to the same number. Uses an exponent only for very large or very small
     * numbers.
     */
    static String text(double number) {
        double size = Math.abs(number);
        if (size == 0 || (size >= EXPONENT_NOTATION_BELOW && size < EXPONENT_NOTATION_FROM)) {
            return new BigDecimal(Double.toString(number)).stripTrailingZeros().toPlainString();
        }
        return Double.toString(number).replace(".0E", "E").replace("E", "e").replaceFirst("e(\\d)", "e+$1");
    }
}
