package io.stackctl.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.stackctl.cli.framework.CommandContext;
import io.stackctl.cli.framework.CommandHint;
import io.stackctl.compose.ShellWords;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import picocli.CommandLine;
import picocli.CommandLine.Model.OptionSpec;

/** Generates command lines from the commands' own options, and parses each hint back to compare its meaning. */
@Tag("slow")
class CommandHintTest {
    private static final int LINES = 15;
    private static final List<String> VALUES = List.of("a", "my file", "it's", "$HOME", "-x", "k=v", "a;b", "*", "web");

    /** What the command would see: the value of each option that was given, and the operands. */
    private static Map<String, String> meaning(List<String> line) {
        String[] words = line.toArray(String[]::new);
        var meaning = new TreeMap<String, String>();
        var level = Stackctl.createParser(CommandContext.ofProcess(), words).parseArgs(words);
        for (; level != null; level = level.subcommand()) {
            meaning.put("command", level.commandSpec().qualifiedName());
            for (OptionSpec option : level.matchedOptions()) {
                Object value = option.getValue();
                meaning.put(option.longestName(), String.valueOf(value));
            }
            level.matchedPositionals()
                    .forEach(each ->
                            meaning.put(each.paramLabel(), each.stringValues().toString()));
        }
        return meaning;
    }

    private static List<String> words(String hint) {
        return ShellWords.split(hint).orElseThrow().stream()
                .dropWhile(word -> !word.equals("stackctl"))
                .skip(1)
                .toList();
    }

    private static String restated(List<String> line) {
        return TypedCommand.parse(CommandContext.ofProcess(), line.toArray(String[]::new))
                .text();
    }

    /** Returns the command with a random choice of its flags and text options, in every spelling, before or after its name. */
    private static List<String> generate(Random random, String command, List<String> excluded) {
        CommandLine parser = Objects.requireNonNull(Stackctl.createParser(CommandContext.ofProcess(), command)
                .getSubcommands()
                .get(command));
        var options = new ArrayList<>(parser.getCommandSpec().options());
        options.removeIf(option -> option.usageHelp() || excluded.contains(option.longestName()));
        Collections.shuffle(options, random);
        var before = new ArrayList<String>();
        var after = new ArrayList<>(List.of(command));
        for (OptionSpec option : options.subList(0, random.nextInt(options.size() + 1))) {
            var side = option.inherited() && random.nextBoolean() ? before : after;
            for (int count = 1 + random.nextInt(2); count > 0; count--) {
                String name = option.names()[random.nextInt(option.names().length)];
                String value = VALUES.get(random.nextInt(VALUES.size()));
                if (option.type() == boolean.class || option.type() == Boolean.class) {
                    side.add(random.nextInt(4) == 0 ? option.longestName() + "=false" : name);
                } else if (option.auxiliaryTypes()[0] == String.class) {
                    side.addAll(random.nextBoolean() ? List.of(name, value) : List.of(name + "=" + value));
                }
            }
        }
        before.addAll(after);
        return before;
    }

    @ParameterizedTest
    @CsvSource({"deploy, shop", "up, shop", "diff, shop", "down, shop", "rm, shop blog", "run, web", "exec, web COMMAND"
    })
    void aRestatedLineMeansTheSame(String command, String operands) {
        var random = new Random(command.hashCode());
        for (int i = 0; i < LINES; i++) {
            List<String> line = generate(random, command, List.of("--env", "--entrypoint"));
            line.addAll(List.of(operands.split(" ", -1)));
            String hint = restated(line);

            assertThat(words(hint)).first().isEqualTo(command);
            assertThat(meaning(words(hint))).as("%s gives %s", line, hint).isEqualTo(meaning(line));
        }
    }

    /** Such a line is refused before it reaches a cluster or reads a file. {@code --wait} makes it one of Compose's. */
    @ParameterizedTest
    @ValueSource(strings = {"web db", "--wait web db"})
    void theHintForUpWithServicesChangesNothingElse(String rest) {
        var random = new Random(rest.hashCode());
        var excluded = List.of("--compose-file", "--project", "--service", "--prune", "--detach", "--timeout");
        for (int i = 0; i < LINES; i++) {
            List<String> line = generate(random, "up", excluded);
            var expected = meaning(line);
            expected.putAll(Map.of("--project", "true", "--service", "[web, db]"));
            line.addAll(List.of(rest.split(" ", -1)));

            String hint = hintOf(Map.of(), line);

            assertThat(meaning(words(hint))).as("%s gives %s", line, hint).isEqualTo(expected);
        }
    }

