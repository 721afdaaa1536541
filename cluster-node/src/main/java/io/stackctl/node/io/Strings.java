package io.stackctl.node.io;

/** Limits the length of text from external sources. */
public final class Strings {
    private Strings() {}

    /** Truncates the text if it is too long, without splitting a surrogate pair. */
    public static String truncate(String text, int maxLength) {
        if (text.length() <= maxLength) {
            return text;
        }
        int end = maxLength - 1;
        return text.substring(0, Character.isHighSurrogate(text.charAt(end - 1)) ? end - 1 : end) + "…";
    }
}
