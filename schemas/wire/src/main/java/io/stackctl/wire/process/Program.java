package io.stackctl.wire.process;

import io.stackctl.wire.retry.Deadline;
import java.io.ByteArrayInputStream;
import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.lang.ProcessBuilder.Redirect;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/** Builds and starts every child process. Use {@link #run} unless the child streams data or outlives the call. */
public final class Program {
    /** Holds either a path or a private key. Children inherit only a path. */
    public static final String CERTIFICATE_VARIABLE = "STACKCTL_CERTIFICATE";

    private static final int MAX_ERROR_BYTES = 1 << 20;
    private static final long MIN_POLL_MICROS = 200;
    private static final long MAX_POLL_MICROS = 20_000;

    private final ProcessBuilder builder;
    private Optional<InputStream> input = Optional.empty();
    private Optional<OutputStream> errorSink = Optional.empty();
    private boolean stopsGracefully;
    private ChildProcesses.Lifetime lifetime = ChildProcesses.Lifetime.WORK;

    /** {@code errors} is the beginning of the standard error. */
    public record Result(int code, BoundedOutput output, String errors) {}

    public Program(List<String> command) {
        this.builder = new ProcessBuilder(command);
    }

    /** The child's variables, which the caller may change. Initially those of this process. */
    public Map<String, String> environment() {
        return builder.environment();
    }

    public Program directory(Path directory) {
        builder.directory(directory.toFile());
        return this;
    }

    public Program input(String text) {
        return text.isEmpty()
                ? input(Redirect.from(new File("/dev/null")))
                : input(new ByteArrayInputStream(text.getBytes(StandardCharsets.UTF_8)));
    }

    public Program input(InputStream source) {
        input = Optional.of(source);
        return this;
    }

    public Program input(Redirect source) {
        builder.redirectInput(source);
        return this;
    }

    /** Sends standard output and standard error to the same place. */
    public Program allOutput(Redirect target) {
        builder.redirectErrorStream(true).redirectOutput(target);
        return this;
    }

    public Program errors(Redirect target) {
        builder.redirectError(target);
        return this;
    }

    /** Makes {@link #run} pass on the standard error as it arrives, instead of returning it. */
    public Program errors(OutputStream sink) {
        errorSink = Optional.of(sink);
        return this;
    }

    public Program inheritStreams() {
        builder.inheritIO();
        return this;
    }

    /** Makes {@link #run} stop the child and its descendants with SIGTERM, so that they can restore the terminal. */
    public Program stopGracefully() {
        stopsGracefully = true;
        return this;
    }

    /** Decides when an interrupted command stops the child. By default, it does so at once. */
    public Program lifetime(ChildProcesses.Lifetime other) {
        lifetime = other;
        return this;
    }

    /** Starts the child without limits. The caller reads its pipes and ends it. */
    public Process start() throws IOException {
        String certificate = environment().get(CERTIFICATE_VARIABLE);
        if (certificate != null && !new File(certificate).exists()) {
            environment().remove(CERTIFICATE_VARIABLE);
        }
        Process process = ChildProcesses.start(builder::start, lifetime);
        if (input.isPresent()) {
            InputStream source = input.get();
            Thread.ofPlatform().daemon().name("program-input").start(() -> feed(source, process));
        }
        return process;
    }

    /**
     * Runs the child until it exits, and stops it on a timeout or an interrupt. Its pipes are polled instead of read to
     * their end, because a descendant such as ssh's master may keep them open. An exit ends the wait at once.
     */
    public Result run(Duration timeout, int maxOutputBytes) throws IOException, InterruptedException, TimeoutException {
        var output = new BoundedOutput(maxOutputBytes);
        var errors = new BoundedOutput(MAX_ERROR_BYTES);
        Process process = start();
        try {
            if (input.isEmpty()) {
                process.getOutputStream().close();
            }
            var deadline = Deadline.after(timeout);
            long pause = MIN_POLL_MICROS;
            while (true) {
                // Checked first, so that a stall of this process does not count against a child that has exited.
                boolean expired = deadline.hasExpired();
                boolean exited = process.waitFor(pause, TimeUnit.MICROSECONDS);
                int copied = copyAvailable(process.getInputStream(), output)
                        + copyAvailable(process.getErrorStream(), errorSink.orElse(errors));
                if (exited) {
                    return new Result(process.exitValue(), output, errors.excerpt());
                }
                if (expired) {
                    throw new TimeoutException();
                }
                pause = copied > 0 ? MIN_POLL_MICROS : Math.min(2 * pause, MAX_POLL_MICROS);
            }
        } finally {
            stop(process);
        }
    }

    /** Copies a pipe of a started child in the background. The result completes when the pipe closes. */
    public static CompletableFuture<Void> drain(InputStream pipe, OutputStream sink) {
        var closed = new CompletableFuture<Void>();
        Thread.ofPlatform().daemon().name("program-output").start(() -> {
            try (pipe) {
                pipe.transferTo(sink);
            } catch (IOException _) {
                // The child was stopped.
            } finally {
                closed.complete(null);
            }
        });
        return closed;
    }

    private static void feed(InputStream source, Process process) {
        try (var pipe = process.getOutputStream()) {
            source.transferTo(pipe);
        } catch (IOException _) {
            // The child exited early, and its exit code and output show why.
        }
    }

    private static int copyAvailable(InputStream pipe, OutputStream sink) throws IOException {
        byte[] bytes = pipe.readNBytes(pipe.available());
        sink.write(bytes);
        return bytes.length;
    }

    private void stop(Process process) {
        if (!process.isAlive()) {
            return;
        }
        if (stopsGracefully) {
            var descendants = process.descendants().toList();
            process.destroy();
            descendants.forEach(ProcessHandle::destroy);
        } else {
            process.destroyForcibly();
        }
    }
}
