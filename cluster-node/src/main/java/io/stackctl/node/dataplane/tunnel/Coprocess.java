package io.stackctl.node.dataplane.tunnel;

import io.stackctl.wire.process.Program;
import io.stackctl.wire.retry.Deadline;
import java.io.BufferedReader;
import java.io.IOException;
import java.lang.ProcessBuilder.Redirect;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/*
 * Starting a program such as ip or nft takes far longer than applying one change, so one process handles many changes.
 * It reads commands from a pipe and exits with the daemon at the latest, when the pipe closes. It prints nothing on
 * success, so each batch ends with an invalid command. The resulting error marks the end of the output: the line that
 * contains the command, and one more line.
 */
/** A long-running process of a host program that accepts batches of commands. */
final class Coprocess {
    private static final String END_MARKER = "end-of-batch";

    /** Maximum lines of output kept. The rest is discarded. */
    private static final int MAX_LINES = 10_000;

    private static final int MAX_LINE_LENGTH = 500;

    /** The process is replaced after this many batches, because some programs keep a history of their input. */
    private static final int MAX_BATCHES = 1000;

    private final List<String> command;
    private final Duration timeout;
    private final Duration idleTimeout;
    private Optional<Running> running = Optional.empty();
    private int batches;
    private Deadline idleDeadline = Deadline.expired();

    /**
     * Does not start the process yet.
     *
     * @param command the command line
     * @param timeout the timeout for one batch
     * @param idleTimeout the idle time after which the process is stopped
     */
    Coprocess(List<String> command, Duration timeout, Duration idleTimeout) {
        this.command = List.copyOf(command);
        this.timeout = timeout;
        this.idleTimeout = idleTimeout;
    }

    /**
     * Sends the lines and waits until the process has executed them.
     *
     * @return the output, including the error for the end marker
     * @throws IOException if the program is missing, exits or hangs; it is then unknown which lines ran
     */
    synchronized List<String> execute(List<String> lines) throws IOException {
        if (running.filter(Running::isAlive).isEmpty() || batches == MAX_BATCHES) {
            start();
        }
        batches++;
        var process = running.orElseThrow();
        var response = new FutureTask<>(() -> process.execute(lines));
        Thread.ofVirtual().name("coprocess").start(response);
        boolean responded = false;
        try {
            var output = response.get(timeout.toNanos(), TimeUnit.NANOSECONDS);
            responded = true;
            return output;
        } catch (TimeoutException timedOut) {
            throw new IOException("timed out after " + timeout.toSeconds() + " s");
        } catch (ExecutionException failure) {
            throw failure.getCause() instanceof IOException ioFailure ? ioFailure : new IOException(failure.getCause());
        } catch (InterruptedException stopping) {
            Thread.currentThread().interrupt();
            throw new IOException("interrupted");
        } finally {
            idleDeadline = Deadline.after(idleTimeout);
            if (!responded) {
                stop();
            }
        }
    }

    private void start() throws IOException {
        stop();
        var builder = new Program(command).allOutput(Redirect.PIPE);
        // Some programs would write a history file to the home directory.
        builder.environment().put("HOME", "/dev/null");
        var started = new Running(builder.start());
        running = Optional.of(started);
        batches = 0;
        scheduleIdleStop(started, idleTimeout);
    }

    /** Stops the process. The next batch starts a new one. */
    synchronized void stop() {
        running.ifPresent(process -> process.process.destroyForcibly());
        running = Optional.empty();
    }

    private void scheduleIdleStop(Running process, Duration delay) {
        CompletableFuture.delayedExecutor(delay.toNanos(), TimeUnit.NANOSECONDS).execute(() -> stopIfIdle(process));
    }

    private synchronized void stopIfIdle(Running process) {
        if (!running.equals(Optional.of(process))) {
            return;
        }
        var remaining = idleDeadline.remaining();
        if (remaining.isPositive()) {
            scheduleIdleStop(process, remaining);
        } else {
            stop();
        }
    }

    private record Running(Process process, BufferedReader output) {
        Running(Process process) {
            this(process, process.inputReader(StandardCharsets.UTF_8));
        }

        boolean isAlive() {
            return process.isAlive();
        }

        List<String> execute(List<String> lines) throws IOException {
            // Write and read concurrently, because a full pipe would block the other side.
            Thread.startVirtualThread(() -> write(lines));
            var output = new ArrayList<String>();
            boolean last = false;
            while (!last) {
                var line = readLine(output);
                last = line.contains(END_MARKER);
                if (last || output.size() < MAX_LINES) {
                    output.add(line);
                }
            }
            output.add(readLine(output));
            return output;
        }

        private void write(List<String> lines) {
            var text = new StringBuilder();
            lines.forEach(line -> text.append(line).append('\n'));
            try {
                var input = process.getOutputStream();
                input.write(text.append(END_MARKER).append('\n').toString().getBytes(StandardCharsets.UTF_8));
                input.flush();
            } catch (IOException ioFailure) {
                // The reader also notices the exit, and reports the last output.
            }
        }

        /** Reads the next line, truncated to the length limit. */
        private String readLine(List<String> received) throws IOException {
            var line = new StringBuilder();
            int next = output.read();
            while (next >= 0 && next != '\n') {
                if (line.length() < MAX_LINE_LENGTH) {
                    line.append((char) next);
                }
                next = output.read();
            }
            if (next < 0) {
                throw new IOException("the process exited: " + (received.isEmpty() ? line : received.getLast()));
            }
            return line.toString();
        }
    }
}
