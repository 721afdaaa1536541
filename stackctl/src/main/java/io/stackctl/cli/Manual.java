package io.stackctl.cli;

import io.stackctl.cli.framework.CommandContext;
import io.stackctl.cli.framework.CommandTreeNode;
import io.stackctl.cli.framework.Help;
import io.stackctl.cli.framework.TerminalWidth;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import picocli.CommandLine;

/**
 * Generates the packaged documentation from the command definitions: the man pages, and the {@code --help} and {@code
 * --version} texts that the launcher prints without starting Java. Run by {@code packaging/tree.sh}.
 */
final class Manual {
    private Manual() {}

    /** Takes two arguments: the directory for help texts and the directory for man pages. */
    public static void main(String[] arguments) throws IOException {
        var help = Path.of(arguments[0]);
        var pages = Files.createDirectories(Path.of(arguments[1]));
        Files.createDirectories(help);
        for (var flag : Stackctl.VERSION_FLAGS) {
            Files.writeString(help.resolve(flag), Stackctl.version());
        }
        for (var command : commands()) {
            var line = commandLine(CommandContext.ofProcess(), command);
            if (!line.getCommandSpec().usageMessage().hidden()) {
                var directory = Files.createDirectories(help.resolve(String.join("/", command)));
                Files.writeString(directory.resolve("--help"), Help.of(line, TerminalWidth.DEFAULT_WIDTH));
                Files.writeString(pages.resolve(ManPage.name(command) + ".1"), ManPage.of(command, line));
            }
        }
    }

    /** Returns the path of every command, using primary names. The root has the empty path. */
    static List<List<String>> commands() {
        var all = new ArrayList<List<String>>();
        all.add(List.of());
        collect(List.of(), Commands.ALL, all);
        return all;
    }

    private static void collect(List<String> parentPath, List<CommandTreeNode> level, List<List<String>> all) {
        for (CommandTreeNode branch : level) {
            var commandPath = new ArrayList<>(parentPath);
            commandPath.add(branch.names().getFirst());
            all.add(List.copyOf(commandPath));
            collect(commandPath, branch.children(), all);
        }
    }

    static CommandLine commandLine(CommandContext context, List<String> command) {
        var line = CommandTree.build(context, command.toArray(String[]::new));
        for (String name : command) {
            line = Objects.requireNonNull(line.getSubcommands().get(name));
        }
        return line;
    }
}
