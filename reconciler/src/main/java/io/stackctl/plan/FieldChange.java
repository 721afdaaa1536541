package io.stackctl.plan;

import java.util.Optional;

/**
 * A planned change to one field of an object.
 *
 * @param path the field's name in compose file terms, such as {@code environment FEATURE_X}
 * @param before empty if the field is added; likewise, {@code after} is empty if it is removed
 * @param hidden whether the values may be secret and are masked in {@code before} and {@code after}
 * @param replacesTasks whether the change requires recreating containers
 * @param id identifies the field for decisions, because {@code path} may be reworded
 */
public record FieldChange(
        String path,
        Optional<String> before,
        Optional<String> after,
        boolean hidden,
        boolean replacesTasks,
        FieldId id) {
    /** A change that is only displayed. */
    public FieldChange(
            String path, Optional<String> before, Optional<String> after, boolean hidden, boolean replacesTasks) {
        this(path, before, after, hidden, replacesTasks, FieldId.OTHER);
    }

    FieldChange withReplacesTasks(boolean replaces) {
        return new FieldChange(path, before, after, hidden, replaces, id);
    }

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
