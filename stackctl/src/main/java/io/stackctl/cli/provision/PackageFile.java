package io.stackctl.cli.provision;

import java.nio.file.Path;

/** A Debian or RPM package whose checksum has been verified. */
record PackageFile(Path path, Version version, String sha256) {}
