package io.stackctl.compose;

/** Scans variable names: ASCII letters, digits and {@code _}, not starting with a digit. */
final class VariableName {
    private VariableName() {}

    /** Returns the index after the name that begins at {@code start}, or {@code start} if there is no name. */
    static int end(String text, int start) {
        int end = start;
        while (end < text.length() && isPart(text.charAt(end)) && !(end == start && isDigit(text.charAt(end)))) {
            end++;
        }
        return end;
    }

    private static boolean isPart(char c) {
        return c == '_' || isDigit(c) || (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z');
    }

    private static boolean isDigit(char c) {
        return c >= '0' && c <= '9';
    }
}
