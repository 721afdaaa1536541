package io.stackctl.plan;

import io.stackctl.cluster.ClusterState;
import io.stackctl.cluster.Stack;
import io.stackctl.cluster.StackRevision;
import io.stackctl.release.Release;
import io.stackctl.spec.ServiceSpec;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeSet;

/** Names the manual changes that a deploy or a rollback of a stack undoes. It names fields, and never their values. */
final class OverriddenChanges {
    private OverriddenChanges() {}

    static List<String> warnings(PlanDraft draft) {
        Optional<Stack> stack = draft.owner().flatMap(draft.state().stacks()::get);
        // The services do not run a revision that still awaits its pre-deploy commands.
        if (stack.flatMap(Stack::current)
                .filter(current -> !current.awaitsPreDeploy())
                .isEmpty()) {
            return List.of();
        }
        return draft.planned.stream()
                .filter(PlannedService::changesVersion)
                .flatMap(planned -> (planned.isNew()
                                ? recreated(stack.get(), planned)
                                : overridden(draft.state(), stack.get(), planned))
                        .stream())
                .toList();
    }

    private static Optional<String> recreated(Stack stack, PlannedService planned) {
        String name = planned.spec().name();
        return stack.current()
                .filter(current -> current.result() == StackRevision.Result.SETTLED)
                .filter(current -> current.services().containsKey(Owners.shortName(stack.name(), name)))
                .map(_ -> "this recreates service " + name + ", which was removed manually");
    }

    private static Optional<String> overridden(ClusterState state, Stack stack, PlannedService planned) {
        StackRevision current = stack.current().orElseThrow();
        ServiceSpec running = planned.liveSpec().orElseThrow();
        var paths = new ArrayList<>(pathsChangedSince(state, current, planned).orElse(List.of()));
        if (paths.isEmpty()) {
            return Optional.empty();
        }
        if (current.result() != StackRevision.Result.SETTLED && !planned.rollsBack()) {
            // A service that failed may have returned to the earlier revision on its own.
            stack.settledBefore()
                    .flatMap(earlier -> pathsChangedSince(state, earlier, planned))
                    .ifPresent(earlier -> paths.retainAll(new TreeSet<>(earlier)));
        }
        paths.retainAll(new TreeSet<>(changedPaths(running, planned.spec())));
        return paths.isEmpty()
                ? Optional.empty()
                : Optional.of("this overrides the manual changes to service " + running.name() + ": "
                        + String.join(", ", paths));
    }

    /** Empty if the revision does not have the service. */
    private static Optional<List<String>> pathsChangedSince(
            ClusterState state, StackRevision revision, PlannedService planned) {
        ServiceSpec running = planned.liveSpec().orElseThrow();
        return Release.key(revision, planned.after().id())
                .flatMap(state.specs()::get)
                .map(deployed -> changedPaths(deployed.withForceUpdate(running.forceUpdate()), running));
    }

    private static List<String> changedPaths(ServiceSpec before, ServiceSpec after) {
        return before.equals(after)
                ? List.of()
                : SpecDiff.between(before, after).fields().stream()
                        .map(FieldChange::path)
                        .distinct()
                        .toList();
    }
}
