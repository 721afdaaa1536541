package io.stackctl.e2e;

import io.stackctl.cli.CliRun;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * A project, and shell commands with their expected output, from a file below {@link #RESOURCES}:
 *
 * <pre>
 * -- NAME           the following lines are a file of the project
 * $ COMMAND         may use {@link #FUNCTIONS}, {@link ProjectRunner#shellFunctions} and the project's file .functions
 * &gt; WORDS           its standard output and any nonzero exit code, under both tools; by default, nothing
 * ! TOPIC &gt; WORDS   what stackctl does instead, on purpose, as the manual says under that topic
 * </pre>
 */
record CommandScenario(String name, Map<String, String> files, List<Step> steps) {
    /** The address at which each host reaches the registry, in the scenarios that have one. */
    static final String REGISTRY = "127.0.0.1:5000";

    private static final Path RESOURCES = Path.of("src", "test", "resources");

    private static final String IDLE_SERVICE = """
            x-idle: &idle
              image: test/idle:1
              command: [sh, -c, echo hello; exec idle]
              environment: {VERSION: "${VERSION:-1}"}
              labels: {scenario: "${COMPOSE_PROJECT_NAME}"}
              x-drain: 0s
              deploy: {update_config: {monitor: 100ms}}
            """;

    /** {@code running} and {@code started} (since its last call) ask the engines, and print a service for each container. */
    private static final String FUNCTIONS = """
            containers() {
              for engine in $ENGINES; do
                docker -H "$engine" ps -q --filter "label=scenario=$SCENARIO" | xargs -r docker -H "$engine" inspect --format \\
                  '{{index .Config.Labels "'"$SERVICE_LABEL"'"}} {{.State.StartedAt}}'
              done | sed "s/^${SCENARIO}_//" | sort
            }
            running() { containers | cut -d' ' -f1; }
            started() { touch .seen; containers > .now; comm -13 .seen .now | cut -d' ' -f1; mv .now .seen; }
            eventually() { for _ in $(seq 120); do [ "$($1 | xargs)" = "$2" ] && break; sleep 0.5; done; $1; }
            quietly() { "$@" >&2; }
            values() { config "$@" | grep -o '<[^<>]*>' | LC_ALL=C sort; }
            . ./.functions
            """;

    record Step(String command, String compose, String stackctl, Optional<String> topic) {}

    static List<CommandScenario> everyday() throws IOException {
        return readAll("command-scenarios", "-- compose.yaml\n" + IDLE_SERVICE);
    }

    /** Each way to migrate PostgreSQL with Alembic, for three releases. The second release is rolled back. */
    static List<CommandScenario> migrations() throws IOException {
        return readAll("migration-scenarios", Files.readString(RESOURCES.resolve("migration-project.txt")));
    }

    private static List<CommandScenario> readAll(String directory, String commonStart) throws IOException {
        var scenarios = new ArrayList<CommandScenario>();
        try (var files = Files.list(RESOURCES.resolve(directory))) {
            for (Path file : files.sorted().toList()) {
                scenarios.add(read(file, commonStart));
            }
        }
        return scenarios;
    }

    private static CommandScenario read(Path source, String commonStart) throws IOException {
        var files = new TreeMap<>(Map.of(".functions", ""));
        var steps = new ArrayList<Step>();
        String file = "";
        for (String line : (commonStart + Files.readString(source)).lines().toList()) {
            if (line.startsWith("-- ")) {
                file = line.substring(3);
            } else if (line.startsWith("$ ")) {
                steps.add(new Step(line.substring(2), "", "", Optional.empty()));
            } else if (line.startsWith("> ")) {
                steps.add(
                        new Step(steps.removeLast().command(), line.substring(2), line.substring(2), Optional.empty()));
            } else if (line.startsWith("! ")) {
                String[] parts = line.substring(2).split(" >", 2);
                Step step = steps.removeLast();
                steps.add(new Step(step.command(), step.compose(), parts[1].strip(), Optional.of(parts[0])));
            } else {
                files.merge(file, line + "\n", String::concat);
            }
        }
        return new CommandScenario(source.getFileName().toString().replace(".txt", ""), files, steps);
    }

    /** Runs all steps, and describes each whose result is not the expected one. */
    List<String> run(ProjectRunner runner) {
        Path project = runner.directory().resolve(name);
        files.forEach((file, text) -> write(project.resolve(file), text));
        String engines = runner.lab().hosts().stream()
                .map(host -> host.engine().address())
                .collect(Collectors.joining(" "));
        String prelude = "SCENARIO=%s ENGINES='%s'\nexport TOOL=%s REGISTRY=%s\n"
                        .formatted(name, engines, runner.name(), REGISTRY)
                + FUNCTIONS
                + runner.shellFunctions();
        var problems = new ArrayList<String>();
        for (Step step : steps) {
            write(project.resolve(".step"), prelude + step.command());
            CliRun result = runner.shell().run(project, "bash -o pipefail .step");
            String actual = (result.out() + (result.code() == 0 ? "" : " exit " + result.code()))
                    .strip()
                    .replaceAll("\\s+", " ");
            String expected = runner instanceof ComposeRunner ? step.compose() : step.stackctl();
            if (!actual.equals(expected)) {
                problems.add("%s / %s / %s: expected [%s], but got [%s]\n%s"
                        .formatted(
                                name,
                                runner.name(),
                                step.command(),
                                expected,
                                actual,
                                result.err().indent(4)));
            }
        }
        return problems;
    }

    private static void write(Path file, String text) {
        try {
            Files.createDirectories(file.resolveSibling(""));
            Files.writeString(file, text);
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
    }
}
