package io.stackctl.cli.output;

import io.stackctl.template.GoTemplate;
import io.stackctl.template.Json;
import io.stackctl.template.TerminalText;
import io.stackctl.template.Value;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;

/** Prints rows in the requested output format. */
public final class Listing {
    private final Layout layout;
    private final Output output;
    private final boolean quiet;

    /** @param quiet Docker's {@code -q}; it affects only the default table and {@code raw} */
    public Listing(Layout layout, Output output, boolean quiet) {
        this.layout = layout;
        this.output = output;
        this.quiet = quiet;
    }

    /**
     * Returns the complete output, with a line break after every line.
     *
     * @throws io.stackctl.template.TemplateException if the user's template is invalid
     */
    public String print(List<Value.Struct> rows) {
        return switch (output) {
            case Output.Table(var template) ->
                quiet && template.isEmpty() ? lines(layout.quiet(), rows) : table(template, rows);
            case Output.Template(var text) -> lines(text, rows);
            case Output.Raw _ ->
                quiet
                        ? lines(rawQuiet(), rows)
                        : lines(
                                layout.raw(),
                                rows.stream().map(Listing::singleLines).toList());
            case Output.JsonLines _ -> lines("{{json .}}", rows);
            case Output.Json _ -> Json.indented(items(rows)) + "\n";
            case Output.Yaml _ -> Yaml.write(items(rows));
        };
    }

    private Value items(List<Value.Struct> rows) {
        if (quiet) {
            var template = GoTemplate.parse(layout.quiet());
            return Value.of(rows.stream().map(template::apply).toList());
        }
        return new Value.Items(List.copyOf(rows));
    }

    private String rawQuiet() {
        return layout.raw().lines().findFirst().orElse("") + "\n";
    }

    private String table(Optional<String> template, List<Value.Struct> rows) {
        var parsed = GoTemplate.parse(unescaped(template.orElse(layout.table())));
        var text = new StringBuilder();
        var first = rows.isEmpty()
                ? new LinkedHashMap<String, Value>()
                : rows.getFirst().fields();
        text.append(parsed.applyToHeaders(layout.headerRow(first))).append('\n');
        rows.forEach(row -> text.append(parsed.apply(singleLines(row))).append('\n'));
        return TabAligner.align(text.toString());
    }

    /** Escapes line breaks and tabs in the values, which would otherwise start a new row or column. */
    private static Value.Struct singleLines(Value.Struct row) {
        var fields = new LinkedHashMap<>(row.fields());
        fields.replaceAll((_, value) -> singleLine(value));
        return new Value.Struct(fields, row.shape());
    }

    private static Value singleLine(Value value) {
        return switch (value) {
            case Value.Text(var text) -> Value.of(TerminalText.singleLine(text));
            case Value.Method(var call) -> new Value.Method(argument -> singleLine(call.apply(argument)));
            default -> value;
        };
    }

    private static String lines(String template, List<Value.Struct> rows) {
        var parsed = GoTemplate.parse(unescaped(template));
        var text = new StringBuilder();
        rows.forEach(row -> text.append(parsed.apply(row)).append('\n'));
        return text.toString();
    }

    /** Expands escape sequences, because a shell-quoted template contains a backslash and a letter instead of a tab. */
    private static String unescaped(String template) {
        return template.strip().replace("\\t", "\t").replace("\\n", "\n");
    }
}
