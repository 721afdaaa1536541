package io.stackctl.plan;

import io.stackctl.cluster.Change;
import io.stackctl.cluster.Progress;
import io.stackctl.cluster.Service;
import io.stackctl.cluster.StopCause;
import io.stackctl.cluster.reason.RolloutCause;
import io.stackctl.release.RunTemplates;
import java.time.Instant;
import java.util.List;

/** Stops the scheduled jobs that left the compose files, so that a renamed job does not run under both names. */
final class LeftSchedules {
    private LeftSchedules() {}

    /** The schedules that the deploy stops. Those that another repository deploys into the stack were never in its files. */
    static List<Service> of(PlanDraft draft) {
        if (draft.spec().services().stream().anyMatch(RunTemplates::isTemplate)) {
            return List.of();
        }
        return Owners.services(draft.state(), draft.stackId())
                .filter(live -> !live.stopped()
                        && draft.state().spec(live).schedule().isPresent()
                        && !draft.skipped().contains(live)
                        && draft.spec().services().stream()
                                .noneMatch(spec -> spec.name().equals(live.name()))
                        && !RepositoryTakeovers.belongsToAnother(draft, live))
                .toList();
    }

    static Change stop(Service live, long revision, Instant now) {
        return new Change.PutService(
                live.stopped(Progress.SETTLED, now).withStopCause(new StopCause.LeftFile(revision)));
    }

    /** Whether the rollback returns to a revision in which the stopped schedule was still in the files. */
    static boolean returnsWith(Service live, RolloutCause rollback) {
        if (!(live.stopCause() instanceof StopCause.LeftFile(long revision))) {
            return false;
        }
        if (rollback instanceof RolloutCause.ReleaseFailed failed) {
            return failed.restoredRevision() < revision;
        }
        return rollback instanceof RolloutCause.RollbackRequested requested
                && requested
                        .restoredRevision()
                        .filter(target -> target < revision)
                        .isPresent();
    }

    static List<String> warnings(PlanDraft draft) {
        return of(draft).stream()
                .filter(_ -> !draft.options().prune())
                .map(live -> "the schedule of service " + live.name()
                        + " stops, because the service is no longer in the compose file")
                .toList();
    }
}
