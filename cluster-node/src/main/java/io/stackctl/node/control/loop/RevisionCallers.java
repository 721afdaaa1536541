package io.stackctl.node.control.loop;

import io.stackctl.cluster.Acceptance;
import io.stackctl.cluster.Change;
import io.stackctl.cluster.ClusterState;
import io.stackctl.cluster.Stack;
import io.stackctl.cluster.StackRevision;
import java.util.ArrayList;
import java.util.List;

/** Records the verified caller in the stack revisions and acceptances that a request creates, whichever planner created them. */
final class RevisionCallers {
    private RevisionCallers() {}

    static List<Change> record(ClusterState before, List<Change> changes, String caller) {
        return changes.stream()
                .map(change -> change instanceof Change.PutStack(var stack)
                                && !stack.revisions().isEmpty()
                        ? new Change.PutStack(record(before, stack, caller))
                        : change)
                .toList();
    }

    /**
     * Sets the caller of the stack's newest revision. {@code docker stack deploy} builds one revision in several API
     * calls, and such a revision keeps its first caller.
     */
    private static Stack record(ClusterState before, Stack stack, String caller) {
        var revisions = new ArrayList<>(stack.revisions());
        var current = revisions.removeLast();
        var existing = before.stacks().get(stack.id()).stream()
                .flatMap(old -> old.revisions().stream())
                .filter(old -> old.number() == current.number())
                .findFirst();
        revisions.add(current.withCaller(existing.map(StackRevision::caller).orElse(caller)));
        List<Acceptance> earlier =
                before.stacks().get(stack.id()).map(Stack::acceptances).orElse(List.of());
        return stack.withRevisions(revisions)
                .withAcceptances(stack.acceptances().stream()
                        .map(acceptance -> earlier.contains(acceptance) ? acceptance : acceptance.withCaller(caller))
                        .toList());
    }
}
