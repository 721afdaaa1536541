package io.stackctl.e2e;

import io.stackctl.fixtures.Installers;
import java.nio.file.Path;

/** An earlier version, built on demand from this repository's history. */
final class FormerBuild {
    /** The latest release, 2.0.0, which writes log format 14. */
    static final String PREVIOUS = "bc34167";

    private FormerBuild() {}

    /** Returns the directory of the built tree. */
    static Path of(String commit) {
        return Installers.install("former-build", commit);
    }
}
