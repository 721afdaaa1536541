package io.stackctl.compose.model;

import java.util.Optional;

/** The fields of {@code x-schedule}, as written in the file. */
public record Schedule(
        Located<String> cron,
        Optional<Located<String>> timezone,
        Optional<Located<String>> overlap,
        Optional<Located<String>> keep) {}
