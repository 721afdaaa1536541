package io.stackctl.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import com.github.dockerjava.api.model.PruneType;
import io.stackctl.cli.CliRun;
import io.stackctl.fixtures.Await;
import io.stackctl.fixtures.OwnedDirectory;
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
import java.util.function.Function;
import java.util.stream.Collectors;

/** A lab host that runs the daemon of the built tree. */
public final class Member {
    private static final Duration LIMIT = Duration.ofMinutes(2);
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
        this.socket = host.directory().resolve("run/stackctl.sock");
    }

    public Host host() {
        return host;
    }

    public String name() {
        return host.name();
    }

    /** The advertised address. */
    public String address() {
        return host.address() + ":2377";
    }

    /** The daemon's socket for the CLI. */
    public Path socket() {
        return socket;
    }

    public Path log() {
        return host.directory().resolve("stackd.log");
    }

    public HostProcess daemon() {
        return daemon.orElseThrow();
    }

    boolean daemonRuns() {
        return daemon.map(HostProcess::alive).orElse(false);
    }

    public void startDaemon() {
        try {
            // A killed daemon's socket would look like a listening daemon.
            Files.deleteIfExists(socket);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        var command = new ArrayList<>(List.of(
                program.toString(),
                "--data-dir",
                host.directory().resolve("data").toString(),
                "--run-dir",
                host.directory().resolve("run").toString(),
                "--docker-host",
                host.engine().address()));
        command.addAll(options);
        daemon = Optional.of(host.start(command, build, log()));
    }

    /** Restarts the daemon with additional command-line options. */
    public void restartDaemonWith(String... more) {
        options = List.of(more);
        daemon().stop();
        startDaemon();
        awaitDaemon();
    }

    /** Stops the daemon as a supervisor does and starts another build, which the host keeps from then on. */
    void upgrade(Map<String, String> other) {
        daemon().stop();
        build = Map.copyOf(other);
        startDaemon();
        awaitDaemon();
    }

    /** Sets variables for the daemon, from its next start. */
    void setVariables(Map<String, String> variables) {
        build = Map.copyOf(variables);
    }

    /** Installs an earlier version without starting its daemon. */
    void install(Path tree) {
        program = tree.resolve("bin/stackd");
    }

    /** Replaces an earlier version with this one, as a package upgrade does. */
    void upgrade() {
        program = STACKD;
        upgrade(Map.of());
    }

    public void restartDaemon() {
        daemon().kill();
        startDaemon();
    }

    /** Reboots the host without its cluster data. Images and volumes remain. */
    void comeBackWithoutData() {
        host.powerOff();
        OwnedDirectory.delete(host.directory().resolve("data"));
        powerOn();
        host.engine().awaitResponse();
        awaitDaemon();
    }

    /** Comes back as a new server with the same name: without cluster data, volumes and uploaded images. */
    void replace() {
        comeBackWithoutData();
        SoakImages.prune(this);
        prune();
        var engine = host.engine().client();
        engine.listVolumesCmd()
                .exec()
                .getVolumes()
                .forEach(volume -> engine.removeVolumeCmd(volume.getName()).exec());
    }

    /** Removes the containers and networks orphaned by the node's data loss. */
    void prune() {
        host.engine().client().pruneCmd(PruneType.CONTAINERS).exec();
        host.engine().client().pruneCmd(PruneType.NETWORKS).exec();
    }

    public void awaitDaemon() {
        Await.until("the daemon of " + name() + " responds", LIMIT, this::listens);
    }

    public boolean listens() {
        return Files.exists(socket) && run("version").code() == 0;
    }

    /** Boots the host and starts its engine and daemon. */
    public void powerOn() {
        host.powerOn();
        host.engine().start();
        startDaemon();
    }

    public CliRun run(String... arguments) {
        return CliRun.of(socket, "", arguments);
    }

    public CliRun runWith(String input, String... arguments) {
        return CliRun.of(socket, input, arguments);
    }

    /** Starts a long-running CLI command in a separate process that writes its output to the file. */
    public Process follow(Path output, String... arguments) {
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

    /** Returns the output of a command that must succeed. */
    public String good(String... arguments) {
        var run = run(arguments);
        assertThat(run.code())
                .as("%s: %s\n%s", name(), String.join(" ", arguments), run.all())
                .isZero();
        return run.out();
    }

    /** A client with the deploy role. It runs on this host, because the test's process cannot reach the lab. */
    Function<String, CliRun> pipeline(Path directory, String stack) {
        var certificate = directory.resolve(stack + ".pem");
        good("swarm", "client", "create", stack, "--role", "deploy", "--stack", stack, "-o", certificate.toString());
        return command -> {
            host.run(
                    "cd '%s'; code=0; '%s' --host tcp://%s --certificate '%s' %s >out 2>err </dev/null || code=$?; echo $code >code"
                            .formatted(directory, STACKCTL, address(), certificate, command));
            try {
                return new CliRun(
                        Integer.parseInt(
                                Files.readString(directory.resolve("code")).strip()),
                        Files.readString(directory.resolve("out")),
                        Files.readString(directory.resolve("err")));
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        };
    }

    public Path write(String file, String text) {
        try {
            return Files.writeString(host.directory().resolve(file), text);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** The IDs of the tasks whose containers run on this host's engine. */
    Set<String> tasksRunning() {
        return host.engine().containers().stream()
                .filter(container -> container.getLabels().containsKey(TASK))
                .map(container -> container.getLabels().get(TASK))
                .collect(Collectors.toSet());
    }
}
