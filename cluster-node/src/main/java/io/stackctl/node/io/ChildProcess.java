package io.stackctl.node.io;

import io.stackctl.wire.process.BoundedOutput;
import io.stackctl.wire.process.Program;
import java.io.IOException;
import java.io.InputStream;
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
import java.util.concurrent.TimeoutException;
import java.util.function.Function;
import java.util.stream.Collectors;

/** A child process on the host. Closing it kills it. It does not inherit the daemon's protection from the OOM killer. */
public final class ChildProcess implements AutoCloseable {
    private static final int MAX_MESSAGE_BYTES = 16 << 10;
    private static final int MAX_REPORTED_LINES = 3;

    /** Sets the score before the program starts, because rsync forks at once. */
    private static final String RESET_OOM_SCORE = "echo 0 2>/dev/null >/proc/self/oom_score_adj; exec \"$@\"";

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
        return new ChildProcess(new Program(command), Map.of(), Process::getErrorStream).withOrdinaryOomScore();
    }

    /** Starts a program whose stdout is collected with its stderr as diagnostic output. */
    public static ChildProcess start(List<String> command) throws IOException {
        return new ChildProcess(new Program(command).allOutput(Redirect.PIPE), Map.of(), Process::getInputStream)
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
        return new ChildProcess(new Program(tied).directory(directory), variables, Process::getErrorStream);
    }

    private ChildProcess(Program builder, Map<String, String> environment, Function<Process, InputStream> diagnostics)
            throws IOException {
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

    /** Waits for the program to exit even if the thread is interrupted, so that cleanup can complete. */
    public Result join() {
        return result(process.onExit().join().exitValue());
    }

    private Result result(int code) {
        drained.join();
        return new Result(code, messages.excerpt());
    }

    @Override
    public void close() {
        process.destroyForcibly();
        var _ = join();
    }
}
