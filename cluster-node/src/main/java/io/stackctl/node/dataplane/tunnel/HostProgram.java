package io.stackctl.node.dataplane.tunnel;

import io.stackctl.wire.process.Program;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeoutException;

/** Runs a host networking program such as {@code ip}. Many changes share one process. */
public final class HostProgram {
    private static final List<String> DIRECTORIES =
            List.of("/usr/sbin", "/sbin", "/usr/bin", "/bin", "/usr/local/sbin");
    private static final Path INTERFACES = Path.of("/sys/class/net");

    /** The property is for tests in an emulated machine, where starting one program can take longer than this. */
    private static final Duration TIMEOUT = Duration.ofSeconds(Long.getLong("stackctl.host-program-seconds", 10));

    private static final int MAX_OUTPUT_LENGTH = 500;
    private static final int MAX_LISTING_BYTES = 64 << 20;

    /** A long-running process is stopped after this much time without a change. */
    private static final Duration IDLE_TIMEOUT = Duration.ofMinutes(1);

    private final List<String> commandLine;
    private final CommandBatches batches;
    private final RulesetChanges ruleset;
    private final Optional<ListingCache> listings;

    private HostProgram(List<String> commandLine, Optional<ListingCache> listings) {
        this.listings = listings;
        this.commandLine = List.copyOf(commandLine);
        this.batches = new CommandBatches(commandLine, TIMEOUT, IDLE_TIMEOUT, new InterfaceIndexes(INTERFACES));
        this.ruleset = new RulesetChanges(commandLine, TIMEOUT, IDLE_TIMEOUT);
    }

    /**
     * The last element of {@code commandLine} is the program itself; any earlier elements are a wrapper that starts it.
     */
    public static HostProgram of(List<String> commandLine) {
        return new HostProgram(commandLine, Optional.empty());
    }

    /** Returns empty if the program is not installed. */
    public static Optional<HostProgram> find(String name) {
        return DIRECTORIES.stream()
                .map(directory -> Path.of(directory, name))
                .filter(Files::isExecutable)
                .findFirst()
                .map(program -> new HostProgram(List.of(program.toString()), ListingCache.of(name)));
    }

    /** Returns the sibling program whose name has this suffix, such as {@code iptables-restore}. */
    public HostProgram withSuffix(String suffix) {
        var command = new ArrayList<>(commandLine);
        command.set(command.size() - 1, commandLine.getLast() + suffix);
        return of(command);
    }

    /**
     * Runs {@code ip} or {@code bridge} commands. A failed command does not affect the others, and is thrown
     * afterwards.
     */
    public void runBatch(List<String> lines) throws IOException {
        runBatch(List.of(), lines);
    }

    /** Runs {@code ip} or {@code bridge} commands and ignores failures. */
    void tryBatch(List<String> lines) {
        try {
            runBatch(lines, List.of());
        } catch (IOException _) {
            // The objects to remove were already gone.
        }
    }

    /**
     * Runs {@code ip} or {@code bridge} commands. The {@code removals} may fail, because their targets may already be
     * gone.
     */
    void runBatch(List<String> removals, List<String> lines) throws IOException {
        var all = new ArrayList<>(removals);
        all.addAll(lines);
        if (all.isEmpty()) {
            return;
        }
        var mayFail = Set.copyOf(removals);
        for (var failure : executeBatch(all)) {
            if (!mayFail.contains(failure.command())) {
                batches.restart();
                throw commandFailed(failure.text(), failure.command());
            }
        }
    }

    private List<CommandBatches.Failure> executeBatch(List<String> lines) throws IOException {
        try {
            return batches.run(lines);
        } catch (IOException failure) {
            throw new IOException(name() + ": " + failure.getMessage(), failure);
        }
    }

    /** Changes the firewall atomically, given one statement per line. Only for {@code nft}. */
    public void change(String statements) throws IOException {
        if (!ruleset.canApply(statements)) {
            var _ = run(statements, "-f", "-");
            return;
        }
        var errors = applyChanges(statements);
        if (!errors.isEmpty()) {
            throw commandFailed(String.join("\n", errors), "-i");
        }
    }

    private List<String> applyChanges(String statements) throws IOException {
        try {
            return ruleset.apply(statements);
        } catch (IOException failure) {
            throw new IOException(name() + ": " + failure.getMessage(), failure);
        }
    }

    /** Whether the interface is a VXLAN device that sends to the given port from that source. Only for {@code ip}. */
    boolean hasTunnel(String device, int port, TunnelSource source) throws IOException {
        var output = run("", "-d", "link", "show", device);
        return output.contains(" dstport " + port + " ") && source.isShownIn(output);
    }

    /** The program ran to completion and reported a failure. */
    public static final class CommandFailedException extends IOException {
        private static final long serialVersionUID = 1;

        CommandFailedException(String message) {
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
        var result = requireSuccess(execute(input, arguments), arguments);
        return result.output().text() + result.errors();
    }

    /**
     * Lists firewall rules, interfaces, addresses or routes. Returns only standard output, so that warnings cannot
     * corrupt a long listing. Starts no program if they have not changed since the last call, so it is not for counters
     * or neighbors.
     */
    public String list(String... arguments) throws IOException {
        var command = new ArrayList<>(commandLine);
        command.addAll(List.of(arguments));
        var result = listings.isPresent() && ListingCache.appliesToThisThread()
                ? listings.get().get(command, () -> execute("", arguments))
                : execute("", arguments);
        return requireSuccess(result, arguments).output().text();
    }

    private Program.Result requireSuccess(Program.Result result, String... arguments) throws IOException {
        if (result.code() != 0) {
            throw commandFailed(result.output().excerpt() + result.errors(), String.join(" ", arguments));
        }
        return result;
    }

    private CommandFailedException commandFailed(String text, String command) {
        var output = text.strip();
        return new CommandFailedException(name() + " " + command + " failed: "
                + output.substring(0, Math.min(output.length(), MAX_OUTPUT_LENGTH)));
    }

    private Program.Result execute(String input, String... arguments) throws IOException {
        var command = new ArrayList<>(commandLine);
        command.addAll(List.of(arguments));
        try {
            return new Program(command).input(input).run(TIMEOUT, MAX_LISTING_BYTES);
        } catch (TimeoutException _) {
            throw new IOException(name() + " timed out after " + TIMEOUT.toSeconds() + " s");
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
            throw new IOException("interrupted while running " + name());
        }
    }

    public String name() {
        return String.valueOf(Path.of(commandLine.getLast()).getFileName());
    }
}
