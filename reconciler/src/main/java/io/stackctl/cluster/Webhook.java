package io.stackctl.cluster;

import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * A receiver of notifications. The record includes the delivery state, so that a new leader neither repeats nor omits
 * a notification.
 *
 * @param sealedUrl the URL, encrypted with the cluster's key
 * @param openProblems the problems for which a notification has been queued, but no resolved notification yet
 * @param queue the notifications to deliver, oldest first
 */
public record Webhook(
        String name,
        Type type,
        Bytes sealedUrl,
        List<ClusterProblem> openProblems,
        List<Notification> queue,
        Deliveries deliveries) {

    private static final Pattern NAME = Pattern.compile("[A-Za-z0-9][A-Za-z0-9_.-]{0,39}");

    /** The format of the request body. */
    public enum Type {
        JSON,
        SLACK,
        DISCORD,
        TEAMS,
        NTFY,
        /** Gets no notifications, but a periodic request while the cluster has a quorum. */
        HEARTBEAT;

        public String text() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    /**
     * Reports that a problem has begun or has been resolved.
     *
     * @param id the notification's ID, which is the same in every delivery attempt
     * @param at when the leader noticed the change
     */
    public record Notification(String id, boolean resolved, ClusterProblem problem, Instant at) {}

    /**
     * The results of the delivery attempts so far.
     *
     * @param lastAttempt empty before the first attempt
     * @param error why the last attempt failed; empty if it succeeded
     * @param failures the number of failed attempts to deliver the first notification in the queue
     * @param dropped the number of notifications that could not be delivered
     */
    public record Deliveries(Optional<Instant> lastAttempt, String error, int failures, long dropped) {
        public static final Deliveries NONE = new Deliveries(Optional.empty(), "", 0, 0);
    }

    public Webhook {
        openProblems = List.copyOf(openProblems);
        queue = List.copyOf(queue);
    }

    /** Creates a webhook that has been sent nothing. */
    public static Webhook of(String name, Type type, Bytes sealedUrl) {
        return new Webhook(name, type, sealedUrl, List.of(), List.of(), Deliveries.NONE);
    }

    /** Explains why a name is invalid. The text does not quote the name, which may be a misplaced URL. */
    public static Optional<String> nameProblem(String name) {
        return NAME.matcher(name).matches()
                ? Optional.empty()
                : Optional.of(
                        "invalid webhook name: use up to 40 letters, digits, _, . and -, starting with a letter or digit");
    }
}
