package io.stackctl.cluster.reason;

/**
 * Recovers typed reasons from the sentences that stood for them before log format 9. It is the only class that may
 * interpret stackctl's own text. Codecs call it when a message lacks the typed field, and so do the released constructors
 * that take only text.
 *
 * <p>The sentences here are a stored format. Do not share them with the code that renders text, and never change them.
 */
public final class LegacyText {
    private LegacyText() {}

    /** Decodes a node's status message. */
    public static SyncState syncState(String message) {
        return switch (message) {
            case "behind: its names and ports do not follow the cluster, and it gets no new tasks" ->
                SyncState.EXCLUDED;
            case "behind: its names and ports do not follow the cluster, and deploys wait for it" -> SyncState.AWAITED;
            default -> SyncState.IN_SYNC;
        };
    }
}
