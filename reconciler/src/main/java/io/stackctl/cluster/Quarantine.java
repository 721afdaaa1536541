package io.stackctl.cluster;

import java.time.Instant;

/**
 * A workload that the leader does not reconcile, because stackctl's own code failed on it.
 *
 * @param name the name of the stack or service
 * @param activity what failed, such as {@code reconciling}
 * @param cause the exception's class and location. Never its message, which may contain a secret
 */
public record Quarantine(Workload workload, String name, Instant since, String activity, String cause) {

    /** For example {@code stack shop}. */
    public String subject() {
        return workload.kind() + " " + name;
    }

    public String reason() {
        return "internal error while " + activity + ": " + cause;
    }

    public String summary() {
        return subject() + " is quarantined: " + reason();
    }

    /** What the operator can do. */
    public String remedy() {
        return switch (workload) {
            case Workload.OfStack _ -> "deploy again, roll back or remove the stack, and report the bug";
            case Workload.OfService _ -> "update, roll back or remove the service, and report the bug";
        };
    }

    /** The summary, the consequence and the remedy. */
    public String explanation() {
        return summary() + ". Its containers keep running, but are not updated or replaced. To recover, " + remedy();
    }
}
