package io.stackctl.cli.client.connection;

import io.stackctl.wire.process.BoundedOutput;
import io.stackctl.wire.process.Program;
import java.io.Console;
import java.io.File;
import java.io.IOException;
import java.lang.ProcessBuilder.Redirect;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.concurrent.TimeoutException;

/** The result of a short ssh command. {@code exitCode} is empty if the command timed out. */
record SshRun(OptionalInt exitCode, String output, String errors) {
    private static final int MAX_OUTPUT_BYTES = 1 << 20;

    SshRun {
        errors = errors.replace("\r", "").strip();
    }

    /**
     * Runs ssh without passing it this process's streams: a master or jump host connection that stays in the background
     * would keep the user's pipeline open.
     *
     * @param showErrors whether ssh's messages appear immediately, because they may ask the user to act
     */
    static SshRun of(List<String> command, String input, Duration timeout, boolean showErrors)
            throws IOException, InterruptedException {
        var errors = new BoundedOutput(Limits.MAX_SSH_TEXT_BYTES);
        var ssh = new Program(command).input(input).stopGracefully().errors(showErrors ? System.err : errors);
        if (showErrors && isOnTerminal()) {
            // ssh asks for a touch of a security key only if its stderr is a terminal.
            ssh.errors(Redirect.appendTo(new File("/dev/tty")));
        }
        try {
            var result = ssh.run(timeout, MAX_OUTPUT_BYTES);
            return new SshRun(OptionalInt.of(result.code()), result.output().text(), errors.excerpt());
        } catch (TimeoutException _) {
            return new SshRun(OptionalInt.empty(), "", errors.excerpt());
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
