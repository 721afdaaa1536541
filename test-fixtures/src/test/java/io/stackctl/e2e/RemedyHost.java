package io.stackctl.e2e;

import static io.stackctl.e2e.LocalDaemon.LIMIT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.contentOf;

import io.stackctl.cli.CliRun;
import io.stackctl.cli.Stackctl;
import io.stackctl.fixtures.Await;
import io.stackctl.fixtures.Commands;
import io.stackctl.fixtures.PrintedCommand;
import io.stackctl.node.docker.ContainerDefinition;
import io.stackctl.node.docker.RuntimeFailure;
import io.stackctl.spec.MountSpec;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import org.assertj.core.api.ThrowingConsumer;

/** A host with an in-process daemon, on which a test runs the commands that messages recommend. */
final class RemedyHost implements AutoCloseable {
    /** Settings for a service's {@code deploy} key that keep a rollout from waiting. */
    static final String QUICK =
            "update_config: {monitor: 1ms}, rollback_config: {monitor: 1ms}, restart_policy: {delay: 10ms}";

    final LocalDaemon daemon;
    final DirectoryVolumes volumes;
    final Map<String, String> environment = new HashMap<>();
    private final Path home;

    RemedyHost(Path root, String name) throws IOException {
        home = root.resolve(name);
        volumes = new DirectoryVolumes(home.resolve("volumes"));
        daemon = new LocalDaemon(root, name);
        daemon.engine().useHostname(name);
        daemon.engine().useVolumes(volumes);
        daemon.engine().useProgram(this::prepare);
        environment.putAll(Map.of(
                "USER", "tester",
                "HOME", home.toString(),
                "PATH", home.resolve("bin") + ":" + Commands.systemPath(),
                "STACKCTL_CONFIG", path("config"),
                "STACKCTL_HOST", daemon.host()));
        installDocker("exit 1");
    }

    /** The image {@code crash} exits at once, as does a task with {@code CRASH_IF_2=2}, and {@code unstartable} never starts. */
    private Optional<String> prepare(ContainerDefinition container) throws RuntimeFailure {
        String image = container.spec().container().image();
        if (image.startsWith("unstartable")) {
            throw new RuntimeFailure(RuntimeFailure.Kind.NOT_FOUND, "no such entrypoint");
        }
        for (MountSpec mount : container.mounts()) {
            if (mount instanceof MountSpec.Volume volume && volume.name().isPresent()) {
                volumes.ensure(
                        volume.name().get(),
                        volume.labels(),
                        volume.effectiveDriver().options());
            }
        }
        boolean crashes = image.startsWith("crash") || container.environment().contains("CRASH_IF_2=2");
        return crashes ? Optional.of("out of cheese\n") : Optional.empty();
    }

    /** Replaces the Docker CLI that commands call with a shell script. */
    void installDocker(String script) throws IOException {
        Files.setPosixFilePermissions(
                Path.of(write("bin/docker", "#!/bin/sh\n" + script)), PosixFilePermissions.fromString("rwx------"));
    }

    String path(String name) {
        return home.resolve(name).toString();
    }

    String write(String name, String content) throws IOException {
        Files.createDirectories(home.resolve(name).getParent());
        return Files.writeString(home.resolve(name), content).toString();
    }

    /** Writes the stack's file and returns the command that deploys it. A service can merge in {@code *app}. */
    String deployment(String stack, String yaml) throws IOException {
        String defaults = "x-app: &app {image: 'app:1', network_mode: none, x-drain: 0s, deploy: {" + QUICK + "}}\n";
        return "deploy --resolve-image never -c " + write(stack + "/compose.yml", defaults + yaml) + " " + stack;
    }

    /** The options that keep a node on its own loopback port. */
    String addresses() {
        return "--listen-addr " + daemon.address() + " --advertise-addr " + daemon.address();
    }

    void init(String... options) {
        daemon.init(options);
        awaitReady(this);
    }

    void join(RemedyHost manager, String role) {
        daemon.join(manager.daemon, role);
        manager.awaitReady(this);
    }

    void awaitReady(RemedyHost node) {
        await("node ls --format {{.ID}}={{.Status}},{{.EngineVersion}}", node.daemon.id() + "=Ready,28");
    }

    /** Returns all output, whatever the exit code. */
    String output(String line) {
        return CliRun.with(environment, line.split(" ", -1)).all();
    }

