package io.stackctl.benchmark;

import static org.assertj.core.api.Assertions.assertThat;

import io.stackctl.cli.CliRun;
import io.stackctl.fixtures.Await;
import io.stackctl.fixtures.FreePorts;
import io.stackctl.node.docker.mount.TmpfsMount;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

/**
 * A cluster on the loopback interface with no-op engines. Each manager is a process with the options of {@code
 * bin/stackd} and runs no tasks; all workers share one process.
 */
final class IdleCluster implements AutoCloseable {
    private static final Duration LIMIT = Duration.ofMinutes(3);
    private static final List<String> OF_A_DAEMON = List.of(
            "-XX:+UseSerialGC",
            "-Xms16m",
            "-Xmx2g",
            "-XX:MinHeapFreeRatio=10",
            "-XX:MaxHeapFreeRatio=25",
            "-Xss256k",
            "-XX:+UseCompactObjectHeaders",
            "-XX:Tier4InvocationThreshold=50000",
            "-XX:Tier4MinInvocationThreshold=6000",
            "-XX:Tier4CompileThreshold=150000",
            "-XX:CompileCommand=quiet",
            "-XX:CompileCommand=CompileThresholdScaling,com.sun.crypto.provider.GaloisCounterMode::implGCMCrypt,0.01",
            "-XX:CompileCommand=CompileThresholdScaling,com.sun.crypto.provider.GHASH::update,0.01",
            "-XX:CompileCommand=CompileThresholdScaling,com.sun.crypto.provider.CounterMode::crypt,0.01",
            "-Dio.netty.allocator.numDirectArenas=1");
    private static final List<String> OF_MANY_DAEMONS = List.of("-XX:+UseSerialGC", "-Xmx4g", "-Xss256k");

    private final Path directory;
    private final String address = freeAddress();
    private final List<IdleDaemons> managers = new ArrayList<>();
    private final IdleDaemons workers;

    private IdleCluster(Path directory, int workers) {
        this.directory = directory;
        this.workers = IdleDaemons.start(directory.resolve("workers"), workers, OF_MANY_DAEMONS);
    }

    static IdleCluster found(int managers, int workers) throws IOException {
        var cluster = new IdleCluster(Files.createTempDirectory("idle-cluster"), workers);
        for (int number = 0; number < managers; number++) {
            cluster.managers.add(IdleDaemons.start(cluster.directory.resolve("manager" + number), 1, OF_A_DAEMON));
        }
        var sockets = cluster.sockets();
        sockets.forEach(socket -> Await.until(socket + " responds", LIMIT, () -> listens(socket)));
        good(sockets.getFirst(), "swarm", "init", "--listen-addr", cluster.address, "--availability", "drain");
        for (int number = 1; number < sockets.size(); number++) {
            cluster.join(sockets.get(number), number < managers ? "manager" : "worker", cluster.address);
        }
        Await.until("all nodes are ready", LIMIT, () -> cluster.ready() == sockets.size());
        return cluster;
    }

    /** Starts and joins another manager, and waits until it serves requests. */
    void addManager() {
        var added = IdleDaemons.start(directory.resolve("manager" + managers.size()), 1, OF_A_DAEMON);
        managers.add(added);
        var socket = added.sockets().getFirst();
        Await.until(socket + " responds", LIMIT, () -> listens(socket));
        join(socket, "manager", address);
        Await.until(
                "the new node is a manager",
                LIMIT,
                () -> CliRun.of(socket, "", "node", "ls").code() == 0);
    }

    private void join(Path socket, String role, String manager) {
        var own = freeAddress();
        good(
                socket,
                "swarm",
                "join",
                "--token",
                tool("swarm", "join-token", "-q", role).strip(),
                "--availability",
                role.equals("manager") ? "drain" : "active",
                "--listen-addr",
                own,
                "--advertise-addr",
                own,
                manager);
    }

    private long ready() {
        return tool("node", "ls", "--format", "{{.Status}}")
                .lines()
                .filter("Ready"::equals)
                .count();
    }

    private List<Path> sockets() {
        return Stream.concat(managers.stream(), Stream.of(workers))
                .flatMap(process -> process.sockets().stream())
                .toList();
    }

    private static boolean listens(Path socket) {
        return Files.exists(socket) && CliRun.of(socket, "", "version").code() == 0;
    }

    private static String freeAddress() {
        return "127.0.0.1:" + FreePorts.next();
    }

    List<IdleDaemons> managers() {
        return managers;
    }

    IdleDaemons workers() {
        return workers;
    }

    /** The socket of the first manager, which is normally the leader. */
    Path socket() {
        return managers.getFirst().sockets().getFirst();
    }

    /** Runs a command against the first manager and returns its output. */
    String tool(String... arguments) {
        return good(socket(), arguments);
    }

    void toolWith(String input, String... arguments) {
        var run = CliRun.of(socket(), input, arguments);
        assertThat(run.code()).as(run.all()).isZero();
    }

    private static String good(Path socket, String... arguments) {
        var run = CliRun.of(socket, "", arguments);
        assertThat(run.code())
                .as("%s\n%s", String.join(" ", arguments), run.all())
                .isZero();
        return run.out();
    }

    @Override
    public void close() {
        var sockets = sockets();
        workers.close();
        managers.forEach(IdleDaemons::close);
        for (var socket : sockets) {
            unmount(socket.resolveSibling("secrets"));
        }
        delete();
    }

    private static void unmount(Path secrets) {
        try {
            new TmpfsMount().unmount(secrets);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private void delete() {
        try (var files = Files.walk(directory)) {
            for (var file : files.sorted(Comparator.reverseOrder()).toList()) {
                Files.delete(file);
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
