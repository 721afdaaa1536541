package io.stackctl.e2e;

import io.stackctl.cli.CliRun;
import io.stackctl.fixtures.Await;
import io.stackctl.fixtures.FreePorts;
import io.stackctl.node.control.ContainedBugs;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.NetworkInterface;
import java.net.SocketException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;

/** One node's daemon and CLI, both from the built tree. All of its files are in one directory. */
public final class Installation implements AutoCloseable {
    private static final Duration LIMIT = Duration.ofMinutes(2);
    private static final Path BIN = Path.of("..", "bin").toAbsolutePath().normalize();

    /** Starts elsewhere in each of the test processes that run at the same time. */
    private static final AtomicInteger COUNT =
            new AtomicInteger((int) (ProcessHandle.current().pid() % 100));

    private final Path directory;
    private final String engine;
    private Map<String, String> environment;
    private String address = "127.0.0.1:" + FreePorts.next();
    /**
     * The nodes of a test run share the kernel, so two bridges with the same subnet would receive each other's packets.
     */
    private final String pool = freePool();

    private Path daemonProgram;
    private Process daemon;

    /** Whether concurrent tests use this daemon, in which case none may kill it. */
    private boolean shared;

    private boolean expectsBugs;
    private List<String> options = List.of();

    /** Starts a daemon and initializes a single-manager cluster. */
    public static Installation founded(Path root, String engine) throws IOException {
        return founded(root, engine, Map.of());
    }

    /** {@code environment} holds additional variables for the daemon. */
    public static Installation founded(Path root, String engine, Map<String, String> environment) throws IOException {
        var host = new Installation(Files.createTempDirectory(root, "machine"), engine, environment);
        Await.until("the cluster is initialized", LIMIT, host::init);
        return host;
    }

    /** Starts a daemon that is not part of a cluster. */
    public static Installation alone(Path root, String engine) throws IOException {
        return alone(root, engine, Map.of());
    }

    /** {@code environment} holds additional variables for the daemon. */
    public static Installation alone(Path root, String engine, Map<String, String> environment) throws IOException {
        var host = new Installation(Files.createTempDirectory(root, "machine"), engine, environment);
        Await.until("the daemon listens", LIMIT, host::listens);
        return host;
    }

    /** Starts the daemon of an earlier build, and initializes a cluster if {@code found} is set. */
    static Installation ofBuild(Path tree, Path root, String engine, boolean found) throws IOException {
        var host = new Installation(
                Files.createTempDirectory(root, "machine"), engine, Map.of(), tree.resolve("bin/stackd"));
        Await.until("the daemon is ready", LIMIT, found ? host::init : host::listens);
        return host;
    }

    /** Replaces the daemon of an earlier build with the current one. */
    void upgrade() throws InterruptedException, IOException {
        replaceDaemon(BIN.resolve("stackd"));
    }

    /** Replaces the daemon with that of an earlier build. */
    void downgrade(Path tree) throws InterruptedException, IOException {
        replaceDaemon(tree.resolve("bin/stackd"));
    }

    void stopDaemon() throws InterruptedException {
        daemon.destroy();
        daemon.waitFor();
    }

    private void replaceDaemon(Path program) throws InterruptedException, IOException {
        stopDaemon();
        daemonProgram = program;
        restartDaemon();
        awaitDaemon();
    }

    /** Bugs are planted in this daemon, so {@link #close} accepts them in its log. */
    Installation expectingBugs() {
        expectsBugs = true;
        return this;
    }

    /** Adds these options from the next start of the daemon on. */
    public void options(String... more) {
        options = List.of(more);
    }

    Installation shared() {
        shared = true;
        return this;
    }

    /** Joins another node's cluster. */
    public Ended join(String token, String manager) {
        return query("swarm", "join", "--token", token, "--listen-addr", address, "--advertise-addr", address, manager);
    }

    /** Changes the node's address. All nodes share one host, so only the port changes. */
    public Ended move() {
        address = "127.0.0.1:" + FreePorts.next();
        return query("swarm", "update", "--listen-addr", address, "--advertise-addr", address);
    }

    /** The advertised address, as HOST:PORT. */
    public String address() {
        return address;
    }

    private Installation(Path directory, String engine, Map<String, String> environment) throws IOException {
        this(directory, engine, environment, BIN.resolve("stackd"));
    }

