package io.stackctl.cluster;

/**
 * Whether the names and ports of a node that is ready keep up with the cluster. It is stored as the message of the node's status, which
 * every version and Docker's own tools show: so these texts must stay as they are.
 */
public enum Lag {
    NONE(""),

    /** It is not waited for, and gets no new tasks. */
    BEHIND("behind: its names and ports do not follow the cluster, and it gets no new tasks"),

    /** So are all others that could take its tasks. To go on without any of them would call a deploy done that nobody serves. */
    AWAITED("behind: its names and ports do not follow the cluster, and deploys wait for it");

    private final String message;

    Lag(String message) {
        this.message = message;
    }

    public static Lag of(Node node) {
        var said = node.status().message();
        return said.equals(BEHIND.message) ? BEHIND : said.equals(AWAITED.message) ? AWAITED : NONE;
    }

    /** The node's {@link #message}, followed by the cause if its daemon reported one. Empty for a node that is in sync. */
    public static String explain(Node node) {
        var lag = of(node);
        var cause = node.description().syncError();
        return lag == NONE || cause.isEmpty() ? lag.message : lag.message + "; cause: " + cause;
    }

    public String message() {
        return message;
    }
}
