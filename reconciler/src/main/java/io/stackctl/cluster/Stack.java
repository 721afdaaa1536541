package io.stackctl.cluster;

import java.util.List;
import java.util.Optional;

/**
 * A stack and its retained revisions.
 *
 * @param revisions oldest first, at most {@link Limits#STACK_REVISIONS_MOST}; the last is the current revision
 * @param removing whether its services are being removed; the stack is deleted with the last service
 */
public record Stack(StackId id, String name, List<StackRevision> revisions, boolean removing) {
    public Stack {
        revisions = List.copyOf(revisions);
    }

    public Optional<StackRevision> current() {
        return revisions.isEmpty() ? Optional.empty() : Optional.of(revisions.getLast());
    }

    /** The newest settled revision before the current revision. */
    public Optional<StackRevision> settledBefore() {
        return revisions.reversed().stream()
                .skip(1)
                .filter(revision -> revision.result() == StackRevision.Result.SETTLED)
                .findFirst();
    }

    public Stack withRevisions(List<StackRevision> others) {
        return new Stack(id, name, others, removing);
    }

    /** Returns a copy that is marked for removal. */
    public Stack markedForRemoval() {
        return new Stack(id, name, revisions, true);
    }

    /** @deprecated Use {@link #markedForRemoval}. */
    @Deprecated
    public Stack onTheWayOut() {
        return markedForRemoval();
    }
}
