package io.stackctl.compose;

import io.stackctl.spec.Restart;
import java.util.Optional;

/**
 * The legacy {@code restart} key, which applies when {@code deploy.restart_policy} is absent.
 *
 * @param condition absent for an empty value, which selects the default
 * @param attempts the maximum number of restarts; 0 for no limit
 */
public record LegacyRestart(Optional<Restart.Condition> condition, int attempts) {
    /** Returns the policy, or empty if the text is invalid. */
    public static Optional<LegacyRestart> parse(String text) {
        int colon = text.indexOf(':');
        String name = colon < 0 ? text : text.substring(0, colon);
        Optional<Integer> attempts = colon < 0 ? Optional.of(0) : number(text.substring(colon + 1));
        return attempts.flatMap(number -> switch (name) {
            case "" -> number == 0 ? Optional.of(new LegacyRestart(Optional.empty(), 0)) : Optional.empty();
            case "no" ->
                number == 0 ? Optional.of(new LegacyRestart(Optional.of(Restart.Condition.NONE), 0)) : Optional.empty();
            case "always", "unless-stopped" ->
                colon < 0 ? Optional.of(new LegacyRestart(Optional.of(Restart.Condition.ANY), 0)) : Optional.empty();
            case "on-failure" -> Optional.of(new LegacyRestart(Optional.of(Restart.Condition.ON_FAILURE), number));
            default -> Optional.<LegacyRestart>empty();
        });
    }

    private static Optional<Integer> number(String text) {
        return text.matches("[0-9]{1,9}") ? Optional.of(Integer.parseInt(text)) : Optional.empty();
    }
}
