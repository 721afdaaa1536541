package io.stackctl.cluster;

import java.time.Instant;
import java.util.List;

/**
 * The record that someone accepted the hazards of a change to a stack.
 *
 * @param author the user, as reported by the client
 * @param caller the identity that the manager verified; empty for a local client
 */
public record Acceptance(Instant at, String author, String caller, List<String> tokens) {
    public Acceptance {
        tokens = List.copyOf(tokens);
    }

    public Acceptance withCaller(String other) {
        return new Acceptance(at, author, other, tokens);
    }
}
