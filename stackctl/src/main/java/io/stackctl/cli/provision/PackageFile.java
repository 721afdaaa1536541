package io.stackctl.cli.provision;

import java.nio.file.Path;

/**
 * A Debian or RPM package whose checksum is known.
 *
 * @param isCarried whether the package is part of this CLI's installation
 */
record PackageFile(Path path, Version version, String sha256, PackageNeeds needs, boolean isCarried) {
    /** Ends the name of a package that has no Java runtime, and therefore fits several architectures. */
    static final String PORTABLE_SUFFIX = "_all.deb";

    static boolean usesHostJava(Path file) {
        return file.toString().endsWith(PORTABLE_SUFFIX);
    }

    boolean usesHostJava() {
        return usesHostJava(path);
    }

    String describe() {
        return isCarried ? "this CLI's stackctl " + version.text() : path.toString();
    }
}
