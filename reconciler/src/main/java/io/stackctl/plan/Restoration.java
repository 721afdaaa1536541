package io.stackctl.plan;

import io.stackctl.cluster.ClusterState;
import io.stackctl.cluster.Limits;
import io.stackctl.cluster.Service;
import io.stackctl.cluster.SpecKey;
import io.stackctl.cluster.Stack;
import io.stackctl.cluster.StackRevision;
import java.util.ArrayList;
import java.util.List;

/** The action needed to return one service of a stack to a retained revision, in a manual or automatic rollback. */
public sealed interface Restoration {
    /** The service's name in the revision, without the stack prefix. */
    String shortName();

    /** The service already runs the revision's spec. {@code key} may be a later version with the same spec. */
    record AlreadyRestored(String shortName, Service live, SpecKey key) implements Restoration {}

    /** The service runs a different spec. */
    record NeedsRollback(String shortName, Service live, SpecKey key) implements Restoration {}

    /** The service has since been removed. */
    record NeedsCreation(String shortName, SpecKey key) implements Restoration {}

    /** Returns the action for each service of the revision, in name order. */
    static List<Restoration> of(ClusterState state, StackRevision target) {
        var all = new ArrayList<Restoration>();
        target.services().forEach((name, key) -> all.add(of(state, name, key)));
        return all;
    }

    private static Restoration of(ClusterState state, String name, SpecKey key) {
        return state.services()
                .get(key.service())
                .filter(service -> !service.removing())
                .<Restoration>map(live -> {
                    boolean same = live.version().equals(key.version())
                            || state.spec(live).equals(state.spec(key));
                    return same ? new AlreadyRestored(name, live, live.spec()) : new NeedsRollback(name, live, key);
                })
                .orElseGet(() -> new NeedsCreation(name, key));
    }

    /**
     * Adds the restoring revision to the stack, retaining at least the stack's limit, as many revisions as before, and the default number.
     */
    static Stack revised(ClusterState state, Stack stack, StackRevision restoring) {
        int keep = Math.max(stack.historyLimit(), Math.max(stack.revisions().size(), Limits.STACK_REVISIONS));
        return stack.withRevisions(Revisions.append(Revisions.beforeNext(state, stack), restoring, keep));
    }
}
