package io.stackctl.cluster;

import io.stackctl.cluster.copy.StackCopy;
import java.util.List;
import java.util.Optional;

/**
 * A stack and its retained revisions.
 *
 * @param revisions oldest first, at most {@link Limits#STACK_REVISIONS_MOST}; the last is the current revision
 * @param removing whether its services are being removed; the stack is deleted with the last service
 * @param keep the number of revisions to retain; 0 if none is recorded
 * @param acceptances the latest accepted hazards, oldest first
 * @param repositories the Git repositories that deploy its services, as far as they are known
 */
public record Stack(
        StackId id,
        String name,
        List<StackRevision> revisions,
        boolean removing,
        int keep,
        List<Acceptance> acceptances,
        List<SourceRepository> repositories) {
    private static final int MAX_ACCEPTANCES = 100;

    public Stack {
        revisions = List.copyOf(revisions);
        acceptances = List.copyOf(acceptances);
        repositories = List.copyOf(repositories);
    }

    /** Creates a stack of which nothing is known but its revisions. */
    public Stack(StackId id, String name, List<StackRevision> revisions, boolean removing) {
        this(id, name, revisions, removing, 0, List.of(), List.of());
    }

    /** The number of revisions to retain. Without a record, a long history shows that an earlier version was asked to keep it. */
    public int historyLimit() {
        return keep > 0 ? keep : Math.max(revisions.size(), Limits.STACK_REVISIONS);
    }

    public Stack withKeep(int count) {
        return StackCopy.of(this).keep(count).build();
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
        return StackCopy.of(this).revisions(others).build();
    }

    /** Keeps the newest of them, up to a limit. */
    public Stack withAcceptances(List<Acceptance> others) {
        return StackCopy.of(this)
                .acceptances(others.subList(Math.max(0, others.size() - MAX_ACCEPTANCES), others.size()))
                .build();
    }

    public Stack withRepositories(List<SourceRepository> others) {
        return StackCopy.of(this).repositories(others).build();
    }

    /** Returns a copy that is marked for removal. */
    public Stack markedForRemoval() {
        return StackCopy.of(this).removing(true).build();
    }
}
