package io.stackctl.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import io.stackctl.e2e.PipelineSchedule.Job;
import io.stackctl.e2e.PipelineSchedule.Kind;
import io.stackctl.fixtures.Await;
import io.stackctl.fixtures.Commands;
import io.stackctl.fixtures.engine.TestEngine;
import io.stackctl.fixtures.engine.TestImages;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Random;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Two pipelines share a stack and an engine, as on a self-hosted runner. Each job has its own checkout, and is held between its two
 * builds, of which the second is based on the first. {@code -Dpipelines.seed=N} selects another order.
 */
@Tag("cluster")
class ConcurrentPipelinesTest {
    private static final Duration LIMIT = Duration.ofMinutes(2);
    private static final String COMPOSE = """
            services:
              api: &app {build: api, stop_grace_period: 0s, x-drain: 0s, deploy: {update_config: {monitor: 0.1s}}}
              worker: {<<: *app, build: {context: worker, network: none}, depends_on: [api]}
            """;

    private final long seed = Long.getLong("pipelines.seed", 1);
    private final PipelineSchedule schedule = PipelineSchedule.of(seed);

    /** The argument by which the process of a hanging build step is recognized. */
    private final String hangSeconds = String.valueOf(new Random().nextInt(1_000_000, 2_000_000));

    private final Map<Job, Installation.Running> commands = new HashMap<>();
    private final List<ProcessHandle> programs = new ArrayList<>();
    private Optional<Job> deployed = Optional.empty();

    @TempDir
    private Path root;

    private TestEngine engine;
    private Installation node;

    @BeforeEach
    void start() throws Exception {
        installDocker();
        engine = TestEngine.start();
        node = Installation.founded(root, engine.host());
    }

    @AfterEach
    void stop() throws Exception {
        commands.values().forEach(command -> command.process().destroyForcibly());
        programs.forEach(ProcessHandle::destroyForcibly);
        try (var _ = engine;
                var _ = node) {
            // Closes the node, and then its engine.
        }
    }

    @Test
    void whatRunsWasBuiltFromTheNewestAcceptedCheckoutAndNoProcessIsLeft() throws Exception {
        try {
            for (int step = 0; step < schedule.steps(); step++) {
                run(step);
            }
        } catch (AssertionError failure) {
            throw new AssertionError("seed " + seed + ": " + schedule, failure);
        }
        assertThat(new DockerTool(engine.socket(), root).good("image", "ls")).doesNotContain("stackctl.invalid");
    }

    private void run(int step) throws Exception {
        for (Job job : schedule.jobs()) {
            if (job.begin() == step) {
                begin(job);
            } else if (job.end() == step) {
                end(job);
                checkWhatRuns(job);
            }
        }
    }

    private void installDocker() throws IOException {
        Path docker = Files.writeString(
                Files.createDirectory(root.resolve("programs")).resolve("docker"),
                """
                #!/bin/sh
                case "$*" in *build*/worker) : > "$CHECKOUT/held"; until [ -e "$CHECKOUT/released" ]; do sleep 0.1; done ;; esac
                '%s' "$@"
                """.formatted(Commands.path("docker", "docker.io")));
        Files.setPosixFilePermissions(docker, PosixFilePermissions.fromString("rwx------"));
    }

    private void begin(Job job) throws IOException {
        if (job.kind() == Kind.REMOVE) {
            Installation.Ended removed = node.query("rm", "shop");
            assertThat(removed.code()).as(removed.all()).isZero();
            deployed = Optional.empty();
            return;
        }
        Path checkout = checkOut(job);
        String verb = job.kind() == Kind.DIFF || job.kind() == Kind.INTERRUPTED_DIFF ? "diff" : "deploy";
        var command = new ProcessBuilder(node.command(verb, "--project", "-c", checkout + "/compose.yml", "shop"))
                .redirectOutput(checkout.resolve("output").toFile())
                .redirectError(checkout.resolve("errors").toFile());
        command.environment().put("DOCKER_HOST", engine.host());
        command.environment().put("PATH", root.resolve("programs") + ":" + System.getenv("PATH"));
        command.environment().put("XDG_CACHE_HOME", root.resolve("cache").toString());
        command.environment().put("CHECKOUT", checkout.toString());
        var running = new Installation.Running(command.start(), checkout.resolve("output"), checkout.resolve("errors"));
        commands.put(job, running);
        Await.until(
                "the second build",
                LIMIT,
                () -> Files.exists(checkout.resolve("held"))
                        || !running.process().isAlive());
        assertThat(running.process().isAlive()).as(running.errorsSoFar()).isTrue();
    }

