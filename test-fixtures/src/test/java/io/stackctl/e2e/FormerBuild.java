package io.stackctl.e2e;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;

/** An earlier version, built on demand from this repository's history. */
final class FormerBuild {
    private static final Path PROGRAM = Path.of("former-build").toAbsolutePath();

    /** A version without multi-node networks, in which each node served DNS and published ports for its own tasks. */
    static final String FORMAT_1 = "57e800e";

    /** A version without OIDC event conditions, which recorded no anonymous volumes and kept no writes to project files. */
    static final String FORMAT_7 = "36f2c95";

    /** The latest release, 1.0.0, which writes log format 8. */
    static final String PREVIOUS = "32895a6";

    private FormerBuild() {}

    /** Returns the directory of the built tree. */
    static Path of(String commit) {
        try {
            var process = new ProcessBuilder(PROGRAM.toString(), commit)
                    .redirectError(ProcessBuilder.Redirect.INHERIT)
                    .start();
            var output = process.inputReader().readLine();
            if (process.waitFor() != 0 || output == null) {
                throw new IllegalStateException("cannot build " + commit + "; see above");
            }
            return Path.of(output);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException("interrupted while building " + commit, e);
        }
    }
}
