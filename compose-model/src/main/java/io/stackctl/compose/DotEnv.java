package io.stackctl.compose;

import io.stackctl.diagnostic.Code;
import io.stackctl.yaml.Source;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

/**
 * Parses a {@code .env} file as {@code docker compose} does: {@code NAME=value} or {@code NAME: value}, with an
 * optional {@code export}. Single-quoted values are literal, double-quoted values support escapes such as {@code \\n},
 * and both may span lines. An unquoted value ends at a {@code #} that follows a space. Variables are interpolated
 * except in single quotes. A bare name takes its value from the outer environment.
 */
final class DotEnv {
    private static final String ESCAPES = "abfnrtv\\\"";
    private static final String ESCAPED = "\u0007\b\f\n\r\t\u000B\\\"";
    private static final int MAX_PROBLEMS = 100;

    private final String text;
    private final Function<String, Optional<String>> outer;
    private final Map<String, String> defined = new HashMap<>();
    private final List<Line> lines = new ArrayList<>();
    private final List<Problem> problems = new ArrayList<>();

    /** The file's text without values, which is safe to show in diagnostics. */
    private final StringBuilder redacted = new StringBuilder();

    /** The variables that the current statement has read. */
    private final List<String> references = new ArrayList<>();

    private int position;
    private int lineNumber = 1;

    private DotEnv(String text, Function<String, Optional<String>> outer) {
        this.text = text;
        this.outer = outer;
    }

    /** A variable. The value may be secret, so {@code toString} returns only the name. */
    record Line(String name, String value, int lineNumber, List<String> references) {
        @Override
        public String toString() {
            return name;
        }
    }

    /** An error or warning about the statement that starts on this line. */
    record Problem(Code code, int line, String message, String label) {}

    /**
     * @param source the file's text with the values removed, so that diagnostics can quote its lines without leaking
     *     secrets
     */
    record Parsed(Source source, List<Line> lines, List<Problem> problems) {}

    /**
     * Parses a whole file.
     *
     * @param outer outer variables, which take precedence over this file's variables during interpolation
     */
    static Parsed parse(int ordinal, String name, byte[] bytes, Function<String, Optional<String>> outer) {
        return switch (EnvText.decode(bytes)) {
            case EnvText.Undecodable(var line, var reason) -> {
                Problem problem = new Problem(Code.INVALID_ENV_FILE, line, reason, "this is not a valid text file");
                yield new Parsed(Source.of(ordinal, name, ""), List.of(), List.of(problem));
            }
            case EnvText.Decoded(var text) -> {
                DotEnv file = new DotEnv(text, outer);
                file.parse();
                yield new Parsed(Source.of(ordinal, name, file.redacted.toString()), file.lines, file.problems);
            }
        };
    }

    private void parse() {
        while (skipToStatement()) {
            statement();
        }
    }

    /** Skips blank lines and comments, and returns whether a statement follows. */
    private boolean skipToStatement() {
        while (position < text.length()) {
            char c = text.charAt(position);
            if (c == '#') {
                skipToLineEnd();
            } else if (isSpace(c) || c == '\n') {
                advance();
            } else {
                return true;
            }
        }
        return false;
    }

    private void statement() {
        int startLine = lineNumber;
        references.clear();
        if (text.startsWith("export", position) && position + 6 < text.length() && isSpace(text.charAt(position + 6))) {
            position += 6;
            skipSpaces();
        }
        int start = position;
        while (position < text.length() && (isNamePart(text.charAt(position)) || isSpace(text.charAt(position)))) {
            position++;
        }
        String name = text.substring(start, position).strip();
        boolean bareName = position == text.length() || text.charAt(position) == '\n';
        boolean validName = !name.isEmpty() && name.chars().noneMatch(c -> isSpace((char) c));
        if (!validName || !(bareName || text.charAt(position) == '=' || text.charAt(position) == ':')) {
            error(startLine, "this line does not start with a variable name", "write NAME=value, or quote the value");
            skipToLineEnd();
            return;
        }
        redacted.append(name);
        if (bareName) {
            outer.apply(name).ifPresent(value -> add(name, value, startLine));
            return;
        }
        redacted.append(text.charAt(position++));
        skipSpaces();
        value(startLine).ifPresent(value -> add(name, value, startLine));
    }

    private void add(String name, String value, int startLine) {
        defined.put(name, value);
        lines.add(new Line(name, value, startLine, List.copyOf(references)));
    }

