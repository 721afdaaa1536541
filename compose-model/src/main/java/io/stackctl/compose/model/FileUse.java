package io.stackctl.compose.model;

import io.stackctl.yaml.Span;
import java.util.Optional;

/** A service's reference to a secret or config, which is mounted as a file. */
public record FileUse(
        Span span,
        Located<String> source,
        Optional<Located<String>> target,
        Optional<String> user,
        Optional<String> group,
        Optional<Long> mode) {}
