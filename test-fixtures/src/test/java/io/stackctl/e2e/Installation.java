package io.stackctl.e2e;

import io.stackctl.cli.ToolRun;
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

/** One machine's daemon and the tool that talks to it, both from the built tree; all its files are in one folder. */
final class Installation implements AutoCloseable {
    private static final Duration LIMIT = Duration.ofMinutes(2);
    private static final Path BIN = Path.of("..", "bin").toAbsolutePath().normalize();

    private static final AtomicInteger COUNT = new AtomicInteger();

    private final Path folder;
    private final String engine;
    private Map<String, String> environment;
    private String address = "127.0.0.1:" + FreePorts.next();
    /** Machines of one test run share the kernel: two bridges with the same subnet would take each other's packets. */
    private final String pool = freePool();

    private Process daemon;

    /** Tests that run side by side use it: none of them may take it away from the others. */
    private boolean shared;

    private boolean expectsBugs;
    private List<String> options = List.of();

    /** A running daemon that is the one manager of a cluster. */
    static Installation founded(Path root, String engine) throws IOException {
        return founded(root, engine, Map.of());
    }

    /** {@code environment}: what the daemon has besides ours. */
    static Installation founded(Path root, String engine, Map<String, String> environment) throws IOException {
        var machine = new Installation(Files.createTempDirectory(root, "machine"), engine, environment);
        Await.until("the cluster is founded", LIMIT, machine::init);
        return machine;
    }

    /** A running daemon that belongs to no cluster yet. */
    static Installation alone(Path root, String engine) throws IOException {
        return alone(root, engine, Map.of());
    }

    /** {@code environment}: what the daemon has besides ours. */
    static Installation alone(Path root, String engine, Map<String, String> environment) throws IOException {
        var machine = new Installation(Files.createTempDirectory(root, "machine"), engine, environment);
        Await.until("the daemon listens", LIMIT, machine::listens);
        return machine;
    }

    /** Bugs are planted in this daemon, so {@link #close} accepts them in its log. */
    Installation expectingBugs() {
        expectsBugs = true;
        return this;
    }

    /** Adds these options from the next start of the daemon on. */
    void options(String... more) {
        options = List.of(more);
    }

    Installation shared() {
        shared = true;
        return this;
    }

    /** Joins the cluster of another machine. */
    Ended join(String token, String manager) {
        return ask("swarm", "join", "--token", token, "--listen-addr", address, "--advertise-addr", address, manager);
    }

    /** Gives the machine another address, as far as one machine has any: another port. */
    Ended move() {
        address = "127.0.0.1:" + FreePorts.next();
        return ask("swarm", "update", "--listen-addr", address, "--advertise-addr", address);
    }

    /** Where other nodes reach this one, HOST:PORT. */
    String address() {
        return address;
    }

    private Installation(Path folder, String engine, Map<String, String> environment) throws IOException {
        this.folder = folder;
        this.engine = engine;
        this.environment = Map.copyOf(environment);
        TrainedCaches.make();
        this.daemon = startDaemon();
    }

    /** What a command came to. */
    record Ended(int code, String output, String errors) {
        String all() {
            return "exit code " + code + "\n" + output + errors;
        }
    }

    /** A command under way; its output goes to files, so that it never waits for a reader. */
    record Running(Process process, Path output, Path errors) {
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

    Path data() {
        return folder.resolve("data");
    }

    /** What the first network of the cluster gets, unless somebody has it. */
    String firstSubnet() {
        return pool.replace("/16", "/24");
    }

    /** Where our own tool does. */
    String host() {
        return "unix://" + folder.resolve("run/stackctl.sock");
    }

    /** Where Docker's own tools reach the cluster. */
    Path dockerSocket() {
        return folder.resolve("run/docker.sock");
    }

    Path daemonLog() {
        return folder.resolve("stackd.log");
    }

