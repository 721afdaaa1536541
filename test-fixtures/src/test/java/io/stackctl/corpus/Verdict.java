package io.stackctl.corpus;

import io.stackctl.diagnostic.Diagnostic;
import java.util.List;

/** How one case compares with Docker's result. */
sealed interface Verdict {
    record Equal() implements Verdict {}

    /**
     * The results differ.
     *
     * @param details a few lines that show the differences
     */
    record Different(List<String> details) implements Verdict {
        public Different {
            details = List.copyOf(details);
        }
    }

    /**
     * stackctl accepts a file that Docker refuses. This passes only if a listed reason explains every error.
     *
     * @param errors the errors for the same case with {@code --compat}
     */
    record Wider(List<Diagnostic> errors) implements Verdict {
        public Wider {
            errors = List.copyOf(errors);
        }
    }
}
