package io.stackctl.compose;

import java.util.Arrays;

/**
 * Matches each <code>${</code> in a string with its closing brace. The matches are computed in one pass and shared with
 * substrings, so that the cost stays linear for long or deeply nested input.
 */
final class Braces {
    private final int[] openings;
    private final int[] closings;
    private final int offset;
    private final int lastClosing;

    /** Indexes refer to the whole string; the substring being queried starts at {@code offset}. */
    private Braces(int[] openings, int[] closings, int offset, int lastClosing) {
        this.openings = openings;
        this.closings = closings;
        this.offset = offset;
        this.lastClosing = lastClosing;
    }

    static Braces of(String text) {
        int lastClosing = text.lastIndexOf('}');
        int[] openings = new int[count(text, lastClosing)];
        int[] closings = new int[openings.length];
        int[] stack = new int[openings.length];
        int count = 0;
        int depth = 0;
        for (int i = text.indexOf('$'); i >= 0 && i <= lastClosing; i++) {
            char c = text.charAt(i);
            if (c == '$' && i + 1 < text.length() && text.charAt(i + 1) != '}') {
                i++;
                if (text.charAt(i) == '{') {
                    openings[count] = i;
                    closings[count] = -1;
                    stack[depth++] = count++;
                }
            } else if (c == '}' && depth > 0) {
                closings[stack[--depth]] = i;
            }
        }
        return new Braces(Arrays.copyOf(openings, count), closings, 0, lastClosing);
    }

    /** Returns an upper bound on the number of opening braces. */
    private static int count(String text, int lastClosing) {
        int count = 0;
        for (int i = text.indexOf("${"); i >= 0 && i <= lastClosing; i = text.indexOf("${", i + 2)) {
            count++;
        }
        return count;
    }

    /** Returns a view for the substring that starts at {@code index}. */
    Braces forSubstring(int index, String part) {
        return new Braces(openings, closings, offset + index, part.lastIndexOf('}'));
    }

    /** Returns the index of the matching closing brace, or -1 if there is none. */
    int closing(int opening) {
        int position = Arrays.binarySearch(openings, offset + opening);
        return position < 0 || closings[position] < 0 ? -1 : closings[position] - offset;
    }

    /** Returns whether there is a closing brace after this index. */
    boolean hasClosingAfter(int index) {
        return lastClosing > index;
    }
}
