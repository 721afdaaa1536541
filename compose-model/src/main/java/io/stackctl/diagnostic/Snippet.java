package io.stackctl.diagnostic;

import io.stackctl.yaml.Span;

/**
 * A source line prepared for a terminal: control characters are replaced, and a long line is cropped around the
 * highlighted position.
 *
 * @param text the text to show
 * @param skipped the number of code points cropped from the start
 */
record Snippet(String text, int skipped) {
    private static final int MAX_WIDTH = 160;
    private static final int LEFT_CONTEXT = 60;

    static Snippet of(String line, int column) {
        int length = line.codePointCount(0, line.length());
        int from = length <= MAX_WIDTH ? 0 : Math.max(0, Math.min(column - 1, length) - LEFT_CONTEXT);
        int to = Math.min(length, from + MAX_WIDTH);
        String part = line.substring(line.offsetByCodePoints(0, from), line.offsetByCodePoints(0, to));
        return new Snippet(replaceControlCharacters(part).stripTrailing(), from);
    }

    /** Returns the offset of a source column in the shown text. */
    int offset(int column) {
        return Math.max(0, Math.min(column - 1 - skipped, MAX_WIDTH));
    }

    /** Returns the number of code points to highlight: at least one, and not past the end of the line. */
    int width(Span span) {
        int start = offset(span.column());
        int lineEnd = text.codePointCount(0, text.length());
        int end = span.endLine() > span.line() ? lineEnd : offset(span.endColumn());
        return Math.max(1, Math.min(end, lineEnd) - start);
    }

    static String replaceControlCharacters(String text) {
        StringBuilder out = new StringBuilder(text.length());
        text.codePoints().forEach(c -> {
            boolean control = Character.isISOControl(c) || Character.getType(c) == Character.FORMAT;
            out.appendCodePoint(c == '\t' ? ' ' : control ? '\uFFFD' : c);
        });
        return out.toString();
    }
}
