package io.stackctl.plan;

import io.stackctl.storage.BackupRemovals;
import java.util.List;

/** Finds the data that a change keeps in use, but whose backup policy it omits. */
final class BackupHazards {
    private BackupHazards() {}

    static List<Hazard> of(PlanDraft draft) {
        return BackupRemovals.omissions(draft.state(), draft.changes).stream()
                .map(omission ->
                        new Hazard(Hazard.Kind.BACKUP, omission.name(), omission.harm(), List.of(remedy(omission))))
                .toList();
    }

    /** A dump's command may hold a password, which must not reach a pipeline's log. */
    private static String remedy(BackupRemovals.Omission omission) {
        return omission.policy().command().isEmpty()
                ? "To keep the backups as they are, restore its key:  " + ComposeLines.backup(omission.policy())
                : "To keep the backups as they are, restore its x-backup. To see it among the labels, run:  stackctl service inspect "
                        + omission.service();
    }
}
