package io.stackctl.wire.engine;

import java.util.Locale;

/** Maps the API's enumerated strings to enum constants. */
public final class EnumValues {
    private EnumValues() {}

    /**
     * Returns {@code usual} for an empty string. {@code what} names the field in error messages, such as {@code
     * RestartCondition}.
     */
    static <E extends Enum<E>> E of(Class<E> type, String word, E usual, String what) throws SpecException {
        return word.isEmpty() ? usual : of(type, word, what);
    }

    /** Parses a value that has no default. */
    public static <E extends Enum<E>> E of(Class<E> type, String word, String what) throws SpecException {
        for (var constant : type.getEnumConstants()) {
            if (constant.name().toLowerCase(Locale.ROOT).replace('_', '-').equals(word)) {
                return constant;
            }
        }
        throw new SpecException("invalid " + what + ": \"" + word + "\"");
    }
}
