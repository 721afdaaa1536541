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

/** Where a stack as a whole stands. */
public enum StackPhase {
    /** There is no such stack. */
    ABSENT,
    /** At least one service has not reached what is wanted of it. */
    ROLLING,
    SETTLED,
    /** At least one service was paused, and nothing else moves. */
    PAUSED,
    /** A revision failed, and what is there now is what was there before; nothing moves. */
    ROLLED_BACK,
    /** It is on the way out. */
    REMOVING;

    /** The stack of that name; one on the way out only where there is no living one and it is asked for. */
    public static Optional<Stack> find(ClusterState state, String name, boolean removingToo) {
        Optional<Stack> dying = Optional.empty();
        for (var stack : state.stacks()) {
            if (stack.name().equals(name) && !stack.removing()) {
                return Optional.of(stack);
            }
            if (stack.name().equals(name)) {
                dying = Optional.of(stack);
            }
        }
        return removingToo ? dying : Optional.empty();
    }

    /** The services of a stack, sorted by name. */
    public static List<Service> services(ClusterState state, Stack stack) {
        return state.services()
                .values()
                .filter(service -> service.stack().equals(Optional.of(stack.id())))
                .sorted(java.util.Comparator.comparing(Service::name))
                .toList();
    }

    /** Where one service stands by itself. */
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
        return phases.contains(PAUSED) ? PAUSED : wentBack(stack) ? ROLLED_BACK : SETTLED;
    }

    /** Why the stack went back by itself, as its history says it; empty if it did not. */
    public static Optional<String> whyBack(Stack stack) {
        return wentBack(stack) ? stack.current().map(StackRevision::message) : Optional.empty();
    }

    /** The current revision stands in for one that failed. */
    private static boolean wentBack(Stack stack) {
        var revisions = stack.revisions();
        return revisions.size() > 1
                && revisions.getLast().restores().isPresent()
                && revisions.get(revisions.size() - 2).result() == StackRevision.Result.FAILED;
    }
}
