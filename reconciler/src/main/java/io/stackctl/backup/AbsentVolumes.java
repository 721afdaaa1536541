package io.stackctl.backup;

import io.stackctl.cluster.Change;
import io.stackctl.cluster.ClusterState;
import io.stackctl.volume.VolumeUsers;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedSet;
import java.util.TreeSet;

/** Finds the volumes that a restored cluster needs, but that the restore itself does not bring back. */
public final class AbsentVolumes {
    private AbsentVolumes() {}

    /** The copies that services mounted when the state was saved. */
    public static SortedSet<VolumeCopy> mountedCopies(ClusterState saved) {
        var copies = new TreeSet<>(new BackupSources(saved).copies());
        saved.volumes()
                .forEach(volume -> volume.nodes().forEach(node -> copies.add(new VolumeCopy(volume.name(), node))));
        var users = VolumeUsers.of(saved);
        copies.removeIf(copy -> users.of(copy.name()).isEmpty());
        return copies;
    }

    /** The mounted volumes that have a copy on a removed node, and no backup to restore it from. */
    public static List<String> withoutBackup(ClusterState restored) {
        var lost = mountedCopies(restored);
        lost.removeIf(copy -> restored.nodes().contains(copy.node()));
        for (PlannedRestore planned : PlannedRestore.all(restored)) {
            var copy = new VolumeCopy(planned.volume(), planned.restore().from());
            if (planned.restore().snapshot().isEmpty()) {
                lost.add(copy);
            } else {
                lost.remove(copy);
            }
        }
        return lost.stream().map(VolumeCopy::name).distinct().toList();
    }

    /**
     * Keeps tasks from starting on the copy, or on a node without one, until {@code backup restore} fills it or is
     * canceled. The copies on the other remaining nodes stay in use.
     */
    public static List<Change> hold(ClusterState saved, ClusterState restored, VolumeCopy copy) {
        List<VolumeCopy> surviving = new BackupSources(saved)
                .nodesWithCopy(copy.name()).stream()
                        .filter(node ->
                                !node.equals(copy.node()) && restored.nodes().contains(node))
                        .map(node -> new VolumeCopy(copy.name(), node))
                        .toList();
        var changes = new ArrayList<>(RecoveryPlan.recordSurvivingCopies(restored, surviving));
        changes.addAll(
                RestoreOperations.store(restored.with(changes), List.of(PlannedRestore.withoutBackup(saved, copy))));
        return changes;
    }
}
