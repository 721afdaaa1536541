package io.stackctl.yaml;

import java.math.BigDecimal;

/**
 * Prints floating point numbers as Go's {@code %v} does, so that a number used as a label or environment value gets the
 * same text as in Docker.
 */
final class GoNumbers {
    /** The exponent at which Go switches to scientific notation: {@code 1e+06}. */
    private static final int SCIENTIFIC_THRESHOLD = 6;

    private static final int MIN_PLAIN_EXPONENT = -4;

    private GoNumbers() {}

    static String print(double value) {
        if (Double.isNaN(value)) {
            return "NaN";
        }
        if (Double.isInfinite(value)) {
            return value > 0 ? "+Inf" : "-Inf";
        }
        if (value == 0) {
            return Double.compare(value, 0.0) < 0 ? "-0" : "0";
        }
        BigDecimal shortest = new BigDecimal(Double.toString(value)).stripTrailingZeros();
        int exponent = shortest.precision() - shortest.scale() - 1;
        if (exponent < MIN_PLAIN_EXPONENT || exponent >= SCIENTIFIC_THRESHOLD) {
            return scientific(shortest, exponent);
        }
        return shortest.toPlainString();
    }

    private static String scientific(BigDecimal value, int exponent) {
        String digits = value.unscaledValue().abs().toString();
        String mantissa = digits.length() == 1 ? digits : digits.charAt(0) + "." + digits.substring(1);
        String sign = value.signum() < 0 ? "-" : "";
        String power = Integer.toString(Math.abs(exponent));
        return sign + mantissa + "e" + (exponent < 0 ? "-" : "+") + (power.length() < 2 ? "0" + power : power);
    }
}
