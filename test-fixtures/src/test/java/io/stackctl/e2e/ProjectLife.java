package io.stackctl.e2e;

import io.stackctl.cli.CliRun;
import io.stackctl.e2e.ProjectObserver.Instance;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.locks.LockSupport;
import tools.jackson.databind.json.JsonMapper;

/** Takes one project through its steps on one side, and writes the observations and the commands' output to files. */
final class ProjectLife {
    /** A replacement may land on a node that must load its image first, as in a deploy. */
    private static final Duration RECOVERY = Duration.ofSeconds(ProjectRunner.UP_TIMEOUT_SECONDS);

    /** Many projects poll at once, and each poll inspects all of a project's containers. */
    private static final Duration POLL = Duration.ofMillis(500);

    private final ProjectRunner runner;
    private final ProjectShape shape;
    private final Path project;
    private final Path results;
    private final ProjectObserver observer;
    private List<Instance> runningBefore = List.of();
    private Instant lastStepEnded = Instant.now();

    ProjectLife(ProjectRunner runner, ProjectShape shape, Path results) throws IOException {
        this.runner = runner;
        this.shape = shape;
        this.project = runner.directory().resolve(shape.name());
        this.results = results;
        for (var extension : List.of("tsv", "log")) {
            Files.writeString(file(results, shape, runner.name(), extension), "");
        }
        shape.writeTo(project);
        var config = runner.shell().run(project, "docker compose config --format json");
        if (config.code() != 0) {
            throw new IllegalStateException("Compose refuses " + shape.name() + ": " + config.all());
        }
        this.observer = new ProjectObserver(
                runner, shape, JsonMapper.shared().readTree(config.out()).path("services"));
    }

    /** The observations of the side's last run, by step and then by name. */
    static Map<LifeStep, Map<String, String>> read(Path results, ProjectShape shape, String side) throws IOException {
        var steps = new LinkedHashMap<LifeStep, Map<String, String>>();
        for (var line : Files.readAllLines(file(results, shape, side, "tsv"))) {
            var cells = line.split("\t", 3);
            steps.computeIfAbsent(LifeStep.valueOf(cells[0]), _ -> new LinkedHashMap<>())
                    .put(cells[1], cells[2]);
        }
        return steps;
    }

    private static Path file(Path results, ProjectShape shape, String side, String extension) {
        return results.resolve(shape.name() + "." + side + "." + extension);
    }

    /** The caller reboots the hosts before {@link LifeStep#REBOOT}. An error is an observation, so the life goes on. */
    void take(LifeStep step) {
        if (!step.appliesTo(shape)) {
            return;
        }
        append("log", "== %s at %s\n".formatted(step.title(), Instant.now()));
        var facts = new LinkedHashMap<String, String>();
        try {
            act(step, facts);
            facts.putAll(observer.observe(step, lastStepEnded));
            runningBefore = observer.running();
            if (step == LifeStep.REBOOT) {
                logged(runner.history(project));
            }
        } catch (RuntimeException | AssertionError failure) {
            facts.put("step", ProjectObserver.FAILED + ": " + failure);
        }
        lastStepEnded = Instant.now();
        facts.forEach((name, value) ->
                append("tsv", "%s\t%s\t%s\n".formatted(step, name, value.strip().replaceAll("\\s+", " "))));
    }

    private void act(LifeStep step, Map<String, String> facts) {
        if (!step.before.isEmpty()) {
            shape.replace(project, step.before, step.after);
        }
        switch (step.action) {
            case UP -> facts.put("command", outcome(runner.up(project)));
            case STOP -> facts.put("command", outcome(runner.stop(project)));
            case START -> facts.put("command", outcome(runner.start(project)));
            case REMOVE -> facts.put("command", outcome(runner.remove(project, false)));
            case REMOVE_WITH_VOLUMES -> facts.put("command", outcome(runner.remove(project, true)));
            case COMMANDS -> {
                for (var arguments : shape.lines("commands")) {
                    var run = logged(runner.command(project, arguments));
                    facts.put(arguments, "exited with " + run.code() + ": " + run.out());
                }
            }
            case CRASH -> crash();
            case REBOOT -> awaitRecovery(runningBefore);
        }
    }

    /** The tools have different exit codes for failures. */
    private String outcome(CliRun run) {
        return logged(run).code() == 0 ? "succeeded" : ProjectObserver.FAILED;
    }

    private CliRun logged(CliRun run) {
        append("log", run.all());
        return run;
    }

    private void crash() {
        var services = List.of(shape.lines("crash").getFirst().split(" "));
        var victims = runningBefore.stream()
                .filter(instance -> services.contains(instance.service()))
                .toList();
        for (var victim : victims) {
            // After `docker kill`, the engine would not apply the restart policy.
            var container = victim.host().engine().client().inspectContainerCmd(victim.id());
            long pid = Objects.requireNonNull(container.exec().getState().getPidLong());
            if (pid > 0) {
                victim.host().run("kill -9 " + pid);
            }
        }
        awaitRecovery(victims);
    }

    /** Waits until the killed containers have ended, and those with a restart policy have successors. */
    private void awaitRecovery(List<Instance> killed) {
        var deadline = Instant.now().plus(RECOVERY);
        // After the deadline, the observations show what is missing.
        while (Instant.now().isBefore(deadline) && !recovered(killed)) {
            LockSupport.parkNanos(POLL.toNanos());
        }
    }

    private boolean recovered(List<Instance> killed) {
        var running = observer.running();
        return killed.stream().noneMatch(running::contains)
                && runningBefore.stream()
                        .map(Instance::service)
                        .filter(service -> observer.services().path(service).has("restart"))
                        .allMatch(service -> ProjectObserver.of(service, running)
                                        .size()
                                >= ProjectObserver.of(service, runningBefore).size())
                && runner.hasNoticedExits(project, running.size());
    }

    private void append(String extension, String text) {
        try {
            Files.writeString(file(results, shape, runner.name(), extension), text, StandardOpenOption.APPEND);
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
    }
}
