package io.stackctl.template;

import java.util.List;
import java.util.regex.Pattern;

/**
 * Escapes untrusted text for a terminal or a CI log. Escapes use JSON's notation, so an escaped JSON document, or a double-quoted YAML
 * scalar, still has the same value.
 */
public final class TerminalText {
    private static final char ESCAPE = 0x1b;

    /** Select Graphic Rendition: sets only colors and text attributes. */
    private static final Pattern COLOR = Pattern.compile("\\x1b\\[[0-9;:]{0,64}m");

    private static final List<String> RESETS = List.of(ESCAPE + "[0m", ESCAPE + "[m");

    private TerminalText() {}

    /** Escapes control characters and CI runner commands. Line breaks and tabs are kept. */
    public static String escape(String text) {
        return escapeCommands(escapeControls(text, false));
    }

    /** Like {@link #escape}, but keeps sequences that only set colors. */
    public static String escapeKeepingColours(String text) {
        return escapeCommands(escapeControls(text, true));
    }

    /** Ends the colors and attributes that the line leaves on, such as "conceal", so that they affect no other line. */
    public static String resetColors(String line) {
        boolean leftOn = false;
        for (var sequences = COLOR.matcher(line); sequences.find(); ) {
            leftOn = !RESETS.contains(sequences.group());
        }
        if (!leftOn) {
            return line;
        }
        int end = line.length() - (line.endsWith("\r\n") ? 2 : line.endsWith("\n") ? 1 : 0);
        return line.substring(0, end) + RESETS.getFirst() + line.substring(end);
    }

    /** Escapes control characters only. Line breaks and tabs are kept. */
    public static String escapeControls(String text) {
        return escapeControls(text, false);
    }

    /** For one field of a line, such as a table cell: also escapes what would break, shift or reorder the line. */
    public static String singleLine(String text) {
        var out = new StringBuilder(text.length());
        for (int i = 0; i < text.length(); i++) {
            char c = text.charAt(i);
            if (c == '\n' || c == '\t') {
                out.append(c == '\n' ? "\\n" : "\\t");
            } else if (Character.isISOControl(c) || isLayoutControl(c)) {
                appendEscaped(out, c);
            } else {
                out.append(c);
            }
        }
        return out.toString();
    }

    /** Unicode's line and paragraph separators, and its bidirectional overrides and isolates. */
    private static boolean isLayoutControl(char c) {
        return (c >= 0x2028 && c <= 0x202e) || (c >= 0x2066 && c <= 0x2069);
    }

    private static String escapeControls(String text, boolean keepColors) {
        var out = new StringBuilder();
        int copied = 0;
        for (int i = 0; i < text.length(); i++) {
            char c = text.charAt(i);
            boolean allowed = !Character.isISOControl(c)
                    || c == '\n'
                    || c == '\t'
                    || text.startsWith("\r\n", i)
                    || (keepColors
                            && c == ESCAPE
                            && COLOR.matcher(text).region(i, text.length()).lookingAt());
            if (!allowed) {
                appendEscaped(out.append(text, copied, i), c);
                copied = i + 1;
            }
        }
        return copied == 0 ? text : out.append(text, copied, text.length()).toString();
    }

    /**
     * Escapes CI runner commands only. GitHub reads {@code ::name::} at the start of a line and {@code ##[name]} anywhere in it; Azure
     * Pipelines and TeamCity have variants of the latter.
     */
    public static String escapeCommands(String text) {
        var plain = text.replace("##[", "#\\u0023[")
                .replace("##vso[", "#\\u0023vso[")
                .replace("##teamcity[", "#\\u0023teamcity[");
        var out = new StringBuilder();
        int copied = 0;
        for (int index = plain.indexOf("::"); index >= 0; index = plain.indexOf("::", index + 2)) {
            if (startsLine(plain, index) && isClosedOnItsLine(plain, index + 2)) {
                appendEscaped(out.append(plain, copied, index), ':');
                copied = index + 1;
            }
        }
        return copied == 0 ? plain : out.append(plain, copied, plain.length()).toString();
    }

    /**
     * Whether only white space precedes the index on its line. A CI runner trims that before it looks for a command.
     */
    private static boolean startsLine(String text, int index) {
        for (int i = index - 1; i >= 0 && !isLineBreak(text.charAt(i)); i--) {
            char c = text.charAt(i);
            if (!Character.isWhitespace(c) && !Character.isSpaceChar(c) && c != 0x85) {
                return false;
            }
        }
        return true;
    }

    /**
     * Whether a letter and then a closing {@code ::} follow on the same line. This distinguishes a CI runner command
     * from an IPv6 address such as {@code ::1}.
     */
    private static boolean isClosedOnItsLine(String text, int from) {
        for (int i = from; i < text.length() && !isLineBreak(text.charAt(i)); i++) {
            if (text.startsWith("::", i)) {
                return Character.isLetter(text.charAt(from));
            }
        }
        return false;
    }

    private static boolean isLineBreak(char c) {
        return c == '\n' || c == '\r';
    }

    private static void appendEscaped(StringBuilder out, char c) {
        var digits = Integer.toHexString(c);
        out.append("\\u").append("0".repeat(4 - digits.length())).append(digits);
    }

    /** Returns at most {@code length} characters, the last of which is an ellipsis if any are left out. */
    public static String shorten(String text, int length) {
        return text.codePointCount(0, text.length()) <= length
                ? text
                : text.substring(0, text.offsetByCodePoints(0, length - 1)) + "…";
    }
}
