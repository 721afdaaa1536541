package io.stackctl.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.stackctl.cli.framework.CommandContext;
import io.stackctl.cli.framework.CommandException;
import io.stackctl.cli.framework.HelpText;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;

/** Checks that options and arguments accept the values that their help lists. */
class OptionValuesTest {
    private static final Pattern CHOICES_IN_LABEL = Pattern.compile("[a-z]+(\\|[a-z]+)+");
    private static final Pattern CHOICES_IN_DESCRIPTION =
            Pattern.compile(": ([a-z-]+(?:, [a-z-]+)* or [a-z-]+)(?:$|[.;])");

    /** Options without which a value is refused. */
    private static final Map<String, List<String>> COMPANIONS = Map.of(
            "--role=deploy",
            List.of("--stack=shop"),
            "--provider=github",
            List.of("--role=view"),
            "--provider=gitlab",
            List.of("--role=view"));

    @TempDir
    private Path directory;

    @Test
    void everyValueThatHelpListsIsAccepted() throws IOException, CommandException, NoProjectException {
        var check = new ArgumentCheck(directory);
        Path index = directory.resolve("index");
        CommandIndexWriter.main(new String[] {index.toString()});
        List<String> problems = new ArrayList<>();
        int checked = 0;
        for (List<String> path : Manual.commands()) {
            CommandSpec command =
                    Manual.commandLine(CommandContext.ofProcess(), path).getCommandSpec();
            for (ArgSpec argument : command.args()) {
                if (argument.inherited()) {
                    continue;
                }
                boolean isEnum = argument.auxiliaryTypes()[0].isEnum();
                List<String> values = listedValues(argument);
                if (isEnum && values.isEmpty()) {
                    problems.add(command.qualifiedName() + ": the help lists no values for " + argument.paramLabel());
                }
                for (String value : values) {
                    List<String> line = commandLine(path, command, argument, value);
                    check.problem(line, true).ifPresent(problems::add);
                    if (isEnum) {
                        assertThat(FastParser.command(CommandContext.ofProcess(), index, line.toArray(String[]::new)))
                                .as("FastParser converts nothing, and must leave %s to picocli", line)
                                .isEmpty();
                    }
                    checked++;
                }
            }
        }
        assertThat(problems).isEmpty();
        assertThat(checked).isGreaterThan(200);
    }

    @Test
    void webhookTypesAreStillAcceptedInUpperCase() throws IOException {
        assertThat(new ArgumentCheck(directory).problem(List.of("notify", "add", "--type", "SLACK", "pager"), false))
                .isEmpty();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            notify add --type email pager                          | must be one of json, slack, discord, teams, ntfy, heartbeat
            service create --replicas 2147483648 web:1             | must be at most 2147483647
            service create --replicas 99999999999999999999 web:1   | must be at most 2147483647
            service create --limit-pids 9223372036854775808 web:1  | must be at most 999999999999999999
            service scale web=1000000000                           | must be at most 999999999
            logs --tail 1000000000 web                             | must be at most 999999999
            """)
    void aRefusalStatesWhatIsAllowed(String line, String expected) {
        var run = CommandRun.withoutDaemon(line.split(" ", -1));

        assertThat(run.code()).isEqualTo(1);
        assertThat(run.err()).contains(expected + "\n");
    }

    private static List<String> listedValues(ArgSpec argument) {
        if (CHOICES_IN_LABEL.matcher(argument.paramLabel()).matches()) {
            return List.of(argument.paramLabel().split("\\|", -1));
        }
        String description = HelpText.oneLine(argument.description()).replaceAll(" \\([^)]*\\)", "");
        Matcher choices = CHOICES_IN_DESCRIPTION.matcher(description);
        return choices.find() ? List.of(choices.group(1).split(", | or ", -1)) : List.of();
    }

    /** Returns a line with the value and with everything else that the command requires. */
    private static List<String> commandLine(List<String> path, CommandSpec command, ArgSpec tested, String value) {
        List<String> line = new ArrayList<>(path);
        for (OptionSpec option : command.options()) {
            if (option.equals(tested) || option.required()) {
                String word = option.longestName() + "=" + (option.equals(tested) ? value : anyValue(option));
                line.add(word);
                if (option.equals(tested)) {
                    line.addAll(COMPANIONS.getOrDefault(word, List.of()));
                }
            }
        }
        for (ArgSpec parameter : command.positionalParameters()) {
            line.add(parameter.equals(tested) ? value : anyValue(parameter));
        }
        return line;
    }

    static String anyValue(ArgSpec argument) {
        List<String> values = listedValues(argument);
        if (!values.isEmpty()) {
            return values.getFirst();
        }
        return switch (argument.paramLabel()) {
            case "ID" -> "1";
            case "SERVICE=REPLICAS" -> "web=1";
            default -> "shop";
        };
    }
}
