package io.stackctl.backup;

import io.stackctl.cluster.BackupLines;
import io.stackctl.cluster.BackupLines.Deletion;
import io.stackctl.cluster.BackupStatus;
import io.stackctl.cluster.Change;
import io.stackctl.cluster.ClusterState;
import io.stackctl.cluster.LocalVolume;
import io.stackctl.storage.KeptNames;
import io.stackctl.volume.VolumeOperations.Outcome;
import io.stackctl.volume.VolumeUsers;
import java.util.ArrayList;
import java.util.List;

/** Ends a volume's line of backups when its data is deleted or abandoned. */
public final class VolumeLines {
    /** Bounded because every change rewrites the settings in full. */
    private static final int MAX_DELETIONS = 500;

    private VolumeLines() {}

    /** Adds the end of the copy's line to the outcome of {@code volume rm} or {@code volume forget}. */
    public static Outcome end(ClusterState state, VolumeCopy copy, Outcome outcome) {
        if (!(outcome instanceof Outcome.Accepted accepted) || !mayHaveLine(state, copy)) {
            return outcome;
        }
        boolean onlyCopy =
                List.copyOf(VolumeCopy.volume(state, copy.name()).nodes()).equals(List.of(copy.node()))
                        && !VolumeUsers.of(state).isGlobal(copy.name());
        var deletion = new Deletion(
                copy.name(),
                onlyCopy ? "" : copy.subject(state, true).copy(),
                state.revision().value());
        var changes = new ArrayList<>(accepted.changes());
        changes.add(new Change.PutSettings(state.settings().withBackupLines(linesWith(state, deletion))));
        // The next volume of that name has no good backup yet.
        for (BackupStatus status : state.backupStatuses()) {
            var subject = status.subject();
            if (subject.kind() == BackupStatus.Kind.VOLUME && deletion.covers(subject.name(), subject.copy())) {
                changes.add(new Change.RemoveBackupStatus(status.key()));
            }
        }
        return new Outcome.Accepted(changes);
    }

    /**
     * Marks a volume's first backup as the start of a line, in a cluster that has deleted so many volumes that it may
     * forget the deletion of an earlier one with that name.
     */
    public static List<String> startTags(ClusterState state, BackupJob job) {
        // Below the maximum, because deleting all copies of a volume can shorten a list that was full.
        if (job.source().kind() != BackupStatus.Kind.VOLUME
                || state.settings().backupLines().deletions().size() < MAX_DELETIONS / 2) {
            return List.of();
        }
        return job.source().subjects().stream()
                .filter(subject -> state.backupStatuses()
                        .get(BackupStatus.key(job.repository(), subject))
                        .flatMap(BackupStatus::lastSuccess)
                        .isEmpty())
                .map(VolumeLines::startTag)
                .toList();
    }

    static String startTag(BackupStatus.Subject subject) {
        return BackupSnapshot.tag("line-start", subject.key());
    }

    private static boolean mayHaveLine(ClusterState state, VolumeCopy copy) {
        LocalVolume volume = VolumeCopy.volume(state, copy.name());
        boolean outdated = volume.copies().containsKey(copy.node()) && !volume.isOn(copy.node());
        return !state.backupRepositories().isEmpty()
                && !outdated
                && !copy.name().contains(KeptNames.REPLACED_INFIX);
    }

    private static BackupLines linesWith(ClusterState state, Deletion deletion) {
        BackupLines lines = state.settings().backupLines();
        var deletions = new ArrayList<>(lines.deletions());
        deletions.removeIf(earlier -> deletion.covers(earlier.volume(), earlier.copy()));
        if (deletions.size() >= MAX_DELETIONS) {
            // A deletion has no effect until the name is used again.
            deletions.remove(deletions.stream()
                    .filter(earlier -> !state.volumes().contains(earlier.volume()))
                    .findFirst()
                    .orElse(deletions.getFirst()));
        }
        deletions.add(deletion);
        return new BackupLines(lines.forks(), deletions);
    }
}
