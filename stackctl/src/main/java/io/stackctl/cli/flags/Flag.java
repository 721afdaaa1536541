package io.stackctl.cli.flags;

import java.util.List;

/**
 * A service flag: its names, its help text and its effect.
 *
 * @param names the flag's names, long name first
 * @param label the value's placeholder in help; empty for a boolean flag
 */
public record Flag(List<String> names, Kind kind, String label, String description, Edit edit) {
    /** How a flag's values are interpreted. */
    public enum Kind {
        /** A boolean flag, which {@code =false} turns off. */
        SWITCH,
        /** The last value wins. */
        SINGLE,
        /** Every value is applied. */
        LIST
    }

    /** Applies one value of a flag to a service. */
    interface Edit {
        void apply(ServiceDraft draft, String value) throws FlagException;
    }

    /** Applies a boolean flag to a service. */
    interface Switch {
        void apply(ServiceDraft draft, boolean on) throws FlagException;
    }

    public Flag {
        names = List.copyOf(names);
    }

    static Flag single(String name, String label, String description, Edit edit) {
        return new Flag(List.of(name), Kind.SINGLE, label, description, edit);
    }

    static Flag list(String name, String label, String description, Edit edit) {
        return new Flag(List.of(name), Kind.LIST, label, description, edit);
    }

    static Flag toggle(String name, String description, Switch edit) {
        return new Flag(
                List.of(name),
                Kind.SWITCH,
                "",
                description,
                (draft, value) -> edit.apply(draft, Values.parseBoolean(value)));
    }

    Flag alias(String shortName) {
        return new Flag(List.of(names.getFirst(), shortName), kind, label, description, edit);
    }
}
