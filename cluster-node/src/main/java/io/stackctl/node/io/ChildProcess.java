package io.stackctl.node.io;

import io.stackctl.wire.process.BoundedOutput;
import io.stackctl.wire.process.Program;
import io.stackctl.wire.retry.Deadline;
import java.io.IOException;
import java.io.InputStream;
import java.io.InterruptedIOException;
import java.io.OutputStream;
import java.lang.ProcessBuilder.Redirect;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.stream.Collectors;

/** A child process on the host. Closing it kills it. It does not inherit the daemon's protection from the OOM killer. */
public final class ChildProcess implements AutoCloseable {
    /** How long a program may make no progress. Its total time has no limit, because that depends on the size of a volume. */
    public static final Duration STALL_TIMEOUT = Duration.ofMinutes(30);

    private static final int PROGRESS_SAMPLES = 30;
    private static final Duration END_TIMEOUT = Duration.ofSeconds(30);
    private static final int MAX_MESSAGE_BYTES = 16 << 10;
    private static final int MAX_REPORTED_LINES = 3;

    /** Sets the score before the program starts, because rsync forks at once. */
    private static final String RESET_OOM_SCORE = "echo 0 2>/dev/null >/proc/self/oom_score_adj; exec \"$@\"";

    private final String program;
    private final Process process;

    private final BoundedOutput messages = new BoundedOutput(MAX_MESSAGE_BYTES);
    private final CompletableFuture<Void> drained;

    /** How a program ended. {@code messages} is the beginning of its diagnostic output. */
    public record Result(int code, String messages) {
        public String summary() {
            return messages.isBlank()
                    ? "exit code " + code
                    : messages.lines()
                            .filter(line -> !line.startsWith("block ") && !line.startsWith("tar: Exiting with"))
                            .limit(MAX_REPORTED_LINES)
                            .collect(Collectors.joining("; "));
        }
    }

    /** Runs a short program whose time and memory do not depend on any data, so it keeps the daemon's OOM score. */
    public static Result probe(List<String> command, Duration timeout)
            throws IOException, InterruptedException, TimeoutException {
        var result = withEnvironment(new Program(command), Map.of())
                .allOutput(Redirect.PIPE)
                .run(timeout, MAX_MESSAGE_BYTES);
        return new Result(result.code(), result.output().excerpt());
    }

    /** Starts a program whose stdout is data, to be read from {@link #output}. */
    public static ChildProcess startWithOutput(List<String> command) throws IOException {
        return new ChildProcess(command.getFirst(), new Program(command), Map.of(), Process::getErrorStream)
                .withOrdinaryOomScore();
    }

    /** Starts a program whose stdout is collected with its stderr as diagnostic output. */
    public static ChildProcess start(List<String> command) throws IOException {
        return new ChildProcess(
                        command.getFirst(),
                        new Program(command).allOutput(Redirect.PIPE),
                        Map.of(),
                        Process::getInputStream)
                .withOrdinaryOomScore();
    }

    /** Like {@link #startWithOutput}, but the kernel kills the program if the calling platform thread or the daemon ends. */
    public static ChildProcess startTiedToThread(List<String> command, Path directory, Map<String, String> environment)
            throws IOException {
        var tied = new ArrayList<>(
                List.of("setpriv", "--pdeathsig", "KILL", "--", "/bin/sh", "-c", RESET_OOM_SCORE, "sh"));
        tied.addAll(command);
        var variables = new HashMap<>(environment);
        variables.putIfAbsent("PATH", System.getenv().getOrDefault("PATH", "/usr/bin:/bin"));
        return new ChildProcess(
                command.getFirst(), new Program(tied).directory(directory), variables, Process::getErrorStream);
    }

    private ChildProcess(
            String program,
            Program builder,
            Map<String, String> environment,
            Function<Process, InputStream> diagnostics)
            throws IOException {
        this.program = program;
        this.process = withEnvironment(builder, environment).start();
        this.drained = Program.drain(diagnostics.apply(process), messages);
    }

    private static Program withEnvironment(Program program, Map<String, String> environment) {
        // Clear the environment, so that variables such as TAR_OPTIONS cannot change the result. Use the C locale,
        // because callers parse the program's messages.
        program.environment().clear();
        program.environment().putAll(environment);
        program.environment().put("LC_ALL", "C");
        return program;
    }

    private ChildProcess withOrdinaryOomScore() {
        try {
            Files.writeString(Path.of("/proc/" + process.pid() + "/oom_score_adj"), "0");
        } catch (IOException _) {
            // The program has ended, or the daemon had no protection to pass on.
        }
        return this;
    }

    /** Returns the complete lines of diagnostic output that the program has printed so far. */
    public String diagnosticOutput() {
        String text = messages.excerpt();
        return text.substring(0, text.lastIndexOf("\n") + 1);
    }

    public InputStream output() {
        return process.getInputStream();
    }

    public OutputStream input() {
        return process.getOutputStream();
    }

    public Process process() {
        return process;
    }

    public Result await() throws InterruptedException {
        return result(process.waitFor());
    }

    /** Like {@link #join(Duration, BooleanSupplier)}, for a program that uses CPU time as it works. */
    public Result join() throws IOException {
        return join(STALL_TIMEOUT, () -> false);
    }

    /**
     * Waits for as long as the program makes progress: it uses CPU time, or {@code progressed} reports other work since its last
     * call. An interrupt ends the wait, unless it came before the call, so that an interrupted thread can still clean up. The
     * thread stays interrupted in both cases.
     *
     * @throws IOException if the program has not finished; closing it then kills it
     */
    public Result join(Duration stallTimeout, BooleanSupplier progressed) throws IOException {
        boolean interrupted = Thread.interrupted();
        try {
            awaitExit(stallTimeout, progressed);
            return result(process.exitValue());
        } catch (InterruptedException _) {
            interrupted = true;
            throw new InterruptedIOException(program + " was interrupted before it finished");
        } finally {
            if (interrupted) {
                Thread.currentThread().interrupt();
            }
        }
    }

    private void awaitExit(Duration stallTimeout, BooleanSupplier progressed) throws IOException, InterruptedException {
        var deadline = Deadline.after(stallTimeout);
        Duration used = Duration.ZERO;
        while (!process.waitFor(stallTimeout.dividedBy(PROGRESS_SAMPLES))) {
            Duration before = used;
            used = process.info().totalCpuDuration().orElse(before);
            if (progressed.getAsBoolean() || !used.equals(before)) {
                deadline = Deadline.after(stallTimeout);
            } else if (deadline.hasExpired()) {
                throw new IOException(program + " made no progress for " + stallTimeout.toMinutes()
                        + " minutes and did not finish; check the disk or mount, and try again");
            }
        }
    }

    private Result result(int code) {
        awaitEnd(drained);
        return new Result(code, messages.excerpt());
    }

    /** A killed program stays while it waits for a hung mount, and its children can keep its output open. */
    private static void awaitEnd(CompletableFuture<Void> end) {
        end.copy()
                .completeOnTimeout(null, END_TIMEOUT.toSeconds(), TimeUnit.SECONDS)
                .join();
    }

    @Override
    public void close() {
        process.destroyForcibly();
        awaitEnd(CompletableFuture.allOf(process.onExit(), drained));
    }
}
