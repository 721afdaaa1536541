package io.stackctl.plan;

import java.util.Optional;

/**
 * A planned change to one field of an object.
 *
 * @param path the field's name in compose file terms, such as {@code environment FEATURE_X}
 * @param before empty if the field is added; likewise, {@code after} is empty if it is removed
 * @param hidden whether the values may be secret and are masked in {@code before} and {@code after}
 * @param replacesTasks whether the change requires recreating containers
 */
public record FieldChange(
        String path, Optional<String> before, Optional<String> after, boolean hidden, boolean replacesTasks) {
    /** What happens to the field. */
    public enum Kind {
        ADDED,
        CHANGED,
        REMOVED
    }

    /** The placeholder for a masked value. */
    public static final String HIDDEN = "***";

    public Kind kind() {
        if (before.isEmpty()) {
            return Kind.ADDED;
        }
        return after.isEmpty() ? Kind.REMOVED : Kind.CHANGED;
    }
}
