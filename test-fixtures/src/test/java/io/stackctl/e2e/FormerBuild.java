package io.stackctl.e2e;

import io.stackctl.fixtures.Installers;
import java.nio.file.Path;

/** An earlier version, built on demand from this repository's history. */
final class FormerBuild {
    /** A version without multi-node networks, in which each node served DNS and published ports for its own tasks. */
    static final String FORMAT_1 = "57e800e";

    /** A version without OIDC event conditions, which recorded no anonymous volumes and kept no writes to project files. */
    static final String FORMAT_7 = "36f2c95";

    /** Version 1.0.0, which stores reasons as text and, in proxy mode, serves published ports only from the daemon. */
    static final String FORMAT_8 = "32895a6";

    /** Version 1.1.0, which does not verify the bytes of a copy. */
    static final String FORMAT_9 = "34f3b21";

    /** Version 1.2.0, which does not announce the shutdown of its host. */
    static final String FORMAT_10 = "15e10af";

    /** Version 1.3.0, which deletes the data that an import replaces. */
    static final String FORMAT_11 = "636efe1";

    /** Version 1.4.0, which does not judge a release by the ports on which its tasks listen. */
    static final String FORMAT_12 = "2f5b746";

    /** The latest release, 1.5.0, which writes log format 13. */
    static final String PREVIOUS = "a3896ce";

    private FormerBuild() {}

    /** Returns the directory of the built tree. */
    static Path of(String commit) {
        return Installers.install("former-build", commit);
    }
}
