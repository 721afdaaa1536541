package io.stackctl.cli.framework;

import io.stackctl.cli.output.WordWrap;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;
import picocli.CommandLine;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;

/** Lays out the text of {@code --help} as the Docker CLI does. */
public final class Help {
    private static final String INDENT = "  ";
    private static final String GAP = "   ";

    private final CommandSpec spec;
    private final int width;
    private final List<String> lines = new ArrayList<>();

    private record Row(String label, String description) {}

    private Help(CommandSpec spec, int width) {
        this.spec = spec;
        this.width = width;
    }

    /** Prints a command's help, wrapped to the width of the terminal. */
    public static void print(CommandContext context, CommandLine line) {
        context.print(of(line, TerminalWidth.ofOutput(context)));
    }

    public static String of(CommandLine line, int width) {
        var help = new Help(line.getCommandSpec(), width);
        help.write();
        return String.join("\n", help.lines) + "\n";
    }

    private void write() {
        var prefix = "Usage:  ";
        for (var form : HelpText.usage(spec)) {
            lines.addAll(WordWrap.hanging(prefix, form, width));
            prefix = " ".repeat(prefix.length());
        }
        paragraph(HelpText.oneLine(spec.usageMessage().description()));
        if (spec.parent() == null) {
            categories();
            table("Global Options", optionRows(HelpText.options(spec)));
            examples();
            return;
        }
        aliases();
        table(
                "Arguments",
                HelpText.arguments(spec).stream()
                        .map(argument -> new Row(argument.paramLabel(), HelpText.oneLine(argument.description())))
                        .toList());
        int labelWidth = labelWidth(optionRows(HelpText.ownOptions(spec)));
        HelpText.optionGroups(spec).forEach((heading, options) -> table(heading, optionRows(options), labelWidth));
        table("Commands", commands());
        examples();
        paragraph(
                spec.subcommands().isEmpty()
                        ? "Run 'stackctl --help' for the global options."
                        : "Run '" + spec.qualifiedName() + " COMMAND --help' for more information on a command.");
    }

    private void aliases() {
        if (spec.aliases().length > 0) {
            var parent = spec.parent().qualifiedName();
            var names = Stream.concat(Stream.of(spec.name()), Stream.of(spec.aliases()))
                    .map(name -> parent + " " + name)
                    .toList();
            heading("Aliases");
            lines.addAll(WordWrap.hanging(INDENT, String.join(", ", names), width));
        }
    }

    private void categories() {
        var all = commands();
        for (var category : CommandCategory.values()) {
            var rows = category.commands().stream()
                    .flatMap(name -> all.stream().filter(row -> row.label().equals(name)))
                    .toList();
            table(category.title(), rows, labelWidth(all));
        }
    }

    private List<Row> commands() {
        return spec.subcommands().values().stream()
                .distinct()
                .map(CommandLine::getCommandSpec)
                .filter(command -> !command.usageMessage().hidden())
                .map(command -> new Row(
                        command.name(), HelpText.oneLine(command.usageMessage().description())))
                .sorted(Comparator.comparing(Row::label))
                .toList();
    }

    /**
     * Returns a row for each option, indented so that the long names line up, whether or not an option also has a short name.
     */
    private static List<Row> optionRows(List<OptionSpec> options) {
        return options.stream()
                .map(option -> new Row(
                        (option.shortestName().startsWith("--") ? "    " : "") + HelpText.label(option),
                        HelpText.oneLine(option.description())))
                .toList();
    }

    /** Examples are not wrapped, so that they can be copied. */
    private void examples() {
        var examples = HelpText.examples(spec);
        if (!examples.isEmpty()) {
            heading("Examples");
            examples.forEach(example -> lines.add(INDENT + example));
        }
        paragraph(HelpText.notes(spec));
    }

    private void table(String heading, List<Row> rows) {
        table(heading, rows, labelWidth(rows));
    }

    /** A label that is wider than its column has its description on the next line. */
    private void table(String heading, List<Row> rows, int labelWidth) {
        if (!rows.isEmpty()) {
            heading(heading);
        }
        for (var row : rows) {
            var label = row.label();
            if (label.length() > labelWidth) {
                lines.add(INDENT + label);
                label = "";
            }
            var prefix = INDENT + label + " ".repeat(labelWidth - label.length()) + GAP;
            lines.addAll(WordWrap.hanging(prefix, row.description(), width));
        }
    }

    /** Labels take at most two fifths of the width. */
    private int labelWidth(List<Row> rows) {
        return rows.stream()
                .mapToInt(row -> row.label().length())
                .filter(length -> length <= width * 2 / 5)
                .max()
                .orElse(INDENT.length() + GAP.length());
    }

    private void heading(String heading) {
        lines.add("");
        lines.add(heading + ":");
    }

    private void paragraph(String text) {
        if (!text.isEmpty()) {
            lines.add("");
            lines.addAll(WordWrap.hanging("", text, width));
        }
    }
}
