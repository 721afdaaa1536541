package io.stackctl.plan;

import io.stackctl.cluster.Stack;
import io.stackctl.cluster.StackRevision;
import io.stackctl.release.Release;
import io.stackctl.release.ReleaseState;
import java.util.Optional;

/** Recognizes a deploy that goes back, as a rollback does. It must not meet the hazards of leaving what it undoes. */
final class Reverts {
    private Reverts() {}

    /** Whether the latest release has failed, and the deploy has the settings of the last converged one, as after {@code git revert}. */
    static boolean restoresConvergedSettings(PlanDraft draft) {
        return draft.stack()
                .flatMap(stack -> Release.of(draft.state(), stack))
                .filter(release -> release.state() != ReleaseState.SETTLED
                        && (release.revision().result() == StackRevision.Result.FAILED
                                || release.services()
                                        .anyMatch(service -> release.changes(service.id())
                                                && Release.isFailing(draft.state(), service))))
                .flatMap(Release::rollbackTarget)
                .filter(converged -> returnsTo(converged, draft)
                        && converged.services().values().stream()
                                .allMatch(key -> draft.planned.stream()
                                        .anyMatch(service -> service.spec()
                                                .name()
                                                .equals(draft.state().spec(key).name()))))
                .isPresent();
    }

    /** Whether it deploys the commit that converged before the current one, with the same result. */
    static boolean deploysPreviousCommit(PlanDraft draft) {
        Optional<String> current = draft.revision().flatMap(StackRevision::gitRevision);
        Optional<String> commit = draft.context().gitRevision();
        if (current.isEmpty() || commit.isEmpty() || current.equals(commit)) {
            return false;
        }
        return draft.stack().map(Stack::revisions).orElseThrow().reversed().stream()
                .filter(revision -> revision.result() == StackRevision.Result.SETTLED)
                .filter(revision -> !revision.gitRevision().equals(current))
                .findFirst()
                .filter(previous -> previous.gitRevision().equals(commit))
                .filter(previous -> returnsTo(previous, draft))
                .isPresent();
    }

    private static boolean returnsTo(StackRevision previous, PlanDraft draft) {
        return draft.planned.stream()
                .filter(service -> service.changesVersion() && !service.after().preDeploy())
                .allMatch(service -> returnsTo(previous, service, draft));
    }

    /** Whether the release that such a deploy would undo has failed, so that nothing relies on the data that it wrote. */
    static boolean undoesFailure(PlanDraft draft) {
        StackRevision.Result result = draft.revision().orElseThrow().result();
        return result == StackRevision.Result.FAILED || result == StackRevision.Result.PAUSED;
    }

    /** A second build of the commit can give another digest. */
    private static boolean returnsTo(StackRevision previous, PlannedService service, PlanDraft draft) {
        return Optional.ofNullable(
                        previous.services().get(draft.shortName(service.spec().name())))
                .flatMap(draft.state().specs()::get)
                .filter(old ->
                        InputSettings.changed(old, service.spec()).stream().allMatch(InputSettings.BUILD::equals))
                .isPresent();
    }
}
