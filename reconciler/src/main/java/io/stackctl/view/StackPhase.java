package io.stackctl.view;

import io.stackctl.cluster.ClusterState;
import io.stackctl.cluster.Progress;
import io.stackctl.cluster.Service;
import io.stackctl.cluster.Stack;
import io.stackctl.cluster.StackRevision;
import io.stackctl.release.Release;
import io.stackctl.release.ReleaseState;
import java.util.List;
import java.util.Optional;

/** The overall status of a stack. */
public enum StackPhase {
    /** The stack does not exist. */
    ABSENT,
    /** At least one service has not reached its desired state. */
    ROLLING,
    SETTLED,
    /** At least one service is paused, and no rollout is in progress. */
    PAUSED,
    /** A revision failed and the previous state was restored. No rollout is in progress. */
    ROLLED_BACK,
    /** The stack is being removed. */
    REMOVING;

    /**
     * Finds a stack by name. Returns a stack that is being removed only if {@code includeRemoving} is set and no live stack
     * has the name.
     */
    public static Optional<Stack> find(ClusterState state, String name, boolean includeRemoving) {
        Optional<Stack> removing = Optional.empty();
        for (var stack : state.stacks()) {
            if (stack.name().equals(name) && !stack.removing()) {
                return Optional.of(stack);
            }
            if (stack.name().equals(name)) {
                removing = Optional.of(stack);
            }
        }
        return includeRemoving ? removing : Optional.empty();
    }

    /** The services of a stack, sorted by name. */
    public static List<Service> services(ClusterState state, Stack stack) {
        return state.services()
                .values()
                .filter(service -> service.stack().equals(Optional.of(stack.id())))
                .sorted(java.util.Comparator.comparing(Service::name))
                .toList();
    }

    /** The status of a single service. */
    public static StackPhase of(Service service) {
        if (service.removing()) {
            return REMOVING;
        }
        return switch (service.progress()) {
            case Progress.Rolling _ -> ROLLING;
            case Progress.Paused _ -> PAUSED;
            case Progress.RolledBack _ -> ROLLED_BACK;
            case Progress.Settled _ -> SETTLED;
        };
    }

    public static StackPhase of(ClusterState state, Stack stack) {
        if (stack.removing()) {
            return REMOVING;
        }
        var release = Release.of(state, stack);
        // Until the revision has its result, services may still have to be created or pruned.
        if (release.filter(open -> open.revision().result() == StackRevision.Result.ROLLING
                        || open.state() == ReleaseState.ROLLING_BACK)
                .isPresent()) {
            return ROLLING;
        }
        if (release.filter(ended -> ended.state() == ReleaseState.FAILED).isPresent()) {
            return PAUSED;
        }
        // A single service that was rolled back after a manual change is drift, not the outcome of the release.
        var phases = services(state, stack).stream()
                .filter(service -> !service.preDeploy())
                .map(StackPhase::of)
                .toList();
        if (phases.contains(ROLLING)) {
            return ROLLING;
        }
        return phases.contains(PAUSED) ? PAUSED : wasRolledBack(stack) ? ROLLED_BACK : SETTLED;
    }

    /** The reason for an automatic rollback, from the stack's history. Empty if there was none. */
    public static Optional<String> rollbackReason(Stack stack) {
        return wasRolledBack(stack) ? stack.current().map(StackRevision::message) : Optional.empty();
    }

    /** Whether the current revision is the rollback of a failed revision. */
    private static boolean wasRolledBack(Stack stack) {
        var revisions = stack.revisions();
        return revisions.size() > 1
                && revisions.getLast().restores().isPresent()
                && revisions.get(revisions.size() - 2).result() == StackRevision.Result.FAILED;
    }
}
