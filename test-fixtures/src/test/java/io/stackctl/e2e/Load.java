package io.stackctl.e2e;

import io.stackctl.fixtures.Await;
import io.stackctl.fixtures.lab.Fabric;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** A running {@link LoadProgram} client, controlled and observed through its directory. */
public record Load(Path directory) {
    private static final Duration LIMIT = Duration.ofMinutes(1);

    /** The default number of threads per request kind. */
    static final int THREADS = 2;

    /** TCP, with one connection per request and with persistent connections. */
    static final List<String> STREAMS = List.of("new", "kept");

    /** {@link #STREAMS} plus UDP, with one socket per request and with a shared socket. */
    static final List<String> ALL = List.of("new", "kept", "datagram", "flow");

    /**
     * The results so far.
     *
     * @param failures the time, request kind and reason of each failure
     * @param slow the requests that succeeded after a delay
     */
    public record Counts(long good, long failed, List<String> failures, List<String> slow) {
        static final Counts NONE = new Counts(0, 0, List.of(), List.of());

        public Counts {
            failures = List.copyOf(failures);
            slow = List.copyOf(slow);
        }

        public Counts plus(Counts other) {
            return new Counts(
                    good + other.good, failed + other.failed, both(failures, other.failures), both(slow, other.slow));
        }

        private static List<String> both(List<String> some, List<String> others) {
            return Stream.concat(some.stream(), others.stream()).toList();
        }
    }

    /** Starts a client on this host. */
    public static Load at(Path root, int port) throws IOException {
        var load = in(root);
        var process = new ProcessBuilder(
                        command(LoadProgram.path().toString(), "127.0.0.1", port, load.directory.toString(), STREAMS))
                .redirectErrorStream(true)
                .redirectOutput(load.directory.resolve("output").toFile())
                .start();
        Runtime.getRuntime().addShutdownHook(new Thread(process::destroyForcibly));
        return load;
    }

    /** Starts a client in a lab, outside its hosts. */
    public static Load outside(Fabric fabric, Path root, String host, int port, List<String> kinds) throws IOException {
        var load = in(root);
        var program = LoadProgram.path().toString();
        fabric.startOutside("exec " + String.join(" ", command(program, host, port, load.directory.toString(), kinds)));
        return load;
    }

    /** Prepares a client that the caller starts with {@link #command} and {@link #mounts}. */
    public static Load in(Path root) throws IOException {
        return new Load(Files.createTempDirectory(root, "load"));
    }

    /** The client's command, which works in any image. */
    public static List<String> command(String host, int port) {
        return command(host, port, STREAMS);
    }

    public static List<String> command(String host, int port, List<String> kinds) {
        return command(LoadProgram.INSIDE, host, port, "/counts", kinds);
    }

    private static List<String> command(String program, String host, int port, String directory, List<String> kinds) {
        var command = new ArrayList<>(List.of(program, "ask", host, Integer.toString(port), directory));
        command.addAll(kinds);
        return command;
    }

    /** The mounts, each as source:target. */
    public List<String> mounts() {
        return List.of(LoadProgram.mount(), directory + ":/counts");
    }

    /** Starts sending requests and waits for the first response. All servers must be up. */
    public void begin() throws IOException {
        begin(THREADS);
    }

    /** {@code threads} is the number of threads per request kind. */
    public void begin(int threads) throws IOException {
        Files.move(
                Files.writeString(directory.resolve("threads"), Integer.toString(threads)), directory.resolve("begin"));
        Await.until("the load in " + directory + " gets responses", LIMIT, () -> counts().good() > 0);
    }

    /** Closes all connections and sends no requests until {@link #resume}. */
    public void pause() throws IOException {
        Files.writeString(directory.resolve("pause"), "");
        Await.until("the load in " + directory + " is paused", LIMIT, () -> output("resting=1"));
    }

    /** Resumes and waits for the next response. */
    void resume() throws IOException {
        var before = counts().good();
        Files.delete(directory.resolve("pause"));
        Await.until(
                "the load in " + directory + " gets responses",
                LIMIT,
                () -> output("resting=0") && counts().good() > before);
    }

    private boolean output(String line) {
        return lines().contains(line);
    }

    public void stop() throws IOException {
        Files.writeString(directory.resolve("stop"), "");
    }

    /** Stops the client and returns its totals. */
    public Counts end() throws IOException {
        stop();
        Await.until("the load in " + directory + " has stopped", LIMIT, () -> Files.exists(directory.resolve("ended")));
        return counts();
    }

    public Counts counts() {
        var lines = lines();
        return new Counts(
                sum(lines, ".good="), sum(lines, ".failed="), reported(lines, "FAILED "), reported(lines, "slow "));
    }

    private List<String> lines() {
        try {
            var file = directory.resolve("counts");
            return Files.exists(file) ? Files.readAllLines(file) : List.of();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static List<String> reported(List<String> lines, String begin) {
        return lines.stream().filter(line -> line.startsWith(begin)).toList();
    }

    private static long sum(List<String> lines, String key) {
        return lines.stream()
                .filter(line -> line.contains(key))
                .mapToLong(line -> Long.parseLong(line.substring(line.indexOf('=') + 1)))
                .sum();
    }
}
