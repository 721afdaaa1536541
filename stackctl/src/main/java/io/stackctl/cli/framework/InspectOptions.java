package io.stackctl.cli.framework;

import io.stackctl.cli.output.Output;
import io.stackctl.cli.output.Yaml;
import io.stackctl.template.GoTemplate;
import io.stackctl.template.Json;
import io.stackctl.template.Value;
import java.util.List;
import java.util.function.Function;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** The output options of inspect commands. */
public final class InspectOptions {
    @Mixin
    private final FormatOptions format = new FormatOptions();

    @Option(names = "-f", paramLabel = "FORMAT", description = "Shorthand for --format")
    private String shortFormat = "";

    @Option(names = "--pretty", description = "Print the information in a human friendly format")
    private boolean pretty;

    /** Rejects conflicting flags before any request is sent. */
    public void check() throws CommandException {
        format.format = format.format.isEmpty() ? shortFormat : format.format;
        if (pretty && !format.format.isEmpty()) {
            throw CommandException.error("--format is incompatible with human friendly format");
        }
        format.output();
    }

    /** {@code details} converts an object to a value tree; {@code prettyPrinter} renders it for {@code --pretty}. */
    public <T> String print(List<T> objects, Function<T, Value.Struct> details, Function<T, String> prettyPrinter)
            throws CommandException {
        if (pretty || format.format.equals("pretty")) {
            return String.join("\n", objects.stream().map(prettyPrinter).toList());
        }
        var values = new Value.Items(
                objects.stream().map(object -> (Value) details.apply(object)).toList());
        return switch (format.output()) {
            case Output.Yaml _ -> Yaml.write(values);
            case Output.JsonLines _ -> Json.compact(values) + "\n";
            case Output.Template(var text) -> applyTemplate(text, values);
            case Output.Table _, Output.Json _, Output.Raw _ -> Json.indented(values) + "\n";
        };
    }

    private static String applyTemplate(String text, Value.Items values) {
        var template = GoTemplate.parse(text);
        var out = new StringBuilder();
        values.items().forEach(value -> out.append(template.apply(value)).append('\n'));
        return out.toString();
    }
}