    private Process startDaemon() throws IOException {
        var builder = new ProcessBuilder(
                        BIN.resolve("stackd").toString(),
                        "--data-dir",
                        data().toString(),
                        "--run-dir",
                        folder.resolve("run").toString(),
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

    /** The tool would start a daemon of its own while this one is not up. */
    private boolean init() {
        return listens()
                && ask("swarm", "init", "--listen-addr", address, "--default-addr-pool", pool)
                                .code()
                        == 0;
    }

    /** Not one of a test run that was killed either: its bridges are still there. */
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

    boolean listens() {
        return Files.exists(folder.resolve("run/stackctl.sock"))
                && ask("version").code() == 0;
    }

    void awaitDaemon() {
        Await.until("the daemon answers", LIMIT, () -> ask("info").code() == 0);
    }

    /** As the kernel does it when memory is short: no goodbye. */
    void killDaemon() throws InterruptedException, IOException {
        if (shared) {
            throw new IllegalStateException("other tests use this daemon; kill one of your own");
        }
        daemon.destroyForcibly().waitFor();
        // What it left would look like a daemon that listens.
        Files.deleteIfExists(folder.resolve("run/stackctl.sock"));
    }

    /** What a power cut does to a folder in memory. */
    void loseMemory() throws IOException, InterruptedException {
        var unmount = new ProcessBuilder(
                        "umount", "--lazy", folder.resolve("run/secrets").toString())
                .start();
        if (unmount.waitFor() != 0) {
            throw new IOException("cannot unmount " + folder.resolve("run/secrets"));
        }
    }

    void restartDaemon() throws IOException {
        daemon = startDaemon();
    }

    /** {@code other}: what the daemon has besides ours from now on. */
    void restartDaemon(Map<String, String> other) throws IOException {
        environment = Map.copyOf(other);
        restartDaemon();
    }

    /** A second daemon at the same socket, with data of its own. */
    Ended runSecondDaemon() throws IOException {
        return end(begun(new ProcessBuilder(
                BIN.resolve("stackd").toString(),
                "--data-dir",
                folder.resolve("data-of-second").toString(),
                "--run-dir",
                folder.resolve("run").toString(),
                "--docker-host",
                engine)));
    }

    long pid() {
        return daemon.pid();
    }

    boolean daemonRuns() {
        return daemon.isAlive();
    }

    /** Runs the tool as users do, in a process of its own. */
    Ended run(String... arguments) {
        return run(new byte[0], arguments);
    }

    /** The same in this process, which costs the daemons under test much less of their processors. */
    Ended ask(String... arguments) {
        return ask(new byte[0], arguments);
    }

    Ended ask(byte[] input, String... arguments) {
        var run = ToolRun.of(folder.resolve("run/stackctl.sock"), new String(input, StandardCharsets.UTF_8), arguments);
        return new Ended(run.code(), run.out(), run.err());
    }

    /** {@code variables}: what the tool has besides ours. */
    Ended runWith(Map<String, String> variables, String... arguments) {
        try {
            var tool = tool(arguments);
            tool.environment().putAll(variables);
            return end(begun(tool));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    Ended run(byte[] input, String... arguments) {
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

    /** Starts the tool. */
    Running start(String... arguments) throws IOException {
        return begun(tool(arguments));
    }

    /** The words of its command line. */
    List<String> command(String... arguments) {
        return tool(arguments).command();
    }

    private ProcessBuilder tool(String... arguments) {
        var command = new ArrayList<>(List.of(
                "/usr/bin/env",
                "--default-signal=INT",
                BIN.resolve("stackctl").toString(),
                "--host",
                "unix://" + folder.resolve("run/stackctl.sock")));
        command.addAll(List.of(arguments));
        return new ProcessBuilder(command).directory(folder.toFile());
    }

    private Running begun(ProcessBuilder command) throws IOException {
        var output = Files.createTempFile(folder, "output", "");
        var errors = Files.createTempFile(folder, "errors", "");
        var process = command.redirectOutput(output.toFile())
                .redirectError(errors.toFile())
                .start();
        return new Running(process, output, errors);
    }

    Ended end(Running running) throws IOException {
        var process = running.process();
        try {
            if (!process.waitFor(LIMIT.toSeconds(), TimeUnit.SECONDS)) {
                process.destroyForcibly();
                throw new AssertionError("a command did not end:\n" + running.errorsSoFar());
            }
        } catch (InterruptedException e) {
            process.destroyForcibly();
            throw new AssertionError("interrupted", e);
        }
        return new Ended(process.exitValue(), Files.readString(running.output()), running.errorsSoFar());
    }

    /** Runs the tool as somebody who sits at a terminal of that size; both outputs are one there. */
    Ended runAtTerminal(int rows, int columns, String... arguments) {
        return runBeside("true", rows, columns, arguments);
    }

    /** {@code meanwhile}: a line of shell that runs beside it at the same terminal. */
    Ended runBeside(String meanwhile, int rows, int columns, String... arguments) {
        try {
            var line = "stty rows %d cols %d; { %s; } & exec %s"
                    .formatted(rows, columns, meanwhile, String.join(" ", command(arguments)));
            return end(begun(new ProcessBuilder("script", "--quiet", "--return", "--command", line, "/dev/null")
                    .directory(folder.toFile())));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    Path write(String name, String text) throws IOException {
        return Files.write(folder.resolve(name), text.getBytes(StandardCharsets.UTF_8));
    }

    @Override
    public void close() {
        if (!daemon.isAlive()) {
            return;
        }
        ask("swarm", "leave", "--force");
        daemon.destroy();
        Await.until("the daemon has ended", LIMIT, () -> !daemon.isAlive());
        if (!expectsBugs) {
            ContainedBugs.assertNoneIn(daemonLog());
        }
    }
}
