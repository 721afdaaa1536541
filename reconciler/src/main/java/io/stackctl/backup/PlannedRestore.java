package io.stackctl.backup;

import io.stackctl.cluster.ClusterState;
import io.stackctl.cluster.LocalVolume.Restore;
import io.stackctl.cluster.NodeId;
import io.stackctl.volume.VolumeReasons;
import java.util.List;
import java.util.Optional;

/** The restore of one copy of a volume. */
public record PlannedRestore(String volume, Restore restore) {
    /** The unfinished restores in the state. */
    public static List<PlannedRestore> all(ClusterState state) {
        return state.volumes()
                .values()
                .flatMap(
                        volume -> volume.restores().stream().map(restore -> new PlannedRestore(volume.name(), restore)))
                .toList();
    }

    /** Keeps tasks from starting without the copy until an operator restores or abandons it. */
    static PlannedRestore withoutBackup(ClusterState state, VolumeCopy copy) {
        var hostname = VolumeReasons.name(state, copy.node());
        return new PlannedRestore(
                copy.name(),
                new Restore("", "", "", copy.node().value(), hostname, copy.node(), Optional.empty(), 0, ""));
    }

    /** The node that receives the data, once it is chosen. */
    public NodeId node() {
        return restore.to().orElseThrow();
    }

    public Optional<BackupSnapshot> snapshotIn(List<BackupSnapshot> snapshots) {
        return snapshots.stream()
                .filter(snapshot -> snapshot.id().equals(restore.snapshot()))
                .findFirst();
    }

    /** Whether the snapshot holds the data of an earlier volume with the same name. */
    boolean restoresDeletedVolume(ClusterState state, BackupSnapshot snapshot) {
        return snapshot.subjects().stream()
                .anyMatch(subject ->
                        subject.name().equals(restore.directory()) && snapshot.predatesDeletion(state, subject));
    }

    /** A new copy replaces no existing one, so its source node is its target node. */
    PlannedRestore asNewCopy() {
        return new PlannedRestore(
                volume,
                new Restore(
                        restore.repository(),
                        restore.snapshot(),
                        restore.directory(),
                        restore.copy(),
                        restore.hostname(),
                        node(),
                        restore.to(),
                        0,
                        ""));
    }

    boolean isOfSameCopy(Restore other) {
        return restore.from().equals(other.from()) || restore.copy().equals(other.copy());
    }

    /** Whether the state still has this restore, ignoring its last error. */
    public boolean isIn(ClusterState state) {
        return VolumeCopy.volume(state, volume).restores().stream()
                .anyMatch(stored -> stored.withError("").equals(restore.withError("")));
    }
}