    String good(String line) {
        return succeed(line.split(" ", -1));
    }

    String refused(String line) {
        CliRun run = CliRun.with(environment, line.split(" ", -1));
        assertThat(run.code()).as("%s: %s", line, run.all()).isNotZero();
        return run.all();
    }

    /** Checks that the command is refused for exactly that hazard, and returns its output once the hazard is accepted. */
    String accept(String line, String token) {
        assertThat(PrintedTokens.options(refused(line))).containsExactly("--accept=" + token);
        return good(line + " --accept " + token);
    }

    /** Runs the command that the message recommends, which must succeed. See {@link PrintedCommand#in}. */
    String follow(String message, String prefix, String... completions) {
        return succeed(PrintedCommand.in(message, prefix, completions));
    }

    /** Like {@link #follow}, for a command whose exit code reports what it found. */
    String consult(String message, String prefix, String... completions) {
        return CliRun.with(environment, PrintedCommand.in(message, prefix, completions))
                .all();
    }

    /** Checks that the command fails, and that it succeeds after the remedy in its error. */
    void unblock(String line, String prefix, String... completions) {
        follow(refused(line), prefix, completions);
        good(line);
    }

    /** Repeats the command with a counter for {@code #}, and returns the first command that fails. */
    String fill(String template) {
        return IntStream.range(0, 2_000)
                .mapToObj(number -> template.replace("#", Integer.toString(number)))
                .filter(line -> CliRun.with(environment, line.split(" ", -1)).code() != 0)
                .findFirst()
                .orElseThrow();
    }

    /** Runs the command in its own process until it prints the text, terminates it, and returns all output. */
    String interrupt(String line, String text) throws Exception {
        return interrupt(line, text, _ -> {});
    }

    /** {@code meanwhile} receives the output so far, while the command still runs. */
    String interrupt(String line, String text, ThrowingConsumer<String> meanwhile) throws Exception {
        Path output = home.resolve("output");
        var builder = new ProcessBuilder(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-XX:TieredStopAtLevel=1",
                "-cp",
                System.getProperty("java.class.path"),
                Stackctl.class.getName());
        builder.command().addAll(List.of(line.split(" ", -1)));
        builder.environment().clear();
        builder.environment().putAll(environment);
        Process process = builder.redirectErrorStream(true)
                .redirectOutput(output.toFile())
                .start();
        try {
            Await.until(
                    line + " prints " + text,
                    LIMIT,
                    () -> !process.isAlive() || contentOf(output.toFile()).contains(text));
            assertThat(output).content().contains(text);
            meanwhile.accept(Files.readString(output));
            process.destroy();
            assertThat(process.waitFor(LIMIT)).isTrue();
            return Files.readString(output);
        } finally {
            process.destroyForcibly();
        }
    }

    private String succeed(String... arguments) {
        CliRun run = CliRun.with(environment, arguments);
        assertThat(run.code())
                .as("%s: %s", String.join(" ", arguments), run.all())
                .isZero();
        return (run.out() + run.err()).strip();
    }

    /** Repeats the command until it prints the text, and returns the lines that contain it. */
    String await(String line, String text) {
        try {
            return Await.value(line + " prints " + text, LIMIT, () -> {
                List<String> found = output(line)
                        .lines()
                        .filter(printed -> printed.contains(text))
                        .toList();
                return found.isEmpty() ? Optional.empty() : Optional.of(String.join("\n", found));
            });
        } catch (AssertionError timeout) {
            throw new AssertionError(timeout.getMessage() + "\n" + output(line), timeout);
        }
    }

    void awaitAbsent(String line, String text) {
        Await.until(
                line + " no longer prints " + text, LIMIT, () -> !output(line).contains(text));
    }

    List<ContainerDefinition> containers(String service) {
        return daemon.engine().running().stream()
                .filter(container -> container.spec().name().equals(service))
                .toList();
    }

    /** Waits until the service runs on this host, and returns the data in its first volume. */
    String dataOf(String service) throws IOException {
        ContainerDefinition container = Await.value(
                service + " runs on " + home.getFileName(),
                LIMIT,
                () -> containers(service).stream().findFirst());
        return volumes.read(
                ((MountSpec.Volume) container.mounts().getFirst()).name().orElseThrow());
    }

    @Override
    public void close() {
        daemon.close();
    }
}
