package io.stackctl.cli;

import io.stackctl.cli.flags.Flag;
import io.stackctl.cli.flags.ServiceFlags;
import io.stackctl.cli.framework.CommandCategory;
import io.stackctl.cli.framework.CommandContext;
import io.stackctl.cli.framework.CommandTreeNode;
import io.stackctl.cli.framework.HelpText;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;

/** Generates the Markdown pages in {@code docs/cli} from the command definitions. */
final class CliReference {
    static final String UPDATE_COMMAND = "mvn -pl stackctl -am test -Dtest=CliReferenceTest -Dgolden.update=true";

    private static final String INTRODUCTION = """
            Global options can appear before or after the command name. Boolean options also accept an explicit value,
            as in `--detach=false`. Run `stackctl COMMAND --help` to read this reference in a terminal.
            See also [exit codes](../reference/exit-codes.md) and [daemon configuration](../reference/daemon.md).""";

    /** Maintained here because the picocli model does not describe environment variables. */
    private static final String ENVIRONMENT = """
            | Variable | Description |
            | --- | --- |
            | `STACKCTL_CONTEXT` | Context to use if neither `--host` nor `--context` is given |
            | `STACKCTL_HOST` | Daemon to connect to if `--host`, `--context` and `STACKCTL_CONTEXT` are all unset |
            | `STACKCTL_CERTIFICATE` | Client certificate for a `tcp://` host if neither `--certificate` nor the context provides one: the path of the file, or its contents |
            | `STACKCTL_SSH_SHARING` | `off` makes every command open its own SSH connection |
            | `STACKCTL_CONFIG` | Directory that stores contexts (default: `$XDG_CONFIG_HOME/stackctl`, or `~/.config/stackctl`) |
            | `STACKCTL_JAVA_OPTIONS` | Additional JVM options for the CLI |
            | `COMPOSE_PROFILES` | Comma-separated compose profiles to enable; `--profile` adds to them, or with `--project` replaces them |
            | `COMPOSE_ENV_FILES` | With `--project`, comma-separated files to use if `--env-file` is not given |
            | `DOCKER_CONFIG` | Directory of the `config.json` with registry credentials for `--with-registry-auth` (default: `~/.docker`) |
            | `DOCKER_AUTH_CONFIG` | Registry credentials as JSON, in the format of `config.json` |
            | `COLUMNS` | Width to which help and `doctor` wrap on a terminal (default: the terminal's width) |
            | `NO_COLOR` | Any non-empty value disables color, unless `--color always` is given |""";

    private static final String DEFAULT_PREFIX = " (default: ";

    /** Words that are set as code: URLs, option names and environment variables. */
    private static final Pattern CODE = Pattern.compile("[\\w=,]*\\w://\\S*?(?=[,;)]?(?:\\s|$))"
            + "|(?<![\\w-])--?[a-zA-Z][\\w-]*(?:=\\w+)?"
            + "|\\$[A-Z_]+(?:/\\w+)?");

    /** Characters that Markdown interprets. An underscore inside a word is literal. */
    private static final Pattern SPECIAL = Pattern.compile("[\\\\`*\\[\\]<>|~$&]|(?<!\\p{Alnum})_|_(?!\\p{Alnum})");

    /** picocli collects every service flag into a list, even those for which only the last value counts. */
    private static final Set<String> SINGLE_VALUED_SERVICE_FLAGS = Stream.concat(
                    ServiceFlags.createFlags().stream(), ServiceFlags.updateFlags().stream())
            .filter(flag -> flag.kind() != Flag.Kind.LIST)
            .map(flag -> flag.names().getFirst())
            .collect(Collectors.toUnmodifiableSet());

    /** The page's Markdown blocks: headings, paragraphs, tables and code. */
    private final List<String> blocks = new ArrayList<>();

    private CliReference() {
        blocks.add("<!-- Generated from the command definitions; do not edit. To update: " + UPDATE_COMMAND + " -->");
    }

    /** A command and the arguments that name it; the root has an empty path. */
    private record Entry(List<String> path, List<String> aliases, List<CommandTreeNode> children, CommandSpec spec) {
        static Entry root() {
            return of(List.of(), List.of(), Commands.ALL);
        }

        static Entry of(List<String> path, List<String> aliases, List<CommandTreeNode> children) {
            var line = Manual.commandLine(CommandContext.ofProcess(), path);
            return new Entry(path, aliases, children, line.getCommandSpec());
        }

        List<Entry> subcommands() {
            return children.stream()
                    .map(this::subcommand)
                    .filter(entry -> !entry.spec().usageMessage().hidden())
                    .toList();
        }

        private Entry subcommand(CommandTreeNode branch) {
            var names = branch.names();
            return Entry.of(
                    Stream.concat(path.stream(), Stream.of(names.getFirst())).toList(),
                    names.stream().skip(1).map(alias -> name() + " " + alias).toList(),
                    branch.children());
        }

        String name() {
            return Stream.concat(Stream.of("stackctl"), path.stream()).collect(Collectors.joining(" "));
        }

        String summary() {
            return HelpText.oneLine(spec.usageMessage().description());
        }

        String file() {
            return path.getFirst() + ".md";
        }
    }

    /** Returns the content of every page by file name. */
    static SortedMap<String, String> pages() {
        var root = Entry.root();
        var commands = root.subcommands();
        var pages = new TreeMap<String, String>();
        pages.put("README.md", new CliReference().index(root, commands));
        for (var command : commands) {
            pages.put(command.file(), new CliReference().page(command));
        }
        return pages;
    }

