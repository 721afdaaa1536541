package io.stackctl.cluster.reason;

import java.util.Optional;

/** A problem, and what the user can do about it, if anything. */
public record Advice(String problem, Optional<String> remedy) {}
