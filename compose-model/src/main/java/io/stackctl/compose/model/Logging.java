package io.stackctl.compose.model;

import java.util.Optional;
import java.util.SortedMap;

/** A container's logging driver and options. */
public record Logging(Optional<String> driver, SortedMap<String, String> options) {}
