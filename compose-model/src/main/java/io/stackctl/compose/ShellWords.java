package io.stackctl.compose;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * Splits a command line into words like a POSIX shell, without expansion. Single quotes preserve everything, a
 * backslash elsewhere escapes the next character, and a word that starts with {@code #} starts a comment.
 */
public final class ShellWords {
    private final String text;
    private final List<String> words = new ArrayList<>();
    private final StringBuilder word = new StringBuilder();
    private int position;

    private ShellWords(String text) {
        this.text = text;
    }

    /** Returns the words, or empty if a quote or escape is unterminated. */
    public static Optional<List<String>> split(String text) {
        ShellWords words = new ShellWords(text);
        return words.readAll() ? Optional.of(List.copyOf(words.words)) : Optional.empty();
    }

    /** Returns a command line in which a POSIX shell finds exactly these words. */
    public static String join(List<String> words) {
        return words.stream()
                .map(word -> word.matches("[\\w@%+:,./-]+") ? word : "'" + word.replace("'", "'\\''") + "'")
                .collect(Collectors.joining(" "));
    }

    private boolean readAll() {
        while (position < text.length()) {
            char c = text.charAt(position);
            if (isBlank(c)) {
                position++;
            } else if (c == '#') {
                skipComment();
            } else if (!readWord()) {
                return false;
            }
        }
        return true;
    }

    private void skipComment() {
        while (position < text.length() && text.charAt(position) != '\n') {
            position++;
        }
    }

    private boolean readWord() {
        word.setLength(0);
        while (position < text.length() && !isBlank(text.charAt(position))) {
            char c = text.charAt(position++);
            boolean terminated = switch (c) {
                case '\'' -> readQuoted('\'', false);
                case '"' -> readQuoted('"', true);
                case '\\' -> readEscaped();
                default -> {
                    word.append(c);
                    yield true;
                }
            };
            if (!terminated) {
                return false;
            }
        }
        words.add(word.toString());
        return true;
    }

    private boolean readQuoted(char quote, boolean escapes) {
        while (position < text.length()) {
            char c = text.charAt(position++);
            if (c == quote) {
                return true;
            }
            if (c == '\\' && escapes) {
                if (!readEscaped()) {
                    return false;
                }
            } else {
                word.append(c);
            }
        }
        return false;
    }

    private boolean readEscaped() {
        if (position >= text.length()) {
            return false;
        }
        word.append(text.charAt(position++));
        return true;
    }

    private static boolean isBlank(char c) {
        return c == ' ' || c == '\t' || c == '\r' || c == '\n';
    }
}
