package io.stackctl.compose;

import io.stackctl.spec.Platform;
import java.util.Optional;

/** Parses platform names: {@code os/architecture}, or either part alone. A variant such as {@code v8} is ignored. */
public final class PlatformName {
    private static final String COMPONENT = "[a-z0-9_.]+";

    private PlatformName() {}

    public static Optional<Platform> parse(String text) {
        if (text.matches(COMPONENT)) {
            boolean system = text.equals("linux") || text.equals("windows");
            return Optional.of(system ? new Platform(text, "") : new Platform("", text));
        }
        String[] parts = text.split("/", -1);
        return text.matches(COMPONENT + "/" + COMPONENT + "(/" + COMPONENT + ")?")
                ? Optional.of(new Platform(parts[0], parts[1]))
                : Optional.empty();
    }
}
