package io.stackctl.plan;

import io.stackctl.cluster.StackRevision;
import io.stackctl.release.Release;
import io.stackctl.rollout.Migrations;
import io.stackctl.spec.Rollout;
import io.stackctl.spec.ServiceSpec;
import java.util.List;
import java.util.Optional;

/** What happens to a changed service if its planned release fails, and why. */
public record FailureAction(String service, Rollout.OnFailure action, Reason reason) {
    /** Where the action comes from. */
    public enum Reason {
        OPTION,
        FILE,
        DEFAULT,
        /** The default, which keeps the service once its new image has written to its data. */
        DATA,
        /** The default, which does not run the old version of a job or a migration. */
        RUNS_ONCE
    }

    /** Empty if the stack has no release to return to. {@code planned} is the release that the draft would begin. */
    static List<FailureAction> of(PlanDraft draft, Release planned) {
        Optional<StackRevision> target = planned.rollbackTarget();
        if (target.isEmpty()) {
            return List.of();
        }
        return draft.planned.stream()
                .filter(service -> service.before().isEmpty() || service.replacesTasks())
                .map(service -> new FailureAction(
                        service.spec().name(),
                        planned.requestedAction(service.spec()),
                        reason(
                                draft,
                                planned,
                                service.spec(),
                                target.get().specOf(service.after().id()).map(draft.state()::spec))))
                .toList();
    }

    private static Reason reason(PlanDraft draft, Release planned, ServiceSpec spec, Optional<ServiceSpec> earlier) {
        if (!planned.usesDefaultAction(spec)) {
            return planned.revision().onFailure().isPresent() ? Reason.OPTION : Reason.FILE;
        }
        if (earlier.filter(old -> UpgradedStorage.isAtRisk(draft.state(), spec, old))
                .isPresent()) {
            return Reason.DATA;
        }
        boolean runsOnce = spec.mode().job()
                || Migrations.isMigration(draft.spec().name(), spec, draft.spec().services().stream());
        return runsOnce && spec.schedule().isEmpty() ? Reason.RUNS_ONCE : Reason.DEFAULT;
    }
}
