package io.stackctl.compose;

import io.stackctl.diagnostic.Code;
import io.stackctl.diagnostic.Diagnostic;
import io.stackctl.diagnostic.Diagnostics;
import io.stackctl.yaml.Span;
import io.stackctl.yaml.Yaml;
import java.util.Optional;

/**
 * The inputs that a {@link ValueNormalizer} needs besides the value to normalize.
 *
 * @param directory the absolute base directory for relative paths in all files
 */
record Context(
        ComposeVersion version,
        ComposeDialect dialect,
        String directory,
        Environment environment,
        Files files,
        Diagnostics.Collector diagnostics) {
    Optional<Yaml> reject(Span span, Code code, String message, String label) {
        diagnostics.add(Diagnostic.at(span, code, message).withLabel(label));
        return Optional.empty();
    }

    /** Reports a mistake that {@code docker stack} overlooks: an error, or a warning under its rules. */
    void reportMistake(Span span, Code code, String message, String label) {
        diagnostics.add(
                dialect.toleratedByDocker(Diagnostic.at(span, code, message).withLabel(label)));
    }

    void warn(Span span, Code code, String message, String label) {
        diagnostics.add(Diagnostic.at(span, code, message).withLabel(label));
    }

    /** Resolves a path against the base directory. */
    String absolute(String path) {
        return PathNames.resolve(directory, path);
    }

    /** Like {@link #absolute}, but {@code ~} stands for the home directory, as in Compose. */
    String absoluteWithHome(String path) {
        boolean inHome = path.equals("~") || path.startsWith("~/");
        return absolute(environment
                .get("HOME")
                .filter(_ -> inHome)
                .map(home -> home + path.substring(1))
                .orElse(path));
    }

    Context withEnvironment(Environment variables) {
        return new Context(version, dialect, directory, variables, files, diagnostics);
    }
}
