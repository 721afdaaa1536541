package io.stackctl.node.control.session;

import io.stackctl.cluster.Revision;
import java.util.Collections;
import java.util.List;
import java.util.Optional;

/**
 * Tracks the revision that one node has applied. Revisions that change nothing for the node are not sent, and count as
 * applied once the node has applied everything that was sent. The lock synchronizes the sending and receiving threads,
 * so that the acknowledgement of one desired node state never counts for the next.
 */
final class Acknowledgements {
    private Revision sent = Revision.ZERO;

    /** The node's desired state is the same in all revisions from {@code sent} through this one. */
    private Revision unchangedThrough = Revision.ZERO;

    private Revision acknowledged = Revision.ZERO;

    /** The newest revision that counts as applied, and whether the control loop has yet to read it. */
    private Revision newestApplied = Revision.ZERO;

    private boolean unread;

    /**
     * Stores an applied revision for the control loop. Returns false if a {@link #read} by the loop is already pending.
     */
    synchronized boolean offer(Revision revision) {
        newestApplied = Collections.max(List.of(newestApplied, revision));
        boolean alreadyQueued = unread;
        unread = true;
        return !alreadyQueued;
    }

    synchronized Revision read() {
        unread = false;
        return newestApplied;
    }

    /** Records that a revision with changes is being sent to the node. */
    synchronized void recordSent(Revision revision) {
        sent = revision;
        unchangedThrough = revision;
    }

    /** Records a revision with no changes for the node. Returns it if the node thereby counts as having applied it. */
    synchronized Optional<Revision> recordSkipped(Revision revision) {
        unchangedThrough = revision;
        return isUpToDate() ? Optional.of(revision) : Optional.empty();
    }

    /** Whether the node has applied everything that was sent. */
    synchronized boolean isUpToDate() {
        return acknowledged.compareTo(sent) >= 0;
    }

    /** Records that the node has applied a revision. Returns the newest revision that thereby counts as applied. */
    synchronized Revision recordApplied(Revision revision) {
        acknowledged = revision;
        return revision.compareTo(sent) >= 0 && unchangedThrough.compareTo(revision) > 0 ? unchangedThrough : revision;
    }
}
