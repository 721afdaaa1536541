package io.stackctl.plan;

import io.stackctl.spec.archive.ArchiveConfigs;
import java.util.List;

/** Finds the written data that a change would delete with its tasks. Removing a service is consent enough. */
final class DiscardHazards {
    private DiscardHazards() {}

    static List<Hazard> of(PlanDraft draft) {
        return WritableUploadLosses.of(draft.state(), draft.planned).stream()
                .filter(loss -> isStillUploaded(draft, loss))
                .map(DiscardHazards::ofUpload)
                .toList();
    }

    /** False if only the outdated tasks of an unfinished release have a copy, because that release gave them up. */
    private static boolean isStillUploaded(PlanDraft draft, DataLoss loss) {
        return draft.liveService(loss.service())
                .filter(live ->
                        ArchiveConfigs.hasWritableCopy(draft.state().spec(live).container(), loss.path()))
                .isPresent();
    }

    private static Hazard ofUpload(DataLoss loss) {
        return new Hazard(
                Hazard.Kind.DETACH,
                loss.subject(),
                loss.service() + " may lose what its tasks wrote at " + loss.path() + ", because volume "
                        + loss.volume() + " takes over the copies of only one node",
                List.of("To save the data first, run: " + loss.recovery()));
    }
}
