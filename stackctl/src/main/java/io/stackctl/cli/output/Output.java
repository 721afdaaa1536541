package io.stackctl.cli.output;

import java.util.Optional;

/** The output format of a list, selected with Docker's {@code --format} or stackctl's {@code -o}. */
public sealed interface Output {
    /** A table with the layout's default columns or the template's columns. */
    record Table(Optional<String> template) implements Output {}

    /** A template applied to each row, followed by a line break. */
    record Template(String text) implements Output {}

    /** Docker's {@code raw} format: one line per field. */
    record Raw() implements Output {}

    /** One JSON object per line, as Docker prints it. */
    record JsonLines() implements Output {}

    /** One JSON document. */
    record Json() implements Output {}

    /** One YAML document. */
    record Yaml() implements Output {}

    /** Parses the value of Docker's {@code --format}. An empty value selects the default table. */
    static Output ofFormat(String format) {
        if (format.isEmpty() || format.equals("table")) {
            return new Table(Optional.empty());
        }
        if (format.startsWith("table ")) {
            return new Table(Optional.of(format.substring("table ".length())));
        }
        return switch (format) {
            case "json" -> new JsonLines();
            case "raw" -> new Raw();
            default -> new Template(format);
        };
    }
}
