package io.stackctl.plan;

import io.stackctl.cluster.Change;
import io.stackctl.cluster.DeployInput;
import io.stackctl.cluster.DeployRecord;
import io.stackctl.cluster.Progress;
import io.stackctl.cluster.Service;
import io.stackctl.cluster.StopCause;
import io.stackctl.cluster.reason.RolloutCause;
import io.stackctl.release.RunTemplates;
import java.time.Instant;
import java.util.List;
import java.util.SortedMap;

/** Stops the scheduled jobs that left the compose files that deployed them, so that a renamed job does not run under both names. */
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
                        && !RepositoryTakeovers.belongsToAnother(draft, live)
                        && readsFileOf(draft, live))
                .toList();
    }

    /** Whether the deploy reads the file that defined the service, or one that has taken its place. */
    private static boolean readsFileOf(PlanDraft draft, Service live) {
        ReportedInputs reported = draft.options().inputs();
        if (reported.supplied().isEmpty() || draft.options().prune()) {
            return true;
        }
        SortedMap<String, List<DeployInput>> records =
                draft.revision().orElseThrow().inputs();
        DeployInput file = InputChanges.definition(records.getOrDefault(draft.shortName(live.name()), List.of()))
                .orElse(null);
        if (file != null && file.isTemporary()) {
            // Such a file is known only by the services that it has deployed together.
            return DeployRecord.of(draft.state(), draft.spec().name()).stream()
                    .flatMap(record -> record.sources().stream())
                    .anyMatch(source -> source.services().contains(draft.shortName(live.name()))
                            && source.services().stream().anyMatch(reported::covers));
        }
        if (file == null) {
            // 2.0.0 did not record a single file. The job must still not run
            // beside one that may be its new name.
            return draft.spec().services().stream()
                    .anyMatch(spec -> spec.schedule().isPresent()
                            && draft.liveService(spec.name()).isEmpty());
        }
        return reported.supplied().values().stream()
                        .flatMap(List::stream)
                        .anyMatch(
                                read -> read.kind().isComposeFile() && InputChanges.isSameSource(reported, file, read))
                || reported.supplied().keySet().stream()
                        .flatMap(name -> InputChanges.definition(records.getOrDefault(name, List.of())).stream())
                        .anyMatch(file::isSameAs);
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
