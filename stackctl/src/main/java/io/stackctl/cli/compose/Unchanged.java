package io.stackctl.cli.compose;

import java.util.ArrayList;
import java.util.Optional;

/** How many of a project's binds and uploaded images the cluster already has as they are. */
public record Unchanged(int binds, int images) {
    /** Returns the one line that stands for all of them; empty if there are none. */
    public Optional<String> line() {
        var parts = new ArrayList<String>();
        if (binds > 0) {
            parts.add(binds + (binds == 1 ? " bind" : " binds"));
        }
        if (images > 0) {
            parts.add(images + (images == 1 ? " image" : " images"));
        }
        return parts.isEmpty() ? Optional.empty() : Optional.of("Unchanged: " + String.join(" and ", parts));
    }
}