    private Optional<String> value(int startLine) {
        char quote = position < text.length() ? text.charAt(position) : '\n';
        if (quote != '\'' && quote != '"') {
            int start = position;
            skipToLineEnd();
            String line = text.substring(start, position);
            int comment = line.indexOf(" #");
            int end = comment < 0 ? line.length() : comment;
            while (end > 0 && isSpace(line.charAt(end - 1))) {
                end--;
            }
            return interpolate(line.substring(0, end), startLine);
        }
        Optional<String> inner = quoted(quote);
        if (inner.isEmpty()) {
            error(startLine, "unterminated quoted value", "add the closing quote, or use the other kind of quotes");
            return Optional.empty();
        }
        skipSpaces();
        if (position < text.length() && text.charAt(position) != '\n' && text.charAt(position) != '#') {
            error(startLine, "unexpected text after the closing quote", "put the whole value inside the quotes");
            skipToLineEnd();
            return Optional.empty();
        }
        return quote == '\'' ? inner : interpolate(inner.get(), startLine);
    }

    /** Reads up to the next unescaped quote. */
    private Optional<String> quoted(char quote) {
        StringBuilder out = new StringBuilder();
        position++;
        while (position < text.length()) {
            char c = text.charAt(position);
            if (c == quote) {
                position++;
                return Optional.of(out.toString());
            }
            advance();
            if (c != '\\' || position == text.length()) {
                out.append(c);
            } else if (quote == '"') {
                escape(out);
            } else {
                out.append(text.charAt(position) == quote ? "" : "\\").append(text.charAt(position));
                advance();
            }
        }
        return Optional.empty();
    }

    /** Decodes an escape in double quotes. An unknown escape keeps its backslash. */
    private void escape(StringBuilder out) {
        char c = text.charAt(position);
        int escapeIndex = ESCAPES.indexOf(c);
        Optional<Character> octal = c == '0' ? octal() : Optional.empty();
        if (octal.isPresent()) {
            out.append(octal.get().charValue());
            position += 4;
            return;
        }
        if (escapeIndex >= 0) {
            out.append(ESCAPED.charAt(escapeIndex));
        } else {
            out.append(c == '$' ? '$' : '\\').append(c);
        }
        advance();
    }

    /** Decodes the three octal digits after the zero. */
    private Optional<Character> octal() {
        String digits = text.substring(position + 1, Math.min(position + 4, text.length()));
        return digits.matches("[0-3][0-7]{2}") ? Optional.of((char) Integer.parseInt(digits, 8)) : Optional.empty();
    }

    private Optional<String> interpolate(String value, int startLine) {
        Function<String, Optional<String>> variables = name -> {
            references.add(name);
            return outer.apply(name).or(() -> Optional.ofNullable(defined.get(name)));
        };
        return switch (DotEnvVariables.interpolate(value, variables)) {
            case Template.Interpolated(var replaced, var unset, var _) -> {
                unset.forEach(use -> addProblem(
                        Code.UNSET_VARIABLE,
                        startLine,
                        "variable `" + use.name() + "` is not set; defaulting to an empty string",
                        "for a literal dollar sign, write `$$` or put the value in single quotes"));
                yield Optional.of(replaced);
            }
            case Template.Malformed _ -> {
                error(
                        startLine,
                        "invalid variable reference after `$`",
                        "for a literal dollar sign, write `$$` or put the value in single quotes");
                yield Optional.empty();
            }
            case Template.Missing missing -> {
                String reason = missing.message().isEmpty() ? "" : ": " + missing.message();
                error(
                        startLine,
                        "required variable `" + missing.name() + "` has no value" + reason,
                        "set the variable");
                yield Optional.empty();
            }
        };
    }

    private void error(int line, String message, String label) {
        addProblem(Code.INVALID_ENV_FILE, line, message, label);
    }

    private void addProblem(Code code, int line, String message, String label) {
        if (problems.size() < MAX_PROBLEMS) {
            problems.add(new Problem(code, line, message, label));
        }
    }

    private void advance() {
        if (text.charAt(position++) == '\n') {
            lineNumber++;
            redacted.append('\n');
        }
    }

    private void skipToLineEnd() {
        int end = text.indexOf('\n', position);
        position = end < 0 ? text.length() : end;
    }

    private void skipSpaces() {
        while (position < text.length() && isSpace(text.charAt(position))) {
            position++;
        }
    }

    /** Returns whether the character is whitespace other than a line feed. */
    private static boolean isSpace(char c) {
        return c != '\n' && (Character.isWhitespace(c) || c == '\u0085' || c == '\u00A0');
    }

    private static boolean isNamePart(char c) {
        return Character.isLetterOrDigit(c) || "_.-[]".indexOf(c) >= 0;
    }
}
