package io.stackctl.compose;

import io.stackctl.diagnostic.Code;
import io.stackctl.diagnostic.Diagnostic;
import io.stackctl.diagnostic.Diagnostics;
import io.stackctl.yaml.Span;
import io.stackctl.yaml.Yaml;

/** Checks that all files of one command have the same version. */
final class VersionCheck {
    private VersionCheck() {}

    static void compare(
            ComposeReader.VersionedFile first, ComposeReader.VersionedFile other, Diagnostics.Collector diagnostics) {
        // Skip the check if either file has version 2.x: docker stack rejects such a file anyway, and Compose ignores
        // the version.
        boolean ignored = ComposeReader.isVersionTwo(first.root()) || ComposeReader.isVersionTwo(other.root());
        if (!ignored && !first.version().equals(other.version())) {
            String message = "the files have different versions: " + first.version() + " and " + other.version();
            Diagnostic mismatch = Diagnostic.at(versionKey(other), Code.VERSION_MISMATCH, message)
                    .withLabel("this file has version " + other.version())
                    .withRelated(versionKey(first), "the first file has version " + first.version());
            boolean unspecified = first.root().get("version").isEmpty()
                    || other.root().get("version").isEmpty();
            diagnostics.add(unspecified ? mismatch.withHelp("a file without `version` has version 3.13") : mismatch);
        }
    }

    private static Span versionKey(ComposeReader.VersionedFile file) {
        return file.root()
                .get("version")
                .map(Yaml::span)
                .orElseGet(() -> file.root().span());
    }
}
