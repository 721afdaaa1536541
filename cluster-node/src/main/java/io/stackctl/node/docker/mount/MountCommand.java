package io.stackctl.node.docker.mount;

import io.stackctl.node.docker.EngineLimits;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.concurrent.TimeUnit;

/** Runs {@code mount} and {@code umount}. */
final class MountCommand {
    private MountCommand() {}

    /** Runs a command and throws its error output if it fails. */
    static void require(String... command) throws IOException {
        var problem = run(command);
        if (!problem.isEmpty()) {
            throw new IOException(String.join(" ", command) + " failed: " + problem);
        }
    }

    /** Runs a command and returns its error output, or an empty string on success. */
    static String run(String... command) throws IOException {
        var process =
                new ProcessBuilder(List.of(command)).redirectErrorStream(true).start();
        process.getOutputStream().close();
        try {
            if (!process.waitFor(EngineLimits.MOUNT_TIMEOUT.toMillis(), TimeUnit.MILLISECONDS)) {
                process.destroyForcibly();
                return command[0] + " timed out";
            }
            var output = new String(process.getInputStream().readNBytes(4096), StandardCharsets.UTF_8).strip();
            return process.exitValue() == 0
                    ? ""
                    : output.isEmpty() ? "exited with code " + process.exitValue() : output;
        } catch (InterruptedException _) {
            process.destroyForcibly();
            Thread.currentThread().interrupt();
            return command[0] + " was interrupted";
        }
    }
}
