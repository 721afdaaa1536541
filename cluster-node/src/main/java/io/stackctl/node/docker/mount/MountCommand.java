package io.stackctl.node.docker.mount;

import io.stackctl.node.docker.EngineLimits;
import io.stackctl.wire.process.Program;
import java.io.IOException;
import java.lang.ProcessBuilder.Redirect;
import java.util.List;
import java.util.concurrent.TimeoutException;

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
        try {
            var result = new Program(List.of(command)).allOutput(Redirect.PIPE).run(EngineLimits.MOUNT_TIMEOUT, 4096);
            var output = result.output().excerpt().strip();
            return result.code() == 0 ? "" : output.isEmpty() ? "exited with code " + result.code() : output;
        } catch (TimeoutException _) {
            return command[0] + " timed out";
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
            return command[0] + " was interrupted";
        }
    }
}