    private static String hintOf(Map<String, String> variables, List<String> line) {
        String error = CommandRun.withoutDaemonIn(variables, line.toArray(String[]::new))
                .err();
        return error.lines()
                .filter(each -> each.contains("run: stackctl") || each.startsWith("  stackctl"))
                .findFirst()
                .orElseThrow(() -> new AssertionError(line + " gives no hint: " + error));
    }

    @ParameterizedTest
    @CsvSource({
        "--always-recreate-deps --project web, up --force-recreate --project --service web",
        "--project --no-deps web db, up --project --no-deps --service web --service db",
        "--remove-orphans --project web, up --project --service web",
        "--pull always --project web, up --resolve-image always --project --service web",
        "--remove-orphans --project shop, up --prune --project shop",
        "--remove-orphans --project staging, up --prune --project staging"
    })
    void aServiceIsNotLeftInThePlaceOfTheStack(String rest, String expected, @TempDir Path directory)
            throws IOException {
        Path file = Files.writeString(
                directory.resolve("compose.yaml"),
                "name: shop\nservices: {web: {image: a}, db: {image: a}, shop: {image: a}}\n");

        assertThat(hintOf(Map.of("COMPOSE_FILE", file.toString()), List.of(("up " + rest).split(" ", -1))))
                .isEqualTo("  stackctl " + expected);
    }

    @Test
    void theHintToNameTheStackKeepsTheClusterAndTheAlias(@TempDir Path directory) throws IOException {
        Path file = Files.writeString(directory.resolve("compose.yaml"), "name: shop\nservices: {web: {image: a}}\n");

        var run =
                CommandRun.withoutDaemonIn(Map.of("COMPOSE_FILE", file.toString()), "-H", "ssh://prod", "down", "-vy");

        assertThat(meaning(words(run.err())))
                .isEqualTo(meaning(List.of("down", "-H", "ssh://prod", "-v", "-y", "shop")));
    }

    @Test
    void anEntrypointIsAPlaceholderUnlessItIsEmpty() {
        CommandHint run = CommandHint.of("run").withOperands(List.of("web"));

        assertThat(run.withOption("--entrypoint", "login hunter2").text())
                .isEqualTo("stackctl run --entrypoint ENTRYPOINT web");
        assertThat(run.withOption("--entrypoint", "").text()).isEqualTo("stackctl run --entrypoint '' web");
    }

    @Test
    void theFlagGoesBeforeTheServiceAndWordsAreQuoted() {
        String[] line = {
            "--context", "prod", "run", "-c", "my file.yml", "--build=false", "--", "web", "sh", "-c", "a; b"
        };

        assertThat(TypedCommand.parse(CommandContext.ofProcess(), line)
                        .withFlag("--build")
                        .text())
                .isEqualTo("stackctl run --context prod -c 'my file.yml' --build web COMMAND");
    }

    @ParameterizedTest
    @CsvSource({
        "-e DB_PW=hunter2, -e DB_PW=VALUE",
        "-eDB_PW=hunter2, -e DB_PW=VALUE",
        "-e=DB_PW=hunter2, -e DB_PW=VALUE",
        "-ite DB_PW=hunter2, -i -t -e DB_PW=VALUE",
        "--env DB_PW=hunter2=x, --env DB_PW=VALUE",
        "--env=DB_PW=hunter2, --env DB_PW=VALUE",
        "-e DB_PW, -e DB_PW",
        "--env-file=prod.env, --env-file prod.env"
    })
    void onlyTheValuesOfVariablesAreLeftOutOfTheOptions(String options, String shown) {
        assertThat(restated(List.of(("run " + options + " web").split(" ", -1))))
                .isEqualTo("stackctl run " + shown + " web");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "set-password|admin|hunter2",
                "migrate|--password|hunter2|pg://u:hunter2@db/x",
                "mysql|-uroot|-phunter2",
                "mongosh|-u|root|-p|hunter2",
                "redis-cli|-a|hunter2",
                "goose|mysql|root:hunter2@tcp(db)/shop|up",
                "sh|-c|migrate --password hunter2",
                "sh|-c|mysql -phunter2 < schema.sql",
                "sh|-c|migrate pg://u:hunter2@db/x?sslkey=client"
            })
    void noWordOfTheContainersCommandIsRepeated(String command) {
        var line = Stream.concat(Stream.of("run", "web"), Stream.of(command.split("\\|", -1)))
                .toList();

        assertThat(restated(line)).isEqualTo("stackctl run web COMMAND");
    }
}
