package io.stackctl.cli.client.connection;

import java.io.ByteArrayOutputStream;
import java.io.Console;
import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.concurrent.TimeUnit;

/** The result of a short ssh command. {@code exitCode} is empty if the command timed out. */
record SshRun(OptionalInt exitCode, String output, String errors) {
    private static final int POLL_MILLIS = 50;

    /**
     * Runs ssh without passing it this process's streams: a master or jump host connection that stays in the background
     * would keep the user's pipeline open. For the same reason, its pipes are polled instead of read to their end.
     *
     * @param showErrors whether ssh's messages appear immediately, because they may ask the user to act
     */
    static SshRun of(List<String> command, String input, Duration timeout, boolean showErrors)
            throws IOException, InterruptedException {
        var builder = new ProcessBuilder(command);
        if (showErrors && isOnTerminal()) {
            // ssh asks for a touch of a security key only if its stderr is a terminal.
            builder.redirectError(ProcessBuilder.Redirect.appendTo(new File("/dev/tty")));
        }
        var process = builder.start();
        try {
            write(process, input);
            var output = new ByteArrayOutputStream();
            var errors = new ByteArrayOutputStream();
            long deadline = System.nanoTime() + timeout.toNanos();
            boolean exited = false;
            while (!exited && System.nanoTime() - deadline < 0) {
                exited = process.waitFor(POLL_MILLIS, TimeUnit.MILLISECONDS);
                collect(process.getInputStream(), output);
                collect(process.getErrorStream(), errors);
                if (showErrors) {
                    errors.writeTo(System.err);
                    errors.reset();
                }
            }
            return new SshRun(
                    exited ? OptionalInt.of(process.exitValue()) : OptionalInt.empty(),
                    output.toString(StandardCharsets.UTF_8),
                    errors.toString(StandardCharsets.UTF_8).replace("\r", "").strip());
        } finally {
            if (process.isAlive()) {
                var proxies = process.descendants().toList();
                process.destroy();
                proxies.forEach(ProcessHandle::destroy);
            }
        }
    }

    /** A process can have a terminal for its streams but no controlling terminal. */
    private static boolean isOnTerminal() {
        if (Optional.ofNullable(System.console()).filter(Console::isTerminal).isEmpty()) {
            return false;
        }
        try (var _ = Files.newInputStream(Path.of("/dev/tty"))) {
            return true;
        } catch (IOException _) {
            return false;
        }
    }

    private static void write(Process process, String input) {
        try (var stream = process.getOutputStream()) {
            stream.write(input.getBytes(StandardCharsets.UTF_8));
        } catch (IOException _) {
            // ssh exited early, and its exit code shows why.
        }
    }

    private static void collect(InputStream from, ByteArrayOutputStream to) throws IOException {
        var bytes = from.readNBytes(from.available());
        if (to.size() <= Limits.MAX_SSH_TEXT_BYTES) {
            to.writeBytes(bytes);
        }
    }

    boolean exitedWith(int code) {
        return exitCode.isPresent() && exitCode.getAsInt() == code;
    }

    /** Returns the rest of the first line of output that starts with the key and a space. */
    Optional<String> value(String key) {
        for (var line : output.split("\n", -1)) {
            if (line.startsWith(key + " ")) {
                return Optional.of(line.substring(key.length() + 1));
            }
        }
        return Optional.empty();
    }
}
