package io.stackctl.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import com.github.dockerjava.api.model.PruneType;
import io.stackctl.cli.ToolRun;
import io.stackctl.fixtures.Await;
import io.stackctl.fixtures.OwnedFolder;
import io.stackctl.fixtures.lab.Host;
import io.stackctl.fixtures.lab.HostProcess;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** A host of a lab with the daemon of the built tree. */
final class Member {
    private static final Duration LIMIT = Duration.ofSeconds(60);
    private static final Path STACKD =
            Path.of("..", "bin", "stackd").toAbsolutePath().normalize();
    static final Path STACKCTL = STACKD.resolveSibling("stackctl");
    private static final String TASK = "io.stackctl.task";

    private final Host host;
    private final Path socket;

    private Optional<HostProcess> daemon = Optional.empty();
    private Path program = STACKD;
    private Map<String, String> build = Map.of();
    private List<String> options = List.of();

    Member(Host host) {
        this.host = host;
        this.socket = host.folder().resolve("run/stackctl.sock");
    }

    Host host() {
        return host;
    }

    String name() {
        return host.name();
    }

    /** Where the other nodes reach it. */
    String address() {
        return host.address() + ":2377";
    }

    /** Where the tool reaches its daemon. */
    Path socket() {
        return socket;
    }

    Path log() {
        return host.folder().resolve("stackd.log");
    }

    HostProcess daemon() {
        return daemon.orElseThrow();
    }

    boolean daemonRuns() {
        return daemon.map(HostProcess::alive).orElse(false);
    }

    void startDaemon() {
        try {
            // What a killed one left would look like a daemon that listens.
            Files.deleteIfExists(socket);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        var command = new ArrayList<>(List.of(
                program.toString(),
                "--data-dir",
                host.folder().resolve("data").toString(),
                "--run-dir",
                host.folder().resolve("run").toString(),
                "--docker-host",
                host.engine().address()));
        command.addAll(options);
        daemon = Optional.of(host.start(command, build, log()));
    }

    /** Starts the daemon again with what an operator added to its command line. */
    void restartDaemonWith(String... more) {
        options = List.of(more);
        daemon().stop();
        startDaemon();
        awaitDaemon();
    }

    /** Stops the daemon as a supervisor does, and starts another build of it, which the machine has from now on. */
    void upgrade(Map<String, String> other) {
        daemon().stop();
        build = Map.copyOf(other);
        startDaemon();
        awaitDaemon();
    }

    /** The machine has an earlier version from now on; its daemon does not run yet. */
    void install(Path tree) {
        program = tree.resolve("bin/stackd");
    }

    /** Replaces an earlier version by this one, as a package does. */
    void upgrade() {
        program = STACKD;
        upgrade(Map.of());
    }

    void restartDaemon() {
        daemon().kill();
        startDaemon();
    }

    /** It comes back with an empty disk, but for images and volumes: of a cluster it knows nothing. */
    void comeBackWithoutData() {
        host.powerOff();
        OwnedFolder.delete(host.folder().resolve("data"));
        powerOn();
        host.engine().awaitAnswer();
        awaitDaemon();
    }

    /** What the engine still has of the node that this machine was before it lost its data belongs to nobody any more. */
    void prune() {
        host.engine().client().pruneCmd(PruneType.CONTAINERS).exec();
        host.engine().client().pruneCmd(PruneType.NETWORKS).exec();
    }

    void awaitDaemon() {
        Await.until("the daemon of " + name() + " answers", LIMIT, this::listens);
    }

    boolean listens() {
        return Files.exists(socket) && run("version").code() == 0;
    }

    /** The whole machine comes back, as one does that starts engine and daemon at boot. */
    void powerOn() {
        host.powerOn();
        host.engine().start();
        startDaemon();
    }

    ToolRun run(String... arguments) {
        return ToolRun.of(socket, "", arguments);
    }

    ToolRun runWith(String input, String... arguments) {
        return ToolRun.of(socket, input, arguments);
    }

    /** The tool in a process of its own, for a command that goes on; what it writes is in the file. */
    Process follow(Path output, String... arguments) {
        var command = new ArrayList<>(List.of(STACKCTL.toString(), "--host", "unix://" + socket));
        command.addAll(List.of(arguments));
        try {
            return new ProcessBuilder(command)
                    .redirectErrorStream(true)
                    .redirectOutput(output.toFile())
                    .start();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Its output; fails when the command does. */
    String good(String... arguments) {
        var run = run(arguments);
        assertThat(run.code())
                .as("%s: %s\n%s", name(), String.join(" ", arguments), run.all())
                .isZero();
        return run.out();
    }

    Path write(String file, String text) {
        try {
            return Files.writeString(host.folder().resolve(file), text);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Tasks whose containers run on this host's engine, by id. */
    Set<String> tasksRunning() {
        return host.engine().containers().stream()
                .filter(container -> container.getLabels().containsKey(TASK))
                .map(container -> container.getLabels().get(TASK))
                .collect(Collectors.toSet());
    }
}
