package io.stackctl.plan;

import io.stackctl.cluster.Stack;
import io.stackctl.cluster.StackRevision;
import java.util.Optional;

/** Recognizes a pipeline's rollback: a deploy of the commit that settled before the current one, with the same result. */
final class PreviousCommit {
    private PreviousCommit() {}

    static boolean isDeployedBy(PlanDraft draft) {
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
                .filter(previous -> draft.planned.stream()
                        .filter(service ->
                                service.changesVersion() && !service.after().preDeploy())
                        .allMatch(service -> returnsTo(previous, service, draft)))
                .isPresent();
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
