package io.stackctl.cli.client.connection;

import io.stackctl.plan.Hazard;
import io.stackctl.policy.Violation;
import java.io.Serial;
import java.util.List;

/** Thrown when the cluster rejects a request or cannot be reached. The message is meant for the user. */
public final class ClusterException extends Exception {
    @Serial
    private static final long serialVersionUID = 1L;

    /** The kinds of failure that callers distinguish. */
    public enum Reason {
        /** Nothing listens at the address. */
        NO_DAEMON,
        /** The remote host is unreachable or runs no daemon. */
        UNREACHABLE,
        /** The daemon is running, but its node is not a manager of a cluster. */
        NO_CLUSTER,
        /** The daemon does not serve the call: it is too old or, over TCP, not a manager. */
        UNSUPPORTED,
        NOT_FOUND,
        REFUSED,
        /** There is no leader, or the outcome is unknown. The same request may be retried. */
        TRY_AGAIN,
        TIMEOUT,
        CANNOT_BE_PLACED,
        LOCKED,
        STALE_PLAN,
        /** The deploy would undo a deploy or removal that started later. */
        SUPERSEDED,
        /** The change would do harm that was not accepted. */
        HAZARD,
        OTHER
    }

    private final Reason reason;

    @SuppressWarnings("serial") // The exception is serializable only by inheritance and is never serialized.
    private final List<String> details;

    @SuppressWarnings("serial") // As above.
    private final List<Violation> violations;

    @SuppressWarnings("serial") // As above.
    private final List<Hazard> hazards;

    public ClusterException(Reason reason, String message) {
        this(reason, message, List.of());
    }

    public ClusterException(Reason reason, String message, List<String> details) {
        this(reason, message, details, List.of());
    }

    public ClusterException(Reason reason, String message, List<String> details, List<Violation> violations) {
        this(reason, message, details, violations, List.of());
    }

    public ClusterException(
            Reason reason, String message, List<String> details, List<Violation> violations, List<Hazard> hazards) {
        super(message);
        this.hazards = List.copyOf(hazards);
        this.violations = List.copyOf(violations);
        this.reason = reason;
        this.details = List.copyOf(details);
    }

    public Reason reason() {
        return reason;
    }

    /** Additional lines, such as why each node cannot run a task. */
    public List<String> details() {
        return details;
    }

    /** The settings that the caller's role may not use. The details describe them too. */
    public List<Violation> violations() {
        return violations;
    }

    /** The hazards that were not accepted. */
    public List<Hazard> hazards() {
        return hazards;
    }
}
