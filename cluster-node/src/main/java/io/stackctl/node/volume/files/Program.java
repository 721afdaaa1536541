package io.stackctl.node.volume.files;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;

/** A running program of the host. Closing it kills it. */
final class Program implements AutoCloseable {
    private static final int MESSAGE_BYTES = 8 << 10;
    private static final int LINES_REPORTED = 3;

    private final Process process;

    @SuppressWarnings("JdkObsolete") // Two threads use it.
    private final StringBuffer printed = new StringBuffer();

    private final CompletableFuture<String> messages = new CompletableFuture<>();

    /** How a program ended. {@code messages} is the beginning of what it printed. */
    record Result(int code, String messages) {
        String summary() {
            return messages.isBlank()
                    ? "exit code " + code
                    : messages.lines()
                            .filter(line -> !line.startsWith("block ") && !line.startsWith("tar: Exiting with"))
                            .limit(LINES_REPORTED)
                            .collect(Collectors.joining("; "));
        }
    }

    /** Starts a program whose stdout is data, to be read from {@link #output}. */
    static Program producing(List<String> command) throws IOException {
        return new Program(command, false);
    }

    /** Starts a program whose stdout is part of its messages. */
    static Program start(List<String> command) throws IOException {
        return new Program(command, true);
    }

    private Program(List<String> command, boolean merged) throws IOException {
        var builder = new ProcessBuilder(command).redirectErrorStream(merged);
        // Variables such as TAR_OPTIONS must not change the result, and the messages are parsed.
        builder.environment().clear();
        builder.environment().put("LC_ALL", "C");
        this.process = builder.start();
        var stream = merged ? process.getInputStream() : process.getErrorStream();
        Thread.ofPlatform().daemon().name("volume-program").start(() -> collect(stream));
    }

    private void collect(InputStream stream) {
        try (stream) {
            var buffer = new byte[MESSAGE_BYTES];
            for (int length = stream.read(buffer); length > 0; length = stream.read(buffer)) {
                if (printed.length() < MESSAGE_BYTES) {
                    printed.append(new String(buffer, 0, length, StandardCharsets.UTF_8));
                }
            }
        } catch (IOException _) {
            // The program was killed.
        } finally {
            messages.complete(printed.toString());
        }
    }

    /** The complete lines that it has printed so far. */
    String printed() {
        return printed.substring(0, printed.lastIndexOf("\n") + 1);
    }

    InputStream output() {
        return process.getInputStream();
    }

    OutputStream input() {
        return process.getOutputStream();
    }

    Process process() {
        return process;
    }

    Result await() throws InterruptedException {
        return new Result(process.waitFor(), messages.join());
    }

    /** Waits even if the thread is interrupted, for cleanup. */
    Result join() {
        return new Result(process.onExit().join().exitValue(), messages.join());
    }

    @Override
    public void close() {
        process.destroyForcibly();
        var _ = join();
    }
}
