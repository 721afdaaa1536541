package io.stackctl.e2e;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;

/** An earlier version, built from the history of this repository when a test asks for it. */
final class FormerBuild {
    private static final Path PROGRAM = Path.of("former-build").toAbsolutePath();

    /** Knew no networks over several machines: each served names and published ports of its own tasks. */
    static final String FORMAT_1 = "57e800e";

    private FormerBuild() {}

    /** The folder of the built tree. */
    static Path of(String commit) {
        try {
            var process = new ProcessBuilder(PROGRAM.toString(), commit)
                    .redirectError(ProcessBuilder.Redirect.INHERIT)
                    .start();
            var said = process.inputReader().readLine();
            if (process.waitFor() != 0 || said == null) {
                throw new IllegalStateException("cannot build " + commit + "; see above");
            }
            return Path.of(said);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException("interrupted while " + commit + " is built", e);
        }
    }
}