    private Installation(Path directory, String engine, Map<String, String> environment, Path daemonProgram)
            throws IOException {
        this.daemonProgram = daemonProgram;
        this.directory = directory;
        this.engine = engine;
        this.environment = Map.copyOf(environment);
        this.daemon = startDaemon();
    }

    /** The result of a command. */
    public record Ended(int code, String output, String errors) {
        public String all() {
            return "exit code " + code + "\n" + output + errors;
        }
    }

    /** A running command. Its output goes to files, so it never blocks on a reader. */
    public record Running(Process process, Path output, Path errors) {
        long pid() {
            return process.pid();
        }

        String errorsSoFar() {
            try {
                return Files.readString(errors);
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }
    }

    public Path data() {
        return directory.resolve("data");
    }

    /** The subnet of the cluster's first network, unless it is in use. */
    String firstSubnet() {
        return pool.replace("/16", "/24");
    }

    /** The daemon's address for the stackctl CLI. */
    public String host() {
        return "unix://" + directory.resolve("run/stackctl.sock");
    }

    /** The cluster's Docker API socket. */
    public Path dockerSocket() {
        return directory.resolve("run/docker.sock");
    }

    public Path daemonLog() {
        return directory.resolve("stackd.log");
    }

    private Process startDaemon() throws IOException {
        var builder = new ProcessBuilder(
                        daemonProgram.toString(),
                        "--data-dir",
                        data().toString(),
                        "--run-dir",
                        directory.resolve("run").toString(),
                        "--docker-host",
                        engine)
                .redirectErrorStream(true)
                .redirectOutput(ProcessBuilder.Redirect.appendTo(daemonLog().toFile()));
        builder.command().addAll(options);
        builder.environment().putAll(environment);
        var process = builder.start();
        Runtime.getRuntime().addShutdownHook(new Thread(process::destroyForcibly));
        return process;
    }

    /** Checks the socket first, because the CLI would start another daemon while this one is not up. */
    private boolean init() {
        return listens()
                && query("swarm", "init", "--listen-addr", address, "--default-addr-pool", pool)
                                .code()
                        == 0;
    }

    /** Also avoids the pools of killed test runs, whose bridges still exist. */
    private static String freePool() {
        try {
            var used = NetworkInterface.networkInterfaces()
                    .flatMap(NetworkInterface::inetAddresses)
                    .map(InetAddress::getHostAddress)
                    .toList();
            return IntStream.range(0, 100)
                    .mapToObj(_ -> "10.%d.".formatted(100 + COUNT.getAndIncrement() % 100))
                    .filter(start -> used.stream().noneMatch(address -> address.startsWith(start)))
                    .findFirst()
                    .map(start -> start + "0.0/16")
                    .orElseThrow();
        } catch (SocketException e) {
            throw new UncheckedIOException(e);
        }
    }

    public boolean listens() {
        return Files.exists(directory.resolve("run/stackctl.sock"))
                && query("version").code() == 0;
    }

    public void awaitDaemon() {
        Await.until("the daemon responds", LIMIT, () -> query("info").code() == 0);
    }

    /** Kills the daemon without a shutdown, as the OOM killer does. */
    public void killDaemon() throws InterruptedException, IOException {
        if (shared) {
            throw new IllegalStateException("other tests use this daemon; kill one of your own");
        }
        daemon.destroyForcibly().waitFor();
        // A stale socket would look like a listening daemon.
        Files.deleteIfExists(directory.resolve("run/stackctl.sock"));
    }

    /** Discards the secrets tmpfs, as a power failure does. */
    void loseMemory() throws IOException, InterruptedException {
        var unmount = new ProcessBuilder(
                        "umount", "--lazy", directory.resolve("run/secrets").toString())
                .start();
        if (unmount.waitFor() != 0) {
            throw new IOException("cannot unmount " + directory.resolve("run/secrets"));
        }
    }

    public void restartDaemon() throws IOException {
        daemon = startDaemon();
    }

    /** {@code other} holds the daemon's additional environment variables from now on. */
    public void restartDaemon(Map<String, String> other) throws IOException {
        environment = Map.copyOf(other);
        restartDaemon();
    }

    /** Runs a second daemon with the same socket but its own data directory. */
    Ended runSecondDaemon() throws IOException {
        return end(begun(new ProcessBuilder(
                BIN.resolve("stackd").toString(),
                "--data-dir",
                directory.resolve("data-of-second").toString(),
                "--run-dir",
                directory.resolve("run").toString(),
                "--docker-host",
                engine)));
    }

