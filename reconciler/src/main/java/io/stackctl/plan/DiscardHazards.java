package io.stackctl.plan;

import io.stackctl.spec.MountSpec;
import io.stackctl.spec.archive.ArchiveConfigs;
import java.util.ArrayList;
import java.util.List;

/** Finds the written data that a change would delete with its tasks. Removing a service is consent enough. */
final class DiscardHazards {
    private DiscardHazards() {}

    static List<Hazard> of(PlanDraft draft) {
        var hazards = new ArrayList<Hazard>();
        for (PlannedService service : draft.planned) {
            service.before()
                    .ifPresent(live -> DiscardedVolumes.withData(draft.state(), live, service.spec())
                            .forEach(loss -> hazards.add(ofAnonymousVolume(loss))));
        }
        WritableUploadLosses.of(draft.state(), draft.planned).stream()
                .filter(loss -> isStillUploaded(draft, loss))
                .forEach(loss -> hazards.add(ofUpload(loss)));
        return hazards;
    }

    /** False if only the outdated tasks of an unfinished release have a copy, because that release gave them up. */
    private static boolean isStillUploaded(PlanDraft draft, DataLoss loss) {
        return draft.liveService(loss.service())
                .filter(live ->
                        ArchiveConfigs.hasWritableCopy(draft.state().spec(live).container(), loss.path()))
                .isPresent();
    }

    private static Hazard ofAnonymousVolume(DataLoss loss) {
        return new Hazard(
                Hazard.Kind.DETACH,
                loss.subject(),
                loss.service() + " would lose its data at " + loss.path()
                        + ", because an anonymous volume is deleted with its task",
                List.of(
                        saveFirst(loss),
                        "For a cache, give the service the label " + MountSpec.Volume.DISPOSABLE_LABEL + "=true"));
    }

    private static Hazard ofUpload(DataLoss loss) {
        return new Hazard(
                Hazard.Kind.DETACH,
                loss.subject(),
                loss.service() + " may lose what its tasks wrote at " + loss.path() + ", because volume "
                        + loss.volume() + " takes over the copies of only one node",
                List.of(saveFirst(loss)));
    }

    private static String saveFirst(DataLoss loss) {
        return "To save the data first, run: " + loss.recovery();
    }
}
