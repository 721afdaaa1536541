package io.stackctl.backup;

import io.stackctl.cluster.BackupStatus;
import io.stackctl.cluster.Change;
import io.stackctl.cluster.ClusterState;
import io.stackctl.cluster.LocalVolume;
import io.stackctl.cluster.LocalVolume.Restore;
import io.stackctl.cluster.NodeId;
import io.stackctl.cluster.Task;
import io.stackctl.schedule.SlotTasks;
import io.stackctl.storage.VolumeRemedies;
import io.stackctl.volume.VolumeMount;
import io.stackctl.volume.VolumeReasons;
import io.stackctl.volume.VolumeUsers;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;

/**
 * The changes to apply to a saved cluster state before starting it without some of its nodes. Each volume of a lost
 * node gets a restore, so that no task starts with an empty volume.
 *
 * @param warnings describe the data that has no backup, or whose backup may be inconsistent
 */
public record RecoveryPlan(List<Change> changes, List<String> warnings) {
    /**
     * Creates the plan. The predicate {@code lost} must also be true for nodes that are no longer in the saved state.
     */
    public static RecoveryPlan of(
            ClusterState saved, Predicate<NodeId> lost, List<BackupSnapshot> snapshots, int minimumNodes) {
        var restores = new TreeMap<VolumeCopy, Restore>();
        var sources = new BackupSources(saved);
        var copies = new TreeSet<>(sources.copies());
        saved.volumes()
                .forEach(volume -> volume.nodes().forEach(node -> copies.add(new VolumeCopy(volume.name(), node))));
        var users = VolumeUsers.of(saved);
        var warnings = new ArrayList<String>();
        var skippedPaths = new TreeSet<>(uncoveredHostPaths(saved, sources, lost));
        for (var match : new SnapshotMatcher(saved).newestMatches(snapshots, Optional::of)) {
            var planned = match.planned();
            var copy = new VolumeCopy(planned.volume(), planned.restore().from());
            var snapshot = planned.snapshotIn(snapshots).orElseThrow();
            var recordedCopies = VolumeCopy.volume(saved, copy.name()).copies();
            // The state may have been saved before the copy's first task started.
            boolean missingFromState = !users.of(copy.name()).isEmpty()
                    && (match.replacesExistingCopy() || !users.isGlobal(copy.name()))
                    && (recordedCopies.isEmpty()
                            || (!recordedCopies.containsKey(copy.node()) && snapshot.isLaterThan(saved)));
            if (lost.test(copy.node())
                    && (missingFromState || (match.replacesExistingCopy() && copies.contains(copy)))) {
                if (planned.restoresDeletedVolume(saved, snapshot)) {
                    warnings.add("volume " + copy.name()
                            + " was deleted or abandoned after its last backup; to use that earlier data, run `stackctl backup restore --id "
                            + snapshot.shortId() + " " + copy.name() + "`");
                    continue;
                }
                Optional<String> hostPath = snapshot.hostPath(copy.name());
                if (hostPath.isPresent() && sources.hostPath(copy.name()).isEmpty()) {
                    // Without a destination it would fail forever, and so would the volumes that were saved with it.
                    skippedPaths.add(hostPath.get());
                    continue;
                }
                restores.put(copy, planned.restore());
                if (snapshot.live()) {
                    warnings.add("the backup of volume " + copy.name()
                            + " was taken without a pause, and may be inconsistent");
                }
            }
        }
        skippedPaths.forEach(path ->
                warnings.add("host path " + path + " is not restored, because no service binds it with x-backup"));
        // An unfinished restore keeps its snapshot, unless a backup that is newer than the saved state shows that the
        // restore has finished.
        PlannedRestore.all(saved).stream()
                .filter(planned -> lost.test(planned.restore().from())
                        && !planned.restore().awaitsNode())
                .forEach(planned -> restores.merge(
                        new VolumeCopy(planned.volume(), planned.restore().from()),
                        planned.restore(),
                        (newest, unfinished) -> snapshots.stream()
                                        .anyMatch(snapshot ->
                                                snapshot.id().equals(newest.snapshot()) && snapshot.isLaterThan(saved))
                                ? newest
                                : unfinished));

        for (var copy : copies) {
            if (lost.test(copy.node()) && !restores.containsKey(copy)) {
                var hostname = VolumeReasons.name(saved, copy.node());
                if (VolumeCopy.volume(saved, copy.name()).isOn(copy.node()) && !users.isGlobal(copy.name())) {
                    warnings.add("volume " + copy.name() + " was on node " + hostname
                            + " and has no backup; its tasks wait until you "
                            + VolumeRemedies.ofRemovedNode(saved, copy.name(), copy.node())
                                    .forget());
                } else {
                    var hold = PlannedRestore.withoutBackup(saved, copy).restore();
                    restores.put(copy, hold);
                    warnings.add(
                            VolumeReasons.restoreInProgress(copy.name(), hold).text());
                }
            }
        }

        var changes = new ArrayList<Change>(
                List.of(new Change.PutSettings(saved.settings().waitingForVolumes(true))));
        changes.addAll(recordSurvivingCopies(
                saved, copies.stream().filter(copy -> !lost.test(copy.node())).toList()));
        changes.addAll(RestoreOperations.store(
                saved.with(changes),
                restores.entrySet().stream()
                        .map(entry -> {
                            var restore = entry.getValue();
                            return new PlannedRestore(
                                    entry.getKey().name(),
                                    new Restore(
                                            restore.repository(),
                                            restore.snapshot(),
                                            restore.directory(),
                                            restore.copy(),
                                            restore.hostname(),
                                            restore.from(),
                                            Optional.empty(),
                                            minimumNodes,
                                            ""));
                        })
                        .toList()));
        changes.addAll(clearLostSlots(saved, lost));
        saved.backupStatuses()
                .forEach(status -> withLaterBackup(saved, status, snapshots)
                        .map(Change.PutBackupStatus::new)
                        .ifPresent(changes::add));
        return new RecoveryPlan(changes, warnings);
    }

