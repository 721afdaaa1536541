package io.stackctl.yaml;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * A source text and its display name.
 *
 * <p>Sources are compared by identity: a file specified twice is two sources.
 */
public final class Source {
    /** The distance in code points between cached indexes. */
    private static final int CHECKPOINT_INTERVAL = 256;

    private final int ordinal;
    private final String name;
    private final List<String> lines;

    /**
     * For each line that contains surrogate pairs, the char index of every {@code CHECKPOINT_INTERVAL}th code point. In other lines,
     * columns map directly to indexes.
     */
    private final Map<Integer, int[]> steps = new HashMap<>();

    private Source(int ordinal, String name, List<String> lines) {
        this.ordinal = ordinal;
        this.name = name;
        this.lines = lines;
        for (int i = 0; i < lines.size(); i++) {
            if (hasSurrogates(lines.get(i))) {
                steps.put(i + 1, steps(lines.get(i)));
            }
        }
    }

    /**
     * Creates a source.
     *
     * @param ordinal the position of this source among the files that are loaded together; the primary sort key for
     *     diagnostics
     * @param name the name that the user specified, such as {@code docker-compose.yml}
     */
    public static Source of(int ordinal, String name, String text) {
        return new Source(ordinal, name, split(text));
    }

    public int ordinal() {
        return ordinal;
    }

    public String name() {
        return name;
    }

    /** The line without its break; empty when the text has no such line. Lines count from 1. */
    public String line(int number) {
        return number >= 1 && number <= lines.size() ? lines.get(number - 1) : "";
    }

    /** Converts a column in code points to a char index, clamped to the end of the line. */
    public int index(int line, int column) {
        String text = line(line);
        int[] checkpoints = steps.get(line);
        if (checkpoints == null) {
            return Math.min(column - 1, text.length());
        }
        int step = Math.min((column - 1) / CHECKPOINT_INTERVAL, checkpoints.length - 1);
        int index = checkpoints[step];
        for (int remaining = column - 1 - step * CHECKPOINT_INTERVAL;
                remaining > 0 && index < text.length();
                remaining--) {
            index += Character.charCount(text.codePointAt(index));
        }
        return index;
    }

    public int lineCount() {
        return lines.size();
    }

    /** Returns the start of the source, for errors without a more precise position. */
    public Span start() {
        return Span.at(this, 1, 1);
    }

    @Override
    public String toString() {
        return name;
    }

    private static int[] steps(String text) {
        int[] steps = new int[text.length() / CHECKPOINT_INTERVAL + 1];
        int count = 0;
        int index = 0;
        for (int point = 0; index < text.length(); point++) {
            if (point % CHECKPOINT_INTERVAL == 0) {
                steps[count++] = index;
            }
            index += Character.charCount(text.codePointAt(index));
        }
        return Arrays.copyOf(steps, count);
    }

    private static boolean hasSurrogates(String text) {
        for (int i = 0; i < text.length(); i++) {
            if (Character.isSurrogate(text.charAt(i))) {
                return true;
            }
        }
        return false;
    }

    private static List<String> split(String text) {
        List<String> lines = new ArrayList<>();
        int from = 0;
        for (int i = 0; i < text.length(); i++) {
            char c = text.charAt(i);
            if (c == '\n' || c == '\r') {
                lines.add(text.substring(from, i));
                if (c == '\r' && i + 1 < text.length() && text.charAt(i + 1) == '\n') {
                    i++;
                }
                from = i + 1;
            }
        }
        lines.add(text.substring(from));
        return List.copyOf(lines);
    }
}
