package io.stackctl.plan;

import io.stackctl.cluster.Service;
import io.stackctl.cluster.SpecKey;
import io.stackctl.cluster.Stack;
import io.stackctl.cluster.StackRevision;
import io.stackctl.cluster.reason.RevisionOrigin;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Names what may surprise the operator about a planned rollback. */
final class RollbackWarnings {
    private RollbackWarnings() {}

    static List<String> of(PlanDraft draft, Stack stack, StackRevision target) {
        var warnings = new ArrayList<String>();
        StackRevision current = stack.revisions().getLast();
        warnings.addAll(OverriddenChanges.warnings(draft));
        warnings.addAll(VirtualIpWarnings.notRestored(draft));
        if (current.awaitsPreDeploy()
                && target.result() != StackRevision.Result.SETTLED
                && stack.settledBefore().isPresent()) {
            warnings.add("revision %d has not converged either; to leave it too, run: stackctl rollback %s"
                    .formatted(target.number(), stack.name()));
        }
        for (PlannedService planned : draft.planned) {
            if (undoesKeptUpdate(planned, current, target)) {
                warnings.add(
                        "revision %d kept an update of service %s when it returned to revision %d; this undoes that update"
                                .formatted(current.number(), planned.spec().name(), target.number()));
            }
        }
        return warnings;
    }

    /** Whether the current revision restored the same target, except for this service, which a canceled release repaired. */
    private static boolean undoesKeptUpdate(PlannedService planned, StackRevision current, StackRevision target) {
        Optional<SpecKey> kept = current.specOf(planned.after().id());
        Optional<SpecKey> restored = target.specOf(planned.after().id());
        return current.restores().equals(Optional.of(target.number()))
                && !(current.origin() instanceof RevisionOrigin.ManualChange)
                && planned.replacesTasks()
                && kept.equals(planned.before().map(Service::spec))
                && restored.isPresent()
                && !restored.equals(kept);
    }
}