    public long pid() {
        return daemon.pid();
    }

    boolean daemonRuns() {
        return daemon.isAlive();
    }

    /** Runs the CLI in a separate process, as users do. */
    public Ended run(String... arguments) {
        return run(new byte[0], arguments);
    }

    /** Runs the CLI in this process, which leaves much more CPU for the daemons under test. */
    public Ended query(String... arguments) {
        return query(new byte[0], arguments);
    }

    public Ended query(byte[] input, String... arguments) {
        var run =
                CliRun.of(directory.resolve("run/stackctl.sock"), new String(input, StandardCharsets.UTF_8), arguments);
        return new Ended(run.code(), run.out(), run.err());
    }

    /** {@code variables} holds additional environment variables for the CLI. */
    public Ended runWith(Map<String, String> variables, String... arguments) {
        try {
            var tool = tool(arguments);
            tool.environment().putAll(variables);
            return end(begun(tool));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    public Ended run(byte[] input, String... arguments) {
        try {
            var running = start(arguments);
            try (var in = running.process().getOutputStream()) {
                in.write(input);
            }
            return end(running);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Starts the CLI. */
    public Running start(String... arguments) throws IOException {
        return begun(tool(arguments));
    }

    /** The full command line. */
    public List<String> command(String... arguments) {
        return tool(arguments).command();
    }

    /** Runs a shell command in this installation's directory, where {@code stackctl} connects to this daemon. */
    public Ended shell(String command) throws IOException {
        var shell = new ProcessBuilder("sh", "-c", command).directory(directory.toFile());
        shell.environment().put("PATH", BIN + ":" + System.getenv("PATH"));
        shell.environment().put("STACKCTL_HOST", host());
        // Keeps curl from sending requests for local ports to a configured proxy.
        shell.environment().put("no_proxy", "127.0.0.1");
        return end(begun(shell));
    }

    /** The options for {@code swarm init} that avoid the ports and subnets of other tests. */
    String initOptions() {
        return "--listen-addr " + address + " --default-addr-pool " + pool;
    }

    private ProcessBuilder tool(String... arguments) {
        var command = new ArrayList<>(List.of(
                "/usr/bin/env",
                "--default-signal=INT",
                BIN.resolve("stackctl").toString(),
                "--host",
                "unix://" + directory.resolve("run/stackctl.sock")));
        command.addAll(List.of(arguments));
        return new ProcessBuilder(command).directory(directory.toFile());
    }

    private Running begun(ProcessBuilder command) throws IOException {
        var output = Files.createTempFile(directory, "output", "");
        var errors = Files.createTempFile(directory, "errors", "");
        var process = command.redirectOutput(output.toFile())
                .redirectError(errors.toFile())
                .start();
        return new Running(process, output, errors);
    }

    public Ended end(Running running) throws IOException {
        var process = running.process();
        try {
            if (!process.waitFor(LIMIT.toSeconds(), TimeUnit.SECONDS)) {
                process.destroyForcibly();
                throw new AssertionError("a command timed out:\n" + running.errorsSoFar());
            }
        } catch (InterruptedException e) {
            process.destroyForcibly();
            throw new AssertionError("interrupted", e);
        }
        return new Ended(process.exitValue(), Files.readString(running.output()), running.errorsSoFar());
    }

    /** Runs the CLI on a terminal of the given size, which merges stdout and stderr. */
    Ended runAtTerminal(int rows, int columns, String... arguments) {
        return runBeside("true", rows, columns, arguments);
    }

    /** {@code meanwhile} is a shell command that runs concurrently on the same terminal. */
    Ended runBeside(String meanwhile, int rows, int columns, String... arguments) {
        try {
            var line = "stty rows %d cols %d; { %s; } & exec %s"
                    .formatted(rows, columns, meanwhile, String.join(" ", command(arguments)));
            return end(begun(new ProcessBuilder("script", "--quiet", "--return", "--command", line, "/dev/null")
                    .directory(directory.toFile())));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    public Path write(String name, String text) throws IOException {
        return Files.write(directory.resolve(name), text.getBytes(StandardCharsets.UTF_8));
    }

    @Override
    public void close() {
        if (!daemon.isAlive()) {
            return;
        }
        query("swarm", "leave", "--force");
        daemon.destroy();
        Await.until("the daemon has exited", LIMIT, () -> !daemon.isAlive());
        if (!expectsBugs) {
            ContainedBugs.assertNoneIn(daemonLog());
        }
    }
}
