package io.stackctl.convert;

import io.stackctl.compose.model.Located;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/** Maps keywords in the file to enum constants, such as {@code on-failure} to {@code ON_FAILURE}. */
final class EnumKeywords {
    private EnumKeywords() {}

    /**
     * Returns the constant, or the default if the value is absent or unknown. Only Docker's rules allow unknown
     * values.
     */
    static <E extends Enum<E>> E constant(List<E> constants, Optional<Located<String>> keyword, E fallback) {
        return keyword.map(text -> text.value().toUpperCase(Locale.ROOT).replace('-', '_'))
                .flatMap(name -> constants.stream()
                        .filter(constant -> constant.name().equals(name))
                        .findFirst())
                .orElse(fallback);
    }
}
