package io.stackctl.node.dataplane.tunnel;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/** Runs a host networking program such as {@code ip}. Many changes share one process. */
public final class HostProgram {
    private static final List<String> DIRECTORIES =
            List.of("/usr/sbin", "/sbin", "/usr/bin", "/bin", "/usr/local/sbin");
    private static final Path INTERFACES = Path.of("/sys/class/net");
    private static final Duration LIMIT = Duration.ofSeconds(10);
    private static final int MAX_OUTPUT_LENGTH = 500;

    /** A long-running process is stopped after this much time without a change. */
    private static final Duration IDLE = Duration.ofMinutes(1);

    private final List<String> start;
    private final CommandBatches batches;
    private final RulesetChanges ruleset;

    private HostProgram(List<String> start) {
        this.start = List.copyOf(start);
        this.batches = new CommandBatches(start, LIMIT, IDLE, new InterfaceNumbers(INTERFACES));
        this.ruleset = new RulesetChanges(start, LIMIT, IDLE);
    }

    /** {@code start} is the command line; its last element is the program itself. */
    public static HostProgram of(List<String> start) {
        return new HostProgram(start);
    }

    /** Returns empty if the program is not installed. */
    public static Optional<HostProgram> find(String name) {
        return DIRECTORIES.stream()
                .map(directory -> Path.of(directory, name))
                .filter(Files::isExecutable)
                .findFirst()
                .map(program -> of(List.of(program.toString())));
    }

    /** Returns the sibling program whose name has this suffix, such as {@code iptables-restore}. */
    public HostProgram beside(String ending) {
        var words = new ArrayList<>(start);
        words.set(words.size() - 1, start.getLast() + ending);
        return of(words);
    }

    /**
     * Runs {@code ip} or {@code bridge} commands. A failed command does not affect the others, and is thrown
     * afterwards.
     */
    public void doAll(List<String> lines) throws IOException {
        doAll(List.of(), lines);
    }

    /** Runs {@code ip} or {@code bridge} commands and ignores failures. */
    void tryAll(List<String> lines) {
        try {
            doAll(lines, List.of());
        } catch (IOException _) {
            // The objects to remove were already gone.
        }
    }

    /**
     * Runs {@code ip} or {@code bridge} commands. The {@code removals} may fail, because their targets may already be
     * gone.
     */
    void doAll(List<String> removals, List<String> lines) throws IOException {
        var all = new ArrayList<>(removals);
        all.addAll(lines);
        if (all.isEmpty()) {
            return;
        }
        var mayFail = Set.copyOf(removals);
        for (var failure : batches(all)) {
            if (!mayFail.contains(failure.command())) {
                batches.restart();
                throw refusal(failure.text(), failure.command());
            }
        }
    }

    private List<CommandBatches.Failure> batches(List<String> lines) throws IOException {
        try {
            return batches.run(lines);
        } catch (IOException failure) {
            throw new IOException(name() + ": " + failure.getMessage(), failure);
        }
    }

    /** Changes the firewall atomically, given one statement per line. Only for {@code nft}. */
    public void change(String statements) throws IOException {
        if (!ruleset.take(statements)) {
            var _ = run(statements, "-f", "-");
            return;
        }
        var invalid = changes(statements);
        if (!invalid.isEmpty()) {
            throw refusal(String.join("\n", invalid), "-i");
        }
    }

    private List<String> changes(String statements) throws IOException {
        try {
            return ruleset.apply(statements);
        } catch (IOException failure) {
            throw new IOException(name() + ": " + failure.getMessage(), failure);
        }
    }

    /** Whether the interface is a VXLAN device that sends to the given port. Only for {@code ip}. */
    boolean hasTunnel(String device, int port) throws IOException {
        return hasTunnel(device, port, "");
    }

    /** {@code location} is the source address and underlying device as {@code ip} prints them; empty matches any. */
    boolean hasTunnel(String device, int port, String location) throws IOException {
        var output = run("", "-d", "link", "show", device);
        return output.contains(" dstport " + port + " ") && output.contains(location);
    }

    /** The program ran to completion and reported a failure. */
    public static final class Refusal extends IOException {
        private static final long serialVersionUID = 1;

        Refusal(String message) {
            super(message);
        }
    }

    /**
     * Runs the program to completion.
     *
     * @param input its standard input
     * @return its standard output followed by its standard error
     * @throws IOException if it fails or times out; the message includes its output
     */
    public String run(String input, String... arguments) throws IOException {
        return ended(input, arguments).allOutput();
    }

    /** Like {@link #run}, but returns only standard output, so that warnings cannot corrupt a long listing. */
    public String list(String... arguments) throws IOException {
        return ended("", arguments).output();
    }

    private Ended ended(String input, String... arguments) throws IOException {
        var ended = end(input, arguments);
        if (ended.code() != 0) {
            throw refusal(ended.allOutput(), String.join(" ", arguments));
        }
        return ended;
    }

    private Refusal refusal(String text, String command) {
        var output = text.strip();
        return new Refusal(name() + " " + command + " failed: "
                + output.substring(0, Math.min(output.length(), MAX_OUTPUT_LENGTH)));
    }

    private record Ended(int code, String output, String errorOutput) {
        String allOutput() {
            return output + errorOutput;
        }
    }

    private Ended end(String input, String... arguments) throws IOException {
        var command = new ArrayList<>(start);
        command.addAll(List.of(arguments));
        var process = new ProcessBuilder(command).start();
        // Use all pipes concurrently, because a full pipe would block the other side.
        Thread.startVirtualThread(() -> write(process, input));
        var output = reading(process.getInputStream());
        var errorOutput = reading(process.getErrorStream());
        try {
            if (!process.waitFor(LIMIT.toMillis(), TimeUnit.MILLISECONDS)) {
                process.destroyForcibly();
                throw new IOException(name() + " timed out after " + LIMIT.toSeconds() + " s");
            }
            return new Ended(process.exitValue(), output.join(), errorOutput.join());
        } catch (InterruptedException _) {
            process.destroyForcibly();
            Thread.currentThread().interrupt();
            throw new IOException("interrupted while running " + name());
        }
    }

    private static void write(Process process, String input) {
        try (var stream = process.getOutputStream()) {
            stream.write(input.getBytes(StandardCharsets.UTF_8));
        } catch (IOException _) {
            // The process exited before reading all input; its output gives the reason.
        }
    }

    private static CompletableFuture<String> reading(InputStream from) {
        var text = new CompletableFuture<String>();
        Thread.startVirtualThread(() -> text.complete(read(from)));
        return text;
    }

    private static String read(InputStream from) {
        try (from) {
            return new String(from.readAllBytes(), StandardCharsets.UTF_8);
        } catch (IOException cut) {
            return String.valueOf(cut.getMessage());
        }
    }

    private String name() {
        return String.valueOf(Path.of(start.getLast()).getFileName());
    }
}
