package io.stackctl.plan;

import java.util.List;
import java.util.Locale;

/**
 * Stored data that a service can no longer reach once a plan is applied.
 *
 * @param path where the service has the data now; empty if the service was removed earlier
 * @param volume the volume that holds the data; empty for an anonymous volume
 * @param nodes the names of the nodes that have the data; empty for shared storage
 * @param cause what the plan does to the data, as a clause
 * @param recovery the command that recovers the data, or that saves discarded data beforehand
 */
public record DataLoss(
        Kind kind, String service, String path, String volume, List<String> nodes, String cause, String recovery) {
    /** What happens to the data. */
    public enum Kind {
        /** The data stays in a volume that is no longer mounted at the path. */
        DETACHED,
        /** The data stays in a mounted volume, but another mount covers it. */
        HIDDEN,
        /** The data is deleted. */
        DISCARDED;

        public String text() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    public DataLoss {
        nodes = List.copyOf(nodes);
    }

    /** Where the data is after the deploy, and how to get it back. */
    public String remedy() {
        if (kind == Kind.DISCARDED) {
            return "the data is deleted; to save it first, run: " + recovery;
        }
        return "the data remains in volume " + volume + (nodes.isEmpty() ? "" : " on " + String.join(", ", nodes))
                + "; to recover it, run: " + recovery;
    }

    /** The service and its path, as {@code SERVICE:PATH}, the syntax of {@code stackctl cp}. */
    public String subject() {
        return path.isEmpty() ? service : service + ":" + path;
    }

    /** Like {@link #remedy}, for a plan that has been applied, when it is too late to save discarded data. */
    public String outcome() {
        return kind == Kind.DISCARDED ? "the data is deleted with its task" : remedy();
    }

    public String message() {
        return subject() + ": " + cause + "; " + remedy();
    }

    /** Like {@link #message}, for a plan that has been applied. */
    public String report() {
        return subject() + ": " + cause + "; " + outcome();
    }
}
