package io.stackctl.release;

import io.stackctl.cluster.Stack;
import io.stackctl.cluster.StackRevision;
import io.stackctl.cluster.reason.RevisionOrigin;
import java.util.List;
import java.util.Optional;

/** Finds the revision to which a stack may return, given the releases that operators have rejected by rolling them back. */
public final class AcceptedRevisions {
    private AcceptedRevisions() {}

    /**
     * The revision that a rollback of the current one restores. For an operator's rollback, that is the settled revision that
     * it leaves, so that it can be aborted.
     */
    public static Optional<StackRevision> rollbackTarget(Stack stack) {
        Optional<StackRevision> settled = stack.settledBefore();
        if (settled.isEmpty()
                || restoresOnRequest(stack.revisions().getLast(), settled.get().number())) {
            return settled;
        }
        return last(stack.revisions().subList(0, stack.revisions().size() - 1));
    }

    /** The newest settled revision or, if an operator has rejected it, the rollback that did so, even if that never settled. */
    public static Optional<StackRevision> last(List<StackRevision> revisions) {
        StackRevision settled = null;
        StackRevision accepted = null;
        for (StackRevision revision : revisions) {
            if (revision.result() == StackRevision.Result.SETTLED) {
                settled = revision;
                accepted = revision;
            } else if (settled != null && restoresOnRequest(revision, settled.number())) {
                accepted = rejects(revision, settled) ? revision : settled;
            }
        }
        return Optional.ofNullable(accepted);
    }

    /** Whether the revision is an operator's rollback to a revision before the settled one. */
    public static boolean rejects(StackRevision revision, StackRevision settled) {
        return restoresOnRequest(revision, settled.number() - 1);
    }

    private static boolean restoresOnRequest(StackRevision revision, long atMost) {
        return revision.origin() instanceof RevisionOrigin.Requested
                && revision.restores().filter(number -> number <= atMost).isPresent();
    }
}
