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
        if (!ignored
                && !first.root().entries().isEmpty()
                && !other.root().entries().isEmpty()
                && !first.version().equals(other.version())) {
            String message = "the files have different versions: " + first.version() + " and " + other.version();
            Diagnostic mismatch = Diagnostic.at(versionKey(other), Code.VERSION_MISMATCH, message)
                    .withLabel("this file has version " + other.version())
                    .withRelated(versionKey(first), "the first file has version " + first.version());
            diagnostics.add(mismatch.withHelp(remedy(first, other)));
        }
    }

    private static String remedy(ComposeReader.VersionedFile first, ComposeReader.VersionedFile other) {
        if (declaresVersion(first) && declaresVersion(other)) {
            return "set the same `version` in all files, or remove it from all of them";
        }
        var declared = declaresVersion(first) ? first.version() : other.version();
        return "a file without `version` has version 3.13; add `version: \"" + declared
                + "\"` to that file, or remove `version` from all files";
    }

    private static boolean declaresVersion(ComposeReader.VersionedFile file) {
        return file.root().get("version").isPresent();
    }

    private static Span versionKey(ComposeReader.VersionedFile file) {
        return file.root()
                .get("version")
                .map(Yaml::span)
                .orElseGet(() -> file.root().span());
    }
}
