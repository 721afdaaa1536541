package io.stackctl.cluster.reason;

import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The parts of an automatic rollback's message, which is the only lasting record of the failure. Like the sentences in
 * {@link LegacyText}, it is a stored format.
 *
 * @param service the name of the service that failed, with or without the stack's prefix
 * @param notes what the rollback could not restore; empty if it restored everything
 */
public record RollbackMessage(Optional<String> service, Optional<RolloutCause> cause, String notes) {
    private static final Pattern PARTS =
            Pattern.compile("(?s)revision \\d+ failed(?:: (?:service (?<service>[^\\s:]+): )?(?<cause>.*?))?"
                    + "; (?:rolled back to revision \\d+|revision \\d+ was left unchanged)(?:; (?<notes>.*))?");

    /** A message of another form is kept whole, as the cause. */
    public static RollbackMessage decode(String message) {
        Matcher parts = PARTS.matcher(message);
        if (!parts.matches()) {
            return new RollbackMessage(
                    Optional.empty(), Optional.of(new RolloutCause.Unrecognized(message, false)), "");
        }
        return new RollbackMessage(
                Optional.ofNullable(parts.group("service")),
                Optional.ofNullable(parts.group("cause")).map(LegacyText::rolloutCause),
                Optional.ofNullable(parts.group("notes")).orElse(""));
    }
}