    private Path checkOut(Job job) throws IOException {
        Path checkout = checkout(job);
        Path api = Files.createDirectories(checkout.resolve("api"));
        Files.writeString(api.resolve("version"), version(job));
        Files.writeString(api.resolve("Dockerfile"), "FROM " + TestImages.IDLE + "\nCOPY version /version\n");
        Files.writeString(
                Files.createDirectory(checkout.resolve("worker")).resolve("Dockerfile"),
                "FROM shop-api\nENV ROLE=worker\n"
                        + (job.kind() == Kind.INTERRUPTED_DEPLOY
                                ? "RUN [\"/bin/sleep\", \"" + hangSeconds + "\"]\n"
                                : ""));
        Files.writeString(checkout.resolve("compose.yml"), COMPOSE);
        return checkout;
    }

    private void end(Job job) throws Exception {
        switch (job.kind()) {
            case REMOVE -> {}
            case DIFF -> {
                release(job);
                expect(job, 0);
            }
            case DEPLOY -> {
                release(job);
                boolean superseded = schedule.isSuperseded(job);
                expect(job, superseded ? 7 : 0);
                deployed = superseded ? deployed : Optional.of(job);
            }
            case INTERRUPTED_DIFF -> interrupt(job);
            case INTERRUPTED_DEPLOY -> {
                release(job);
                Await.until("the build step runs", LIMIT, this::isBuildStepRunning);
                assertThat(interrupt(job)).contains("interrupted: nothing was changed");
                Await.until("the build step has ended", LIMIT, () -> !isBuildStepRunning());
            }
        }
    }

    private void release(Job job) throws IOException {
        programs.addAll(command(job).process().descendants().toList());
        Files.writeString(checkout(job).resolve("released"), "");
    }

    /** Signals only the CLI, as a CI runner does, and returns its stderr. */
    private String interrupt(Job job) throws IOException {
        Process command = command(job).process();
        programs.addAll(command.descendants().toList());
        command.destroy();
        String errors = expect(job, 143);
        assertThat(errors).doesNotContain("cannot build", "Exception");
        return errors;
    }

    private String expect(Job job, int code) throws IOException {
        Installation.Ended ended = node.end(command(job));
        assertThat(ended.code()).as("%s: %s", job, ended.all()).isEqualTo(code);
        // A process that has ended, but is not reaped yet, has no command.
        assertThat(programs.stream()
                        .filter(ProcessHandle::isAlive)
                        .flatMap(program -> program.info().command().stream()))
                .as("the programs that are left after %s", job)
                .isEmpty();
        return ended.errors();
    }

    private boolean isBuildStepRunning() {
        return ProcessHandle.allProcesses()
                .anyMatch(process -> process.info().arguments().stream()
                        .anyMatch(arguments -> List.of(arguments).equals(List.of(hangSeconds))));
    }

    private void checkWhatRuns(Job ended) {
        if (deployed.isEmpty()) {
            assertThat(node.query("ls").output()).as("after %s", ended).doesNotContain("shop");
            return;
        }
        for (String service : List.of("shop_api", "shop_worker")) {
            assertThat(node.query("exec", service, "--", "cat", "/version").output())
                    .as("%s after %s", service, ended)
                    .isEqualTo(version(deployed.get()));
        }
    }

    private Installation.Running command(Job job) {
        return Objects.requireNonNull(commands.get(job));
    }

    private Path checkout(Job job) {
        return root.resolve(version(job));
    }

    private static String version(Job job) {
        return "commit-" + job.begin();
    }
}
