package io.stackctl.node.control.session;

import io.stackctl.cluster.Revision;
import java.util.Optional;

/**
 * How far one node follows. Revisions that bring it nothing are not sent, and count once it follows all that was. The lock is between the
 * thread that sends and the one that hears: an answer to one picture must never count for the next.
 */
final class Acknowledgements {
    private Revision sent = Revision.ZERO;

    /** Up to here nothing has changed for the node since what was sent. */
    private Revision same = Revision.ZERO;

    private Revision acknowledged = Revision.ZERO;

    /** That revision has news for the node. */
    synchronized void sending(Revision revision) {
        sent = revision;
        same = revision;
    }

    /** That revision has none. Returns it when the node follows it by that. */
    synchronized Optional<Revision> skipped(Revision revision) {
        same = revision;
        return acknowledged.compareTo(sent) >= 0 ? Optional.of(revision) : Optional.empty();
    }

    /** The node has applied that revision. Returns the newest that it follows by that. */
    synchronized Revision applied(Revision revision) {
        acknowledged = revision;
        return revision.compareTo(sent) >= 0 && same.compareTo(revision) > 0 ? same : revision;
    }
}
