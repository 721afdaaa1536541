package io.stackctl.plan;

/**
 * Identifies a changed field on which a decision depends.
 *
 * @param name the name of a secret or config; empty for the other kinds
 */
public record FieldId(Kind kind, String name) {
    /** What the field is. */
    public enum Kind {
        IMAGE,
        SECRET,
        CONFIG,
        /** The number of a service's ended tasks that are started again. */
        ENDED_TASKS,
        OTHER
    }

    public static final FieldId IMAGE = new FieldId(Kind.IMAGE, "");
    public static final FieldId ENDED_TASKS = new FieldId(Kind.ENDED_TASKS, "");
    public static final FieldId OTHER = new FieldId(Kind.OTHER, "");

    public static FieldId secret(String name) {
        return new FieldId(Kind.SECRET, name);
    }

    public static FieldId config(String name) {
        return new FieldId(Kind.CONFIG, name);
    }
}
