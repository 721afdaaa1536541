package io.stackctl.cli.output;

import java.util.ArrayList;
import java.util.List;
import java.util.OptionalInt;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/**
 * Chooses the few lines of a program's output that say why it failed.
 *
 * <p>Programs print the error before a trace, after it, or before their shutdown messages. So the excerpt is built
 * around the last line that names an error. If no recent line does, the excerpt is the end of the output.
 */
public final class LogExcerpt {
    /** A program that wrote more messages than this after an error has survived it. */
    private static final int MAX_MESSAGES_AFTER_ERROR = 20;

    private static final String OMISSION = "[...] ";
    private static final Pattern COLOR = Pattern.compile("\\e\\[[0-9;]*m");

    /** A severity or an exception's type that labels a line. The word "error" in a sentence is not enough. */
    private static final Pattern ERROR = Pattern.compile(String.join(
            "|",
            "\\b(ERROR|FATAL|PANIC|SEVERE|CRITICAL)\\b",
            "(?i:\\b(error|fatal|panic|emerg)[:\\]])",
            "(?i:(level|severity)\"?[=:] ?\"?(error|fatal|panic))",
            "(Error|Exception)(:| \\[|\\)?$)",
            "^(Exception in|Caused by:) ",
            "\\([A-Z]\\w*::[\\w:]+\\)$"));

    /** Indented lines are mostly frames, source code and fields, which mention errors without reporting one. */
    private static final Pattern NESTED_ERROR = Pattern.compile("(Error|Exception): \\S");

    private final List<String> lines;

    private LogExcerpt(List<String> lines) {
        this.lines = lines;
    }

    /**
     * Returns at most {@code limit} lines in their order, without colors. A line that follows omitted ones is marked.
     * Other control characters remain, for the terminal or the page to escape.
     */
    public static List<String> of(List<String> output, int limit) {
        List<String> lines = output.stream()
                .map(line -> COLOR.matcher(line).replaceAll("").stripTrailing())
                .filter(line -> line.codePoints().anyMatch(Character::isLetterOrDigit))
                .toList();
        return new LogExcerpt(lines).choose(limit);
    }

    private List<String> choose(int limit) {
        OptionalInt error = lastError();
        if (error.isEmpty()) {
            return List.copyOf(lines.subList(Math.max(0, lines.size() - limit), lines.size()));
        }
        var excerpt = new ArrayList<String>();
        List<Integer> chosen = byImportance(error.getAsInt()).stream()
                .distinct()
                .limit(limit)
                .sorted()
                .toList();
        for (int index : chosen) {
            boolean followsGap = !excerpt.isEmpty() && !chosen.contains(index - 1);
            excerpt.add(followsGap ? OMISSION + lines.get(index).strip() : lines.get(index));
        }
        return List.copyOf(excerpt);
    }

    private OptionalInt lastError() {
        int messages = 0;
        for (int index = lines.size() - 1; index >= 0 && messages <= MAX_MESSAGES_AFTER_ERROR; index--) {
            if (isError(index)) {
                return OptionalInt.of(index);
            }
            messages += isTrace(index) ? 0 : 1;
        }
        return OptionalInt.empty();
    }

    /** The error, the last line, the errors that are chained to it, and then the lines after and before it. */
    private List<Integer> byImportance(int error) {
        var order = new ArrayList<>(List.of(error));
        // The real reason may be a last message that has no label. A line that starts with a tab is only a frame.
        if (!lines.getLast().startsWith("\t")) {
            order.add(lines.size() - 1);
        }
        before(error)
                .takeWhile(index -> isTrace(index) || isError(index))
                .filter(this::isError)
                .forEach(order::add);
        IntStream.range(error, lines.size()).forEach(order::add);
        before(error).forEach(order::add);
        return order;
    }

    private static IntStream before(int line) {
        return IntStream.iterate(line - 1, index -> index >= 0, index -> index - 1);
    }

    private boolean isError(int index) {
        return (isIndented(index) ? NESTED_ERROR : ERROR)
                .matcher(lines.get(index))
                .find();
    }

    /** A trace consists of indented lines and their headings. */
    private boolean isTrace(int index) {
        return isIndented(index) || isIndented(index + 1) || lines.get(index).endsWith(":");
    }

    private boolean isIndented(int index) {
        return index < lines.size() && Character.isWhitespace(lines.get(index).charAt(0));
    }
}
