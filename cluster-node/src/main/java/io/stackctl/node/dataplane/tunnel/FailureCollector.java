package io.stackctl.node.dataplane.tunnel;

import java.io.IOException;
import java.util.Optional;

/** Collects failures of independent steps, so that one failure does not prevent the other steps. */
final class FailureCollector {
    private Optional<IOException> first = Optional.empty();

    /** A step that may fail. */
    interface Step {
        void run() throws IOException;
    }

    void collect(Step step) {
        try {
            step.run();
        } catch (IOException failure) {
            if (first.isEmpty()) {
                first = Optional.of(failure);
            } else {
                first.get().addSuppressed(failure);
            }
        }
    }

    /** Call after all steps have run. */
    void throwFirst() throws IOException {
        if (first.isPresent()) {
            throw first.get();
        }
    }
}
