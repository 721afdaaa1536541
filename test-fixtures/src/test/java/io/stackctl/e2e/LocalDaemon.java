package io.stackctl.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import io.stackctl.cli.CliRun;
import io.stackctl.fixtures.Await;
import io.stackctl.fixtures.FreePorts;
import io.stackctl.fixtures.Privileges;
import io.stackctl.node.DaemonBugs;
import io.stackctl.node.NodeDaemon;
import io.stackctl.node.control.ContainedBugs;
import io.stackctl.node.member.identity.DockerApiAddress;
import io.stackctl.node.member.identity.NodeConfig;
import io.stackctl.node.metrics.Activity;
import io.stackctl.node.metrics.MetricsAddress;
import io.stackctl.node.store.StoreException;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.junit.jupiter.api.Assumptions;

/** A complete daemon in this process with a no-op engine. It stops and restarts quickly. */
public final class LocalDaemon implements AutoCloseable {
    public static final Duration LIMIT = Duration.ofSeconds(60);

    private final Path directory;
    private final Optional<DockerApiAddress> context;
    private final IdleRuntime engine = new IdleRuntime();
    private String address = "127.0.0.1:" + FreePorts.next();
    private final MetricsAddress metrics = new MetricsAddress("127.0.0.1", FreePorts.next());
    private final CompletableFuture<String> ended = new CompletableFuture<>();
    private final Map<Activity, Long> bugs = new EnumMap<>(Activity.class);
    private Optional<NodeDaemon> daemon = Optional.empty();

    public LocalDaemon(Path root, String name) {
        this(root, name, Optional.empty());
    }

    private LocalDaemon(Path root, String name, Optional<DockerApiAddress> context) {
        this.directory = root.resolve(name);
        this.context = context;
        start();
    }

    /** A daemon that serves the Docker API on a local TCP port. */
    static LocalDaemon withPort(Path root, String name, int port) {
        var listen = new InetSocketAddress(InetAddress.getLoopbackAddress(), port);
        return new LocalDaemon(root, name, Optional.of(new DockerApiAddress(listen, List.of("manager.example"))));
    }

    public void start() {
        Assumptions.assumeTrue(Privileges.canMount(), "requires the privilege to mount the daemon's tmpfs");
        var config = new NodeConfig(
                data(),
                directory.resolve("run"),
                socket(),
                "unix://" + directory.resolve("engine.sock"),
                Optional.empty(),
                Optional.of(metrics),
                context,
                false);
        try {
            Files.createDirectories(directory);
            daemon = Optional.of(
                    NodeDaemon.start(config, _ -> engine, (cause, fault) -> ended.complete(cause + ": " + fault)));
        } catch (StoreException | IOException e) {
            throw new IllegalStateException(e);
        }
    }

    public void stop() {
        countBugs();
        daemon.ifPresent(NodeDaemon::close);
        daemon = Optional.empty();
    }

    private void countBugs() {
        daemon.map(DaemonBugs::of)
                .ifPresent(counts -> counts.forEach((activity, count) -> bugs.merge(activity, count, Long::sum)));
    }

    public IdleRuntime engine() {
        return engine;
    }

    /** The daemon's local socket address. */
    public String host() {
        return "unix://" + socket();
    }

    public String address() {
        return address;
    }

    /** The URI of a metrics or health endpoint. */
    URI metrics(String path) {
        return URI.create("http://" + metrics + path);
    }

    /** Picks a new address, which on a single host is a new port. The caller must still tell the daemon. */
    String movedAddress() {
        address = "127.0.0.1:" + FreePorts.next();
        return address;
    }

    public Path data() {
        return directory.resolve("data");
    }

    Path socket() {
        return directory.resolve("run").resolve("stackctl.sock");
    }

    public CliRun query(String... arguments) {
        return CliRun.of(socket(), "", arguments);
    }

    /** Starts a command asynchronously. {@code err} receives its stderr as it is written. */
    public CompletableFuture<CliRun> begin(ByteArrayOutputStream err, String... arguments) {
        return CliRun.begun(socket(), err, arguments);
    }

    CliRun send(String input, String... arguments) {
        return CliRun.of(socket(), input, arguments);
    }

    /** Returns the output of a command that must succeed. */
    public String good(String... arguments) {
        var run = query(arguments);
        assertThat(run.code())
                .as(String.join(" ", arguments) + "\n" + run.all())
                .isZero();
        return run.out().strip();
    }

    public void init(String... more) {
        var all = Stream.concat(
                Stream.of("swarm", "init", "--listen-addr", address, "--advertise-addr", address), Stream.of(more));
        good(all.toArray(String[]::new));
    }

    public void join(LocalDaemon manager, String role) {
        var token = manager.good("swarm", "join-token", "-q", role);
        good(
                "swarm",
                "join",
                "--token",
                token,
                "--listen-addr",
                address,
                "--advertise-addr",
                address,
                manager.address());
    }

    public String id() {
        return good("info", "-f", "{{.Swarm.NodeID}}");
    }

    /** Waits until the sorted {@code node ls} output equals the given lines. */
    void awaitNodes(String format, String... wanted) {
        Await.until(
                String.join(", ", wanted),
                LIMIT,
                () -> query("node", "ls", "--format", format)
                        .out()
                        .lines()
                        .sorted()
                        .toList()
                        .equals(List.of(wanted)));
    }

    @Override
    public void close() {
        countBugs();
        if (daemon.isPresent()) {
            query("swarm", "leave", "--force");
        }
        stop();
        assertThat(ended).isNotDone();
        ContainedBugs.assertNone(bugs);
    }
}
