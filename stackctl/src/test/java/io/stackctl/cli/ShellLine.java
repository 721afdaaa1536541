package io.stackctl.cli;

import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Finds the {@code stackctl} commands in a line of shell code, without running a shell. */
final class ShellLine {
    /** Stands for the value of a variable or the output of a command. */
    private static final String UNKNOWN = "value";

    private static final Pattern SUBSTITUTION = Pattern.compile("[$<]\\(([^()]*)\\)");
    private static final Pattern TOKEN = Pattern.compile(
            "#.*|\\d?[<>]+&?\\s*[^\\s|;&]+|(?<separator>[|;&]+)" + "|(?<word>(?:'[^']*'|\"[^\"]*\"|[^\\s|;&<>])+)");
    private static final Pattern QUOTED = Pattern.compile("'([^']*)'|\"([^\"]*)\"");

    /** A prompt, a variable assignment or sudo. */
    private static final Pattern PREFIX = Pattern.compile("\\w*\\$|\\w+=.*|sudo");

    private static final List<String> WRAPPERS = List.of("docker", "ssh");

    private ShellLine() {}

    /** Returns the arguments of each command. */
    static List<List<String>> stackctlCommands(String line) {
        List<List<String>> found = new ArrayList<>();
        SUBSTITUTION.matcher(line).results().forEach(inner -> found.addAll(stackctlCommands(inner.group(1))));
        for (List<String> words : simpleCommands(expand(line))) {
            List<String> command = words.stream()
                    .dropWhile(PREFIX.asMatchPredicate())
                    .map(word -> word.endsWith("bin/stackctl") ? "stackctl" : word)
                    .toList();
            if (!command.contains("stackctl")) {
                continue;
            }
            int program = WRAPPERS.contains(command.getFirst()) ? command.lastIndexOf("stackctl") : 0;
            if (command.get(program).equals("stackctl")) {
                found.add(command.subList(program + 1, command.size()));
            }
        }
        return found;
    }

    /** The CI templates pass compose files in {@code "$@"}, and the user's options in {@code $..._OPTIONS}. */
    private static String expand(String line) {
        return SUBSTITUTION
                .matcher(line)
                .replaceAll(UNKNOWN)
                .replace("\"$@\"", "-c compose.yml")
                .replaceAll("\\$\\w+_OPTIONS", "")
                .replaceAll("\\$\\{\\w+:\\+([^}]*)}", "$1")
                .replaceAll("\\$[A-Z_]+|\\{\\{ \\$labels\\.\\w+ }}", UNKNOWN);
    }

    private static List<List<String>> simpleCommands(String line) {
        List<List<String>> commands = new ArrayList<>();
        commands.add(new ArrayList<>());
        Matcher token = TOKEN.matcher(line);
        while (token.find()) {
            String word = token.group("word");
            if (word != null) {
                commands.getLast().add(QUOTED.matcher(word).replaceAll("$1$2"));
            } else if (token.group("separator") != null) {
                commands.add(new ArrayList<>());
            }
        }
        return commands;
    }
}
