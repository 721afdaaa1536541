package io.stackctl.reconcile;

import io.stackctl.plan.FailedRelease;
import io.stackctl.plan.Planned;
import io.stackctl.plan.PreDeployDependencies;
import io.stackctl.plan.WaitingRevision;
import io.stackctl.release.Release;

/**
 * Advances a release whose pre-deploy commands are running: starts their dependencies, then updates the services or
 * cancels the release.
 */
final class PreDeployProgress {
    private PreDeployProgress() {}

    static void run(TickDraft draft, Release release) {
        var failed = release.jobs()
                .filter(job -> Release.failure(job).isPresent())
                .findFirst()
                .or(() -> new PreDeployDependencies(release).failed());
        if (failed.isPresent()) {
            draft.put(FailedRelease.cancel(release, failed.get(), draft.now(), draft.ids()));
            return;
        }
        var rolloutStart = ReleaseTransitions.afterThisTick(draft);
        var planned = release.jobs().allMatch(Release::succeeded)
                ? WaitingRevision.plan(release, draft.now(), rolloutStart)
                : WaitingRevision.dependencies(release, draft.now(), rolloutStart);
        switch (planned) {
            case Planned.Accepted(var plan) -> draft.put(plan.changes());
            case Planned.Refused(var reasons) ->
                draft.put(FailedRelease.cancel(release, reasons.getFirst().message(), draft.now(), draft.ids()));
        }
    }
}