    /** A saved state records neither its own backup nor the later ones of its volumes. */
    private static Optional<BackupStatus> withLaterBackup(
            ClusterState saved, BackupStatus status, List<BackupSnapshot> snapshots) {
        return snapshots.stream()
                .filter(snapshot -> snapshot.repository().equals(status.repository())
                        && snapshot.subjects().contains(status.subject()))
                .max(BackupSnapshot.OLDEST_FIRST)
                .filter(newest -> newest.isLaterThan(saved)
                        || status.lastSuccess().stream().allMatch(newest.time()::isAfter))
                .map(BackupSnapshot::time)
                .map(time -> new BackupStatus(
                        status.repository(),
                        status.subject(),
                        status.stack(),
                        status.schedule(),
                        status.due(),
                        Optional.of(time),
                        status.failure().filter(failure -> failure.at().isAfter(time))));
    }

    /** Records the copies on the remaining nodes, so that no restore stops their tasks or overwrites them. */
    static List<Change> recordSurvivingCopies(ClusterState saved, List<VolumeCopy> copies) {
        var volumes = new TreeMap<String, LocalVolume>();
        copies.forEach(copy -> volumes.put(
                copy.name(),
                volumes.getOrDefault(copy.name(), VolumeCopy.volume(saved, copy.name()))
                        .with(copy.node(), LocalVolume.Copy.CURRENT)));
        return volumes.values().stream().<Change>map(Change.PutVolume::new).toList();
    }

    /**
     * Removes the tasks of the slots that were running on lost nodes. An empty slot is filled regardless of the restart
     * policy, so everything that was running runs again. Jobs are not repeated.
     */
    private static List<Change> clearLostSlots(ClusterState saved, Predicate<NodeId> lost) {
        return saved.services()
                .values()
                .filter(service -> saved.specs().contains(service.spec()) && !VolumeMount.isOneOff(saved.spec(service)))
                .flatMap(service -> SlotTasks.all(saved.tasks().of(service.id())).stream())
                .filter(slotTasks -> slotTasks.occupants().stream().anyMatch(Task::alive)
                        && slotTasks.tasks().stream()
                                .filter(Task::alive)
                                .allMatch(task -> task.node().stream().allMatch(lost)))
                .flatMap(slotTasks -> slotTasks.tasks().stream())
                .<Change>map(task -> new Change.RemoveTask(task.key()))
                .toList();
    }

    private static List<String> uncoveredHostPaths(ClusterState saved, BackupSources sources, Predicate<NodeId> lost) {
        // The state does not say where a stopped service has written.
        boolean anyNodeLost = saved.nodes().values().anyMatch(node -> lost.test(node.id()));
        return BackupCoverage.gaps(saved, sources).stream()
                .filter(gap -> gap.reason() == CoverageGap.Reason.HOST_PATH)
                .filter(gap -> gap.nodes().isEmpty()
                        ? anyNodeLost
                        : gap.nodes().stream().anyMatch(lost))
                .map(CoverageGap::name)
                .toList();
    }
}
