package io.stackctl.compose;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Parses a file of {@code NAME=value} lines. Values are literal: quotes, variables and trailing comments have no
 * special meaning. Empty lines and lines that start with {@code #} are skipped.
 */
public final class EnvFile {
    /** The maximum line length, the same as Docker's. */
    private static final int MAX_LINE_LENGTH = 64 << 10;

    private EnvFile() {}

    /** The result of parsing a file. */
    public sealed interface Result {}

    /** The lines that define variables. */
    public record Parsed(List<Line> lines) implements Result {}

    /** A parse error at a 1-based line number. */
    public record Invalid(int line, String reason) implements Result {}

    /**
     * A variable. The value may be secret, so {@code toString} returns only the name.
     *
     * @param number the 1-based line number
     */
    public record Line(String name, Optional<String> value, int number) {

        @Override
        public String toString() {
            return name;
        }
    }

    /** Reads the whole file. */
    public static Result parse(byte[] bytes) {
        return switch (EnvText.decode(bytes)) {
            case EnvText.Undecodable(var line, var reason) -> new Invalid(line, reason);
            case EnvText.Decoded(var text) -> parse(text);
        };
    }

    private static Result parse(String text) {
        List<Line> parsed = new ArrayList<>();
        String[] lines = text.split("\n", -1);
        for (int i = 0; i < lines.length; i++) {
            String line = lines[i];
            if (line.length() >= MAX_LINE_LENGTH) {
                return new Invalid(i + 1, "the line is longer than 64 KiB");
            }
            String content = line.stripLeading();
            if (content.isEmpty() || content.startsWith("#")) {
                continue;
            }
            int separator = content.indexOf('=');
            String name = separator < 0 ? content : content.substring(0, separator);
            if (name.isEmpty()) {
                return new Invalid(i + 1, "no variable name before `=`");
            }
            if (name.chars().anyMatch(Character::isWhitespace)) {
                // Quote the name in the error only if it looks like a name. Any other text could be part of a secret
                // value, such as the second line of a private key.
                boolean printable = separator >= 0 && name.matches("(export\\s+)?[\\w.-]+\\s*");
                return new Invalid(
                        i + 1,
                        printable
                                ? "the variable name `" + name + "` contains whitespace"
                                : "the line is not in `NAME=value` format");
            }
            parsed.add(new Line(
                    name, separator < 0 ? Optional.empty() : Optional.of(content.substring(separator + 1)), i + 1));
        }
        return new Parsed(List.copyOf(parsed));
    }
}
