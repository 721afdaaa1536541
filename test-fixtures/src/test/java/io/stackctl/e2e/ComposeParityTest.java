package io.stackctl.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import io.stackctl.fixtures.engine.TestRegistry;
import io.stackctl.fixtures.lab.Host;
import io.stackctl.fixtures.lab.Lab;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.assertj.core.api.SoftAssertions;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * Takes each {@link ProjectShape} through every {@link LifeStep} under Docker Compose on one host, and under {@code
 * deploy --project} on three nodes. The observations must be equal, except for each {@link DeliberateDifference}.
 *
 * <p>{@code -Dparity.shapes=site,queue} selects shapes, and {@code -Dparity.until=CRASH} the last step. {@code
 * -Dparity.sides=stackctl} runs one side, and compares it with the last run of the other in {@link #RESULTS}.
 */
@Tag("clients")
class ComposeParityTest {
    private static final Path RESULTS = Path.of("target", "lab", "compose-parity");

    private final Deque<Runnable> cleanups = new ArrayDeque<>();

    @TempDir
    Path root;

    /** Gives the hosts that run containers, and those that build images, what a test needs. */
    private interface Preparation {
        void prepare(List<Host> hosts, List<Host> builders);
    }

    @AfterEach
    void stop() {
        SoftAssertions.assertSoftly(softly ->
                cleanups.forEach(cleanup -> softly.assertThatCode(cleanup::run).doesNotThrowAnyException()));
    }

    @Test
    @Timeout(value = 30, unit = TimeUnit.MINUTES)
    void projectsBehaveAsUnderComposeForTheirWholeLife() throws IOException {
        var shapes = ProjectShape.all().stream()
                .filter(shape -> selected("parity.shapes", shape.name()))
                .toList();
        var last = LifeStep.valueOf(System.getProperty("parity.until", LifeStep.UP_WITHOUT_VOLUMES.name()));
        var steps = List.of(LifeStep.values()).subList(0, last.number());
        assertThat(shapes).isNotEmpty();
        Files.createDirectories(RESULTS);

        var sides = new ArrayList<Runnable>();
        for (var runner : startRunners(3, (hosts, builders) -> ProgramImages.load(shapes, hosts, builders))) {
            var lives = new ArrayList<ProjectLife>();
            for (var shape : shapes) {
                lives.add(new ProjectLife(runner, shape, RESULTS));
            }
            sides.add(() -> live(runner, lives, steps));
        }
        inParallel(sides, Runnable::run);

        var differences = new ArrayList<String>();
        for (var shape : shapes) {
            differences.addAll(differences(shape, steps));
        }
        Files.write(RESULTS.resolve("differences.txt"), differences);
        var deliberate = DeliberateDifference.ALL.stream()
                .flatMap(difference -> difference.patterns().stream())
                .toList();
        var problems = new ArrayList<>(differences);
        problems.removeIf(line -> deliberate.stream().anyMatch(line::matches));
        if (shapes.size() == ProjectShape.all().size() && steps.size() == LifeStep.values().length) {
            deliberate.stream()
                    .filter(pattern -> differences.stream().noneMatch(line -> line.matches(pattern)))
                    .forEach(pattern -> problems.add("no longer a difference: " + pattern));
        }
        assertThat(String.join("\n", problems))
                .as("differences as SHAPE / STEP / OBSERVATION: COMPOSE <> STACKCTL; see %s", RESULTS)
                .isEmpty();
    }

    @Test
    void everydayCommandsBehaveAsUnderCompose() throws IOException {
        compare(CommandScenario.everyday(), (_, _) -> {}, "commands.txt");
    }

    @Test
    @Timeout(value = 15, unit = TimeUnit.MINUTES)
    void migrationsGiveTheSameSchemaAndVersionAsUnderCompose() throws IOException {
        Path registry = Files.createDirectories(root.resolve("registry"));
        Files.writeString(
                registry.resolve("registry.yml"), """
                version: 0.1
                storage: {filesystem: {rootdirectory: "%s"}}
                http: {addr: "%s"}
                """.formatted(registry.resolve("data"), CommandScenario.REGISTRY));

        compare(
                CommandScenario.migrations(),
                (hosts, builders) -> {
                    // Each host serves the same files on its own loopback interface, where engines need no TLS.
                    Stream.concat(hosts.stream(), builders.stream())
                            .distinct()
                            .forEach(host -> host.start(
                                    TestRegistry.command(registry),
                                    Map.of(),
                                    host.directory().resolve("registry.log")));
                    ProgramImages.loadForMigrations(hosts, builders);
                },
                "migrations.txt");
    }

    /** Runs each {@link CommandScenario} under both tools. {@code -Dparity.scenarios=restart,streams} selects some. */
    private void compare(List<CommandScenario> all, Preparation preparation, String report) throws IOException {
        var scenarios = all.stream()
                .filter(scenario -> selected("parity.scenarios", scenario.name()))
                .toList();
        assertThat(scenarios).isNotEmpty();
        var problems = new ConcurrentLinkedQueue<String>();

        inParallel(
                startRunners(2, preparation),
                runner -> inParallel(scenarios, scenario -> problems.addAll(scenario.run(runner))));

        Files.write(Files.createDirectories(RESULTS).resolve(report), problems);
        assertThat(String.join("\n", problems)).isEmpty();
    }

    private static boolean selected(String property, String name) {
        return List.of(System.getProperty(property, name).split(",")).contains(name);
    }

    private List<ProjectRunner> startRunners(int nodes, Preparation preparation) throws IOException {
        var runners = new ArrayList<ProjectRunner>();
        var builders = new ArrayList<Host>();
        if (selected("parity.sides", ComposeRunner.NAME)) {
            var lab = Lab.start(1);
            cleanups.push(lab::close);
            builders.addAll(lab.hosts());
            runners.add(ComposeRunner.on(lab, root.resolve(ComposeRunner.NAME)));
        }
        if (selected("parity.sides", ClusterRunner.NAME)) {
            var laptop = Lab.start(1);
            cleanups.push(laptop::close);
            builders.addAll(laptop.hosts());
            var runner =
                    ClusterRunner.on(Lab.start(nodes), laptop.hosts().getFirst(), root.resolve(ClusterRunner.NAME));
            cleanups.push(runner.cluster()::close);
            cleanups.push(() -> runner.cluster().keepLogs(RESULTS.getFileName().toString()));
            runners.add(runner);
        }
        preparation.prepare(
                runners.stream()
                        .flatMap(runner -> runner.lab().hosts().stream())
                        .toList(),
                builders);
        return runners;
    }

    /** Each project advances at its own pace, except that all share one reboot. */
    private static void live(ProjectRunner runner, List<ProjectLife> lives, List<LifeStep> steps) {
        int reboot = Math.min(LifeStep.REBOOT.number() - 1, steps.size());
        inParallel(lives, life -> steps.subList(0, reboot).forEach(life::take));
        if (reboot < steps.size()) {
            runner.reboot();
            inParallel(lives, life -> steps.subList(reboot, steps.size()).forEach(life::take));
        }
    }

    private static <T> void inParallel(List<T> items, Consumer<T> action) {
        try (var threads = Executors.newCachedThreadPool()) {
            items.stream()
                    .map(item -> CompletableFuture.runAsync(() -> action.accept(item), threads))
                    .toList()
                    .forEach(CompletableFuture::join);
        }
    }

    /** Equal observations are reported too if they show that the shape is broken, since they would prove nothing. */
    private static List<String> differences(ProjectShape shape, List<LifeStep> steps) throws IOException {
        var compose = ProjectLife.read(RESULTS, shape, ComposeRunner.NAME);
        var stackctl = ProjectLife.read(RESULTS, shape, ClusterRunner.NAME);
        var lines = new ArrayList<String>();
        for (var step : steps) {
            var expected = compose.getOrDefault(step, Map.of());
            var actual = stackctl.getOrDefault(step, Map.of());
            var names = new LinkedHashSet<String>();
            Stream.of(expected, actual).forEach(facts -> names.addAll(facts.keySet()));
            for (var name : names) {
                var one = expected.getOrDefault(name, "(none)");
                var other = actual.getOrDefault(name, "(none)");
                boolean mustFail = step == LifeStep.FAILING_MIGRATION && name.equals("command");
                if (!one.equals(other) || one.startsWith(ProjectObserver.FAILED) != mustFail) {
                    lines.add("%s / %s / %s: %s <> %s".formatted(shape.name(), step.title(), name, one, other));
                }
            }
        }
        return lines;
    }
}
