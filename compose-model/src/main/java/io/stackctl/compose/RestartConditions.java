package io.stackctl.compose;

import io.stackctl.compose.model.Located;
import java.util.Locale;

/**
 * Translates {@code restart} values, such as {@code always}, which Compose also accepts in {@code
 * deploy.restart_policy.condition}.
 */
public final class RestartConditions {
    private RestartConditions() {}

    /** The swarm mode name of a condition; other text is returned unchanged. */
    public static Located<String> canonical(Located<String> condition) {
        return switch (condition.value().toLowerCase(Locale.ROOT)) {
            case "always", "unless-stopped" -> new Located<>("any", condition.span());
            case "no" -> new Located<>("none", condition.span());
            default -> condition;
        };
    }
}
