package io.stackctl.simulation.invariant;

/** Thrown when an invariant fails. */
public final class Violation extends RuntimeException {
    private static final long serialVersionUID = 1;

    public Violation(String what) {
        super(what);
    }

    @SuppressWarnings("AnnotateFormatMethod") // The annotation would add a dependency for a single test method.
    public static void unless(boolean holds, String what, Object... about) {
        if (!holds) {
            throw new Violation(what.formatted(about));
        }
    }
}
