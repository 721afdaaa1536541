package io.stackctl.cli.output;

import java.util.Comparator;
import java.util.function.Function;

/** Natural sort order: {@code web-2} before {@code web-10}. Digits sort before other characters. */
public final class NaturalOrder implements Comparator<String> {
    public static final NaturalOrder COMPARATOR = new NaturalOrder();

    /**
     * Compares by name. Avoids {@code Comparator.comparing}, whose lambdas are not in the AOT cache and cost short
     * commands a few milliseconds.
     */
    public static <T> Comparator<T> by(Function<T, String> name) {
        return (left, right) -> COMPARATOR.compare(name.apply(left), name.apply(right));
    }

    private NaturalOrder() {}

    @Override
    public int compare(String a, String b) {
        int i = 0;
        int j = 0;
        while (i < a.length() && j < b.length()) {
            boolean digit = isDigit(a.charAt(i));
            if (digit != isDigit(b.charAt(j))) {
                return digit ? -1 : 1;
            }
            if (!digit) {
                if (a.charAt(i) != b.charAt(j)) {
                    return Character.compare(a.charAt(i), b.charAt(j));
                }
                i++;
                j++;
                continue;
            }
            int endA = endOfNumber(a, i);
            int endB = endOfNumber(b, j);
            int order = compareNumbers(a.substring(i, endA), b.substring(j, endB));
            if (order != 0) {
                return order;
            }
            i = endA;
            j = endB;
        }
        return Integer.compare(a.length() - i, b.length() - j);
    }

    /** If two numbers are equal, the number with fewer leading zeros sorts first. */
    private static int compareNumbers(String a, String b) {
        String left = a.replaceFirst("^0+", "");
        String right = b.replaceFirst("^0+", "");
        if (left.length() != right.length()) {
            return Integer.compare(left.length(), right.length());
        }
        int order = left.compareTo(right);
        return order != 0 ? order : Integer.compare(a.length(), b.length());
    }

    private static int endOfNumber(String text, int from) {
        int end = from;
        while (end < text.length() && isDigit(text.charAt(end))) {
            end++;
        }
        return end;
    }

    private static boolean isDigit(char character) {
        return character >= '0' && character <= '9';
    }
}
