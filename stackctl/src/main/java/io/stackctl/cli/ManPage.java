package io.stackctl.cli;

import io.stackctl.cli.framework.HelpText;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import picocli.CommandLine;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.OptionSpec;

/** Renders a command's help as a man(7) page. */
final class ManPage {
    private final StringBuilder text = new StringBuilder();

    private ManPage() {}

    /** Returns the page name, such as {@code stackctl-node-ls}. */
    static String name(List<String> command) {
        return Stream.concat(Stream.of("stackctl"), command.stream()).collect(Collectors.joining("-"));
    }

    static String of(List<String> command, CommandLine line) {
        var page = new ManPage();
        page.write(command, line);
        return page.text.toString();
    }

    private void write(List<String> command, CommandLine line) {
        var spec = line.getCommandSpec();
        // The date is omitted to keep builds reproducible.
        text.append(".TH ").append(name(command).toUpperCase(Locale.ROOT)).append(" 1 \"\" stackctl\n");
        section("NAME");
        text.append(name(command))
                .append(" \\- ")
                .append(oneLine(spec.usageMessage().description()))
                .append('\n');
        section("SYNOPSIS");
        HelpText.usage(spec).forEach(form -> text.append(escaped(form)).append("\n.br\n"));
        arguments("ARGUMENTS", spec.positionalParameters());
        HelpText.optionGroups(spec).forEach((heading, options) -> arguments(heading.toUpperCase(Locale.ROOT), options));
        arguments("GLOBAL OPTIONS", HelpText.globalOptions(spec));
        commands(command, line);
        var examples = HelpText.examples(spec);
        if (!examples.isEmpty()) {
            section("EXAMPLES");
            text.append(".nf\n");
            examples.forEach(
                    example -> text.append("  ").append(escaped(example)).append('\n'));
            text.append(".fi\n");
        }
        var notes = HelpText.notes(spec);
        if (!notes.isEmpty()) {
            section("NOTES");
            text.append(escaped(notes)).append('\n');
        }
        if (!command.isEmpty()) {
            section("SEE ALSO");
            reference(command.subList(0, command.size() - 1));
        }
    }

    private void arguments(String heading, List<? extends ArgSpec> arguments) {
        var shown = arguments.stream().filter(argument -> !argument.hidden()).toList();
        if (!shown.isEmpty()) {
            section(heading);
        }
        for (ArgSpec argument : shown) {
            var names = argument instanceof OptionSpec option
                    ? Arrays.stream(option.names())
                                    .map(name -> "\\fB" + escaped(name) + "\\fR")
                                    .collect(Collectors.joining(", "))
                            + " "
                    : "";
            var value = argument.typeInfo().isBoolean() ? "" : "\\fI" + escaped(argument.paramLabel()) + "\\fR";
            text.append(".TP\n").append((names + value).strip()).append('\n');
            text.append(oneLine(argument.description())).append('\n');
        }
    }

    private void commands(List<String> command, CommandLine line) {
        var subcommands = line.getSubcommands().values().stream()
                .distinct()
                .filter(subcommand ->
                        !subcommand.getCommandSpec().usageMessage().hidden())
                .toList();
        if (!subcommands.isEmpty()) {
            section("COMMANDS");
        }
        for (CommandLine subcommand : subcommands) {
            var commandPath = new ArrayList<>(command);
            commandPath.add(subcommand.getCommandName());
            text.append(".TP\n");
            reference(commandPath);
            text.append(oneLine(subcommand.getCommandSpec().usageMessage().description()))
                    .append('\n');
        }
    }

    private void section(String heading) {
        text.append(".SH ").append(heading).append('\n');
    }

    private void reference(List<String> command) {
        text.append(".BR ").append(name(command)).append(" (1)\n");
    }

    private static String oneLine(String... description) {
        return escaped(HelpText.oneLine(description));
    }

    /** Escapes hyphens so that they render as ASCII, and lines that roff would treat as requests. */
    private static String escaped(String text) {
        return text.replace("\\", "\\e")
                .replace("-", "\\-")
                .lines()
                .map(line -> line.startsWith(".") || line.startsWith("'") ? "\\&" + line : line)
                .collect(Collectors.joining("\n"));
    }
}