    private String index(Entry root, List<Entry> commands) {
        blocks.add("# CLI reference");
        code("text", List.of("stackctl [OPTIONS] COMMAND"));
        blocks.add(INTRODUCTION);
        for (var category : CommandCategory.values()) {
            var title = category.title();
            blocks.add("## " + title.charAt(0) + title.substring(1).toLowerCase(Locale.ROOT));
            var rows = category.commands().stream()
                    .flatMap(name ->
                            commands.stream().filter(entry -> entry.path().equals(List.of(name))))
                    .map(entry -> commandRow(entry, entry.file()))
                    .toList();
            table(List.of("Command", "Description"), rows);
        }
        blocks.add("## Global options");
        options(root, HelpText.options(root.spec()));
        blocks.add("`--version` is accepted only without a command. In `stackctl service create`, `--host` adds a"
                + " host-to-IP mapping, so use `-H` to select the daemon.");
        blocks.add("## Environment variables");
        blocks.add(ENVIRONMENT);
        return text();
    }

    private String page(Entry command) {
        section(command, "#");
        blocks.add(
                "See the [CLI reference](README.md) for [global options](README.md#global-options) and other commands.");
        return text();
    }

    private String text() {
        return String.join("\n\n", blocks) + "\n";
    }

    private void section(Entry command, String level) {
        var arguments = HelpText.arguments(command.spec());
        var subcommands = command.subcommands();
        blocks.add(level + " " + command.name());
        blocks.add(markdown(command.summary()) + ".");
        code("text", HelpText.usage(command.spec()));
        if (!command.aliases().isEmpty()) {
            blocks.add("Aliases: "
                    + command.aliases().stream().map(CliReference::codeSpan).collect(Collectors.joining(", ")));
        }
        var notes = HelpText.notes(command.spec());
        if (!notes.isEmpty()) {
            blocks.add(markdown(notes));
        }
        if (!arguments.isEmpty()) {
            blocks.add(level + "# Arguments");
            table(
                    List.of("Argument", "Description"),
                    arguments.stream()
                            .map(argument -> List.of(codeSpan(argument.paramLabel()), markdown(description(argument))))
                            .toList());
        }
        HelpText.optionGroups(command.spec()).forEach((heading, options) -> {
            blocks.add(level + "# " + heading);
            options(command, options);
        });
        var examples = HelpText.examples(command.spec());
        if (!examples.isEmpty()) {
            blocks.add(level + "# Examples");
            code("sh", examples);
        }
        if (!subcommands.isEmpty()) {
            blocks.add(level + "# Subcommands");
            table(
                    List.of("Command", "Description"),
                    subcommands.stream()
                            .map(entry -> commandRow(entry, "#" + entry.name().replace(' ', '-')))
                            .toList());
            subcommands.forEach(entry -> section(entry, "##"));
        }
    }

    private static List<String> commandRow(Entry command, String link) {
        return List.of("[" + codeSpan(command.name()) + "](" + link + ")", markdown(command.summary()));
    }

    private void options(Entry command, List<OptionSpec> options) {
        table(
                List.of("Option", "Default", "Description"),
                options.stream().map(option -> optionRow(command, option)).toList());
    }

    /** Moves a trailing "(default: ...)" from the help text to its own column. */
    private static List<String> optionRow(Entry command, OptionSpec option) {

        var text = description(option);
        var defaultValue = option.required() ? "(required)" : "";
        int start = text.lastIndexOf(DEFAULT_PREFIX);
        if (start >= 0 && text.endsWith(")")) {
            defaultValue = text.substring(start + DEFAULT_PREFIX.length(), text.length() - 1);
            text = text.substring(0, start);
        }
        if (isRepeatable(command, option) && !text.contains("repeat")) {
            text += " (repeatable)";
        }
        return List.of(codeSpan(HelpText.label(option)), markdown(defaultValue), markdown(text));
    }

    private static boolean isRepeatable(Entry command, OptionSpec option) {
        return option.isMultiValue()
                && !(command.path().contains("service") && SINGLE_VALUED_SERVICE_FLAGS.contains(option.longestName()));
    }

    private static String description(ArgSpec argument) {
        return HelpText.oneLine(argument.description());
    }

    private void code(String language, List<String> lines) {
        blocks.add("```" + language + "\n" + String.join("\n", lines) + "\n```");
    }

    private void table(List<String> headings, List<List<String>> rows) {
        var lines = new ArrayList<String>();
        lines.add(row(headings));
        lines.add("|" + " --- |".repeat(headings.size()));
        rows.forEach(cells -> lines.add(row(cells)));
        blocks.add(String.join("\n", lines));
    }

    private static String row(List<String> cells) {
        return "| " + String.join(" | ", cells) + " |";
    }

    /** In a table, a pipe must be escaped even inside a code span. */
    private static String codeSpan(String text) {
        return "`" + text.replace("|", "\\|") + "`";
    }

    /** Converts plain help text to Markdown. */
    static String markdown(String text) {
        var result = new StringBuilder();
        var code = CODE.matcher(text);
        int end = 0;
        while (code.find()) {
            result.append(escape(text.substring(end, code.start())));
            result.append(codeSpan(text.substring(code.start(), code.end())));
            end = code.end();
        }
        return result.append(escape(text.substring(end))).toString();
    }

    private static String escape(String text) {
        return SPECIAL.matcher(text).replaceAll("\\\\$0");
    }
}
