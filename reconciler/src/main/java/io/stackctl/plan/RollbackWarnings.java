package io.stackctl.plan;

import io.stackctl.cluster.Stack;
import io.stackctl.cluster.StackRevision;
import io.stackctl.release.Release;
import io.stackctl.release.rollback.Rollbacks;
import io.stackctl.spec.ServiceSpec;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Names what may surprise the operator about a planned rollback. */
final class RollbackWarnings {
    private RollbackWarnings() {}

    static List<String> of(PlanDraft draft, Stack stack, StackRevision target) {
        var warnings = new ArrayList<String>();
        Rollbacks.endedBy(stack, target.number())
                .filter(rollback -> !StackRollback.haveSameContent(draft.state(), rollback, target))
                .filter(rollback -> rollback.restores().orElseThrow() < target.number())
                .ifPresent(rollback -> warnings.add("revision %d was rolled back at %s by %s; this brings it back"
                        .formatted(
                                target.number(),
                                rollback.at().truncatedTo(ChronoUnit.SECONDS),
                                Rollbacks.requester(rollback))));
        StackRevision current = stack.revisions().getLast();
        if (!current.awaitsPreDeploy()) {
            draft.planned.forEach(planned -> overridden(draft, current, planned).ifPresent(warnings::add));
        } else if (target.result() != StackRevision.Result.SETTLED
                && stack.settledBefore().isPresent()) {
            warnings.add("revision %d has not converged either; to leave it too, run: stackctl rollback %s"
                    .formatted(target.number(), stack.name()));
        }
        return warnings;
    }

    private static Optional<String> overridden(PlanDraft draft, StackRevision current, PlannedService planned) {
        Optional<ServiceSpec> deployed =
                Release.key(current, planned.after().id()).flatMap(draft.state().specs()::get);
        if (deployed.isEmpty() || planned.before().isEmpty()) {
            return Optional.empty();
        }
        ServiceSpec running = draft.state().spec(planned.before().get());
        var paths = new ArrayList<>(changedPaths(deployed.get().withForceUpdate(running.forceUpdate()), running));
        paths.retainAll(changedPaths(running, planned.spec()));
        return paths.isEmpty()
                ? Optional.empty()
                : Optional.of("this overrides the manual changes to service " + running.name() + ": "
                        + String.join(", ", paths));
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
