package io.stackctl.plan;

import io.stackctl.cluster.Stack;
import io.stackctl.cluster.StackRevision;
import io.stackctl.release.rollback.Rollbacks;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;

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
        warnings.addAll(OverriddenChanges.warnings(draft));
        warnings.addAll(VirtualIpWarnings.notRestored(draft));
        if (current.awaitsPreDeploy()
                && target.result() != StackRevision.Result.SETTLED
                && stack.settledBefore().isPresent()) {
            warnings.add("revision %d has not converged either; to leave it too, run: stackctl rollback %s"
                    .formatted(target.number(), stack.name()));
        }
        return warnings;
    }
}
