package io.stackctl.benchmark;

import io.stackctl.e2e.IdleRuntime;
import io.stackctl.fixtures.Await;
import io.stackctl.node.NodeDaemon;
import io.stackctl.node.member.identity.NodeConfig;
import io.stackctl.node.store.FatalExit;
import io.stackctl.node.store.StoreException;
import io.stackctl.node.supervision.HeapKeeper;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.stream.IntStream;

/** One or more complete daemons with no-op engines, in a separate process. */
final class IdleDaemons implements AutoCloseable {
    private static final Duration LIMIT = Duration.ofMinutes(1);

    private final List<Path> sockets;
    private final Path log;
    private final Process process;

    private IdleDaemons(List<Path> sockets, Path log, Process process) {
        this.sockets = sockets;
        this.log = log;
        this.process = process;
    }

    /** {@code options} are JVM options. */
    static IdleDaemons start(Path directory, int count, List<String> options) {
        var command =
                new ArrayList<>(List.of(ProcessHandle.current().info().command().orElse("java")));
        command.addAll(options);
        command.addAll(List.of(
                "--enable-native-access=ALL-UNNAMED",
                "--sun-misc-unsafe-memory-access=allow",
                "-cp",
                System.getProperty("java.class.path"),
                IdleDaemons.class.getName(),
                directory.toString(),
                String.valueOf(count)));
        var log = directory.resolve("stackd.log");
        try {
            Files.createDirectories(directory);
            var process = new ProcessBuilder(command)
                    .redirectErrorStream(true)
                    .redirectOutput(log.toFile())
                    .start();
            Runtime.getRuntime().addShutdownHook(new Thread(process::destroyForcibly));
            var sockets = IntStream.range(0, count)
                    .mapToObj(number -> socket(directory, number))
                    .toList();
            return new IdleDaemons(sockets, log, process);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    List<Path> sockets() {
        return sockets;
    }

    long pid() {
        return process.pid();
    }

    Path log() {
        return log;
    }

    /** CPU time since startup, in seconds. */
    double processorTime() {
        return process.info().totalCpuDuration().orElseThrow().toNanos() / 1e9;
    }

    @Override
    public void close() {
        process.destroy();
        Await.until("the daemons have exited", LIMIT, () -> !process.isAlive());
    }

    private static Path socket(Path directory, int number) {
        return directory.resolve("run" + number).resolve("stackctl.sock");
    }

    /** Arguments: the directory and the number of daemons. */
    public static void main(String[] arguments) throws StoreException, InterruptedException {
        var directory = Path.of(arguments[0]);
        FatalExit fatal = (cause, fault) -> {
            System.err.println(cause);
            fault.printStackTrace();
            Runtime.getRuntime().halt(1);
        };
        for (int number = 0; number < Integer.parseInt(arguments[1]); number++) {
            var run = directory.resolve("run" + number);
            var config = new NodeConfig(
                    directory.resolve("data" + number),
                    run,
                    socket(directory, number),
                    "unix://" + directory.resolve("engine.sock"),
                    Optional.empty());
            var daemon = NodeDaemon.start(config, _ -> new IdleRuntime(), fatal);
            Runtime.getRuntime().addShutdownHook(new Thread(daemon::close));
        }
        new HeapKeeper().start();
        new CountDownLatch(1).await();
    }
}
