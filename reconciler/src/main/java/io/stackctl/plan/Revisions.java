package io.stackctl.plan;

import io.stackctl.cluster.Change;
import io.stackctl.cluster.ClusterState;
import io.stackctl.cluster.Limits;
import io.stackctl.cluster.Stack;
import io.stackctl.cluster.StackRevision;
import io.stackctl.release.AcceptedRevisions;
import io.stackctl.release.Release;
import io.stackctl.release.ReleaseState;
import io.stackctl.release.RunTemplates;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** Maintains the revision history of a stack. */
final class Revisions {
    private Revisions() {}

    /**
     * Appends a revision, which supersedes any revision still rolling out, and drops the oldest revisions beyond the
     * limit.
     */
    static List<StackRevision> append(List<StackRevision> before, StackRevision next, int keep) {
        var revisions = new ArrayList<StackRevision>();
        for (var revision : before) {
            revisions.add(
                    revision.result() == StackRevision.Result.ROLLING
                            ? revision.with(StackRevision.Result.SUPERSEDED)
                            : revision);
        }
        revisions.add(next);
        return trim(revisions, keep);
    }

    /**
     * The stack's revisions as they are to be stored once another follows them. A canary that was serving is superseded
     * like a rollout in progress, so that the history does not confuse it with a release that a failure paused.
     */
    static List<StackRevision> beforeNext(ClusterState state, Stack stack) {
        return Release.of(state, stack)
                .filter(release -> release.state() == ReleaseState.CANARY)
                .map(release -> replaceCurrent(stack, release.revision().with(StackRevision.Result.SUPERSEDED)))
                .orElse(stack)
                .revisions();
    }

    /** The number of revisions that the stack retains after the deploy. */
    static int limit(PlanDraft draft) {
        return draft.options().keep() > 0 ? draft.options().keep() : rememberedLimit(draft);
    }

    private static int rememberedLimit(PlanDraft draft) {
        return draft.stack().map(Stack::historyLimit).orElse(Limits.STACK_REVISIONS);
    }

    /** Appends the change that records the deploy's {@link #limit}, unless the stack has that limit without it. */
    static List<Change> recordLimit(List<Change> changes, PlanDraft draft) {

        // The limit that `run` sends only keeps its own revision from displacing another.
        boolean chosen =
                draft.options().keep() > 0 && draft.spec().services().stream().noneMatch(RunTemplates::isTemplate);
        int limit = chosen ? draft.options().keep() : rememberedLimit(draft);
        Stack stack = changes.reversed().stream()
                .flatMap(change -> change instanceof Change.PutStack(var put) ? Stream.of(put) : Stream.empty())
                .findFirst()
                .or(draft::stack)
                .orElseThrow();
        return stack.historyLimit() == limit && (stack.keep() > 0 || !chosen)
                ? changes
                : Stream.concat(changes.stream(), Stream.of(new Change.PutStack(stack.withKeep(limit))))
                        .toList();
    }

    /** Returns the stack with its current revision replaced. */
    static Stack replaceCurrent(Stack stack, StackRevision current) {
        var revisions = new ArrayList<>(stack.revisions());
        revisions.set(revisions.size() - 1, current);
        return stack.withRevisions(revisions);
    }

    /**
     * Keeps the newest revisions, and always the newest settled revision and any rollback that rejected it.
     * One of those is the target of an automatic rollback.
     */
    private static List<StackRevision> trim(List<StackRevision> revisions, int keep) {
        var settled = revisions.reversed().stream()
                .filter(revision -> revision.result() == StackRevision.Result.SETTLED)
                .findFirst();
        var accepted = AcceptedRevisions.last(revisions);
        List<StackRevision> targets =
                Stream.concat(settled.stream(), accepted.stream()).distinct().toList();
        var kept = new ArrayList<>(revisions);
        // While the newest revision waits for pre-deploy commands, also keep its predecessor: the stack returns to it
        // if a command fails.
        int needed = Math.min(revisions.size(), revisions.getLast().awaitsPreDeploy() ? 2 : 1);
        if (targets.stream().anyMatch(target -> dropsServiceOf(target, revisions.getLast()))) {
            // Keep all revisions since the last settled one. A rollback needs them to tell whether a missing service
            // was removed because a deploy gave its port to another service, or by an operator.
            int sinceSettled = revisions.size() - 1 - revisions.indexOf(settled.orElseThrow());
            needed = Math.max(needed, Math.min(sinceSettled, Limits.STACK_REVISIONS_MOST - targets.size()));
        }
        for (var oldest : revisions.subList(0, revisions.size() - needed)) {
            if (kept.size() > keep && !targets.contains(oldest)) {
                kept.remove(oldest);
            }
        }
        return kept;
    }

    private static boolean dropsServiceOf(StackRevision earlier, StackRevision later) {
        return earlier.services().values().stream()
                .anyMatch(key -> later.specOf(key.service()).isEmpty());
    }

    /**
     * Adds the restoring revision to the stack, retaining at least the stack's limit, as many revisions as before, and the default number.
     */
    static Stack withRestoring(ClusterState state, Stack stack, StackRevision restoring) {
        int keep = Math.max(stack.historyLimit(), Math.max(stack.revisions().size(), Limits.STACK_REVISIONS));
        return stack.withRevisions(append(beforeNext(state, stack), restoring, keep));
    }
}
