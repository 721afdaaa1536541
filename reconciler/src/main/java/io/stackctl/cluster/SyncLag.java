package io.stackctl.cluster;

import io.stackctl.cluster.reason.SyncState;

/**
 * Whether a ready node applies DNS and load balancer updates in time. Versions before log format 9 read the value from
 * the node's status message, so the stored texts must not change. Use {@link #explain} for display.
 */
public enum SyncLag {
    NONE(""),

    /** The node is out of sync. It gets no new tasks, and deploys do not wait for it. */
    BEHIND("behind: its names and ports do not follow the cluster, and it gets no new tasks"),

    /**
     * The node is out of sync, and so is every other node that could take its tasks. Deploys wait for it; otherwise a
     * deploy whose tasks receive no traffic would be reported as complete.
     */
    AWAITED("behind: its names and ports do not follow the cluster, and deploys wait for it");

    private static final String OUT_OF_SYNC = "out of sync: DNS and load balancer updates are not being applied";

    private final String message;

    SyncLag(String message) {
        this.message = message;
    }

    public static SyncLag of(Node node) {
        return of(node.status().sync());
    }

    static SyncLag of(SyncState sync) {
        return switch (sync) {
            case IN_SYNC, SHUTTING_DOWN -> NONE;
            case EXCLUDED -> BEHIND;
            case AWAITED -> AWAITED;
        };
    }

    /**
     * Describes the node's sync state for users, with the cause if its daemon reported one. Empty for a node that is in
     * sync.
     */
    public static String explain(Node node) {
        var lag = of(node);
        var cause = node.description().syncError();
        var text = switch (lag) {
            case NONE -> "";
            case BEHIND -> OUT_OF_SYNC + "; the node gets no new tasks";
            case AWAITED -> OUT_OF_SYNC + "; deploys wait for it";
        };
        return lag == NONE || cause.isEmpty() ? text : text + "; cause: " + cause;
    }

    /** The node's status message for display: {@link #explain} if the node is out of sync, otherwise the stored message. */
    public static String statusMessage(Node node) {
        return of(node) == NONE ? node.status().message() : explain(node);
    }

    /** The stored text. Do not show it to users. */
    public String message() {
        return message;
    }
}
