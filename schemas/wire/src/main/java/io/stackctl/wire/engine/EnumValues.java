package io.stackctl.wire.engine;

import java.util.Locale;

/** Maps the API's enumerated strings to enum constants. */
public final class EnumValues {
    private EnumValues() {}

    /**
     * Returns {@code defaultValue} for an empty string. {@code field} names the field in error messages, such as {@code
     * RestartCondition}.
     */
    static <E extends Enum<E>> E parse(Class<E> type, String text, E defaultValue, String field) throws SpecException {
        return text.isEmpty() ? defaultValue : parse(type, text, field);
    }

    /** Parses a value that has no default. */
    public static <E extends Enum<E>> E parse(Class<E> type, String text, String field) throws SpecException {
        for (var constant : type.getEnumConstants()) {
            if (constant.name().toLowerCase(Locale.ROOT).replace('_', '-').equals(text)) {
                return constant;
            }
        }
        throw new SpecException("invalid " + field + ": \"" + text + "\"");
    }
}
