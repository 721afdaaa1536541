package io.stackctl.node.control.loop;

import io.stackctl.plan.Hazard;
import io.stackctl.policy.Violation;
import java.util.List;

/**
 * The error that a client receives for a request: a category, and the text of a planner's refusals or of another failure.
 *
 * @param message the message for the user: what is wrong and how to fix it
 * @param details additional lines, such as a reason for each node
 * @param violations the settings that the details describe, if the deploy role's policy refused them
 * @param hazards the hazards that the client has not accepted
 */
public record RequestError(
        Kind kind, String message, List<String> details, List<Violation> violations, List<Hazard> hazards) {
    /** The error category, for programs to act on. */
    public enum Kind {
        INVALID,
        NOT_FOUND,
        ALREADY_EXISTS,
        NETWORK_EXISTS,
        SERVICE_EXISTS,
        CONFLICT,
        /** The service changed after the client read it. */
        OUT_OF_SEQUENCE,
        CANNOT_BE_PLACED,
        /** The reviewed plan no longer matches what would be done. */
        STALE_PLAN,
        /** The deploy would undo a deploy or removal that started later. */
        SUPERSEDED,
        /** The change would do harm that the client has not accepted. */
        HAZARD,
        /** Another client holds the lock. */
        LOCKED,
        /** The caller's grant does not permit the change. */
        DENIED,
        /** A bug in stackctl. */
        INTERNAL
    }

    public RequestError {
        details = List.copyOf(details);
        violations = List.copyOf(violations);
        hazards = List.copyOf(hazards);
    }

    public RequestError(Kind kind, String message, List<String> details, List<Violation> violations) {
        this(kind, message, details, violations, List.of());
    }

    public RequestError(Kind kind, String message, List<String> details) {
        this(kind, message, details, List.of());
    }

    /** The message and the refused settings. Their values are omitted, because a compose file can interpolate a secret into any of them. */
    public String auditText() {
        var settings = violations.stream()
                .map(violation -> violation.section() + "." + violation.name()
                        + (violation.key().isEmpty() ? "" : "." + violation.key()) + " ("
                        + violation.needs().kind().text() + ")")
                .distinct()
                .toList();
        return settings.isEmpty() ? message : message + ": " + String.join(", ", settings);
    }

    public static RequestError of(Kind kind, String message) {
        return new RequestError(kind, message, List.of());
    }
}
