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
    private final int last;

    /** Indexes refer to the whole string; the substring being queried starts at {@code offset}. */
    private Braces(int[] openings, int[] closings, int offset, int last) {
        this.openings = openings;
        this.closings = closings;
        this.offset = offset;
        this.last = last;
    }

    static Braces of(String text) {
        int last = text.lastIndexOf('}');
        int[] openings = new int[count(text, last)];
        int[] closings = new int[openings.length];
        int[] open = new int[openings.length];
        int found = 0;
        int depth = 0;
        for (int i = text.indexOf('$'); i >= 0 && i <= last; i++) {
            char c = text.charAt(i);
            if (c == '$' && i + 1 < text.length() && text.charAt(i + 1) != '}') {
                i++;
                if (text.charAt(i) == '{') {
                    openings[found] = i;
                    closings[found] = -1;
                    open[depth++] = found++;
                }
            } else if (c == '}' && depth > 0) {
                closings[open[--depth]] = i;
            }
        }
        return new Braces(Arrays.copyOf(openings, found), closings, 0, last);
    }

    /** Returns an upper bound on the number of opening braces. */
    private static int count(String text, int last) {
        int count = 0;
        for (int i = text.indexOf("${"); i >= 0 && i <= last; i = text.indexOf("${", i + 2)) {
            count++;
        }
        return count;
    }

    /** Returns a view for the substring that starts at {@code index}. */
    Braces within(int index, String part) {
        return new Braces(openings, closings, offset + index, part.lastIndexOf('}'));
    }

    /** Returns the index of the matching closing brace, or -1 if there is none. */
    int closing(int opening) {
        int at = Arrays.binarySearch(openings, offset + opening);
        return at < 0 || closings[at] < 0 ? -1 : closings[at] - offset;
    }

    /** Returns whether there is a closing brace after this index. */
    boolean anyAfter(int index) {
        return last > index;
    }
}
