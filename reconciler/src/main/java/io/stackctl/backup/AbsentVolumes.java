package io.stackctl.backup;

import io.stackctl.cluster.Change;
import io.stackctl.cluster.ClusterState;
import io.stackctl.cluster.LocalVolume.Restore;
import io.stackctl.cluster.Node;
import io.stackctl.volume.VolumeReasons;
import io.stackctl.volume.VolumeUsers;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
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
            if (isReconnecting(restored, planned.restore())) {
                continue;
            }
            if (planned.restore().snapshot().isEmpty()) {
                lost.add(copy);
            } else {
                lost.remove(copy);
            }
        }
        return lost.stream().map(VolumeCopy::name).distinct().toList();
    }

    /** Keeps tasks from starting on nodes without a copy until this copy's node connects, because one may replace it. */
    public static List<Change> holdUntilConnected(ClusterState saved, ClusterState restored, VolumeCopy copy) {
        var restore = new Restore(
                "",
                "",
                copy.name(),
                copy.node().value(),
                VolumeReasons.name(saved, copy.node()),
                copy.node(),
                Optional.empty(),
                0,
                "the node has not reconnected");
        var recorded = new ArrayList<>(RecoveryPlan.recordSurvivingCopies(restored, List.of(copy)));
        recorded.addAll(hold(saved, restored.with(recorded), copy, new PlannedRestore(copy.name(), restore)));
        return recorded;
    }

    /** Whether the restore only waits for a node that still has time to connect, which needs no operator. */
    public static boolean isReconnecting(ClusterState state, Restore restore) {
        return restore.awaitsNode()
                && state.nodes()
                        .get(restore.from())
                        .filter(node -> node.status().state() != Node.State.DOWN)
                        .isPresent();
    }

    /**
     * Keeps tasks from starting on the copy, or on a node without one, until {@code backup restore} fills it or is
     * canceled. The copies on the other remaining nodes stay in use.
     */
    public static List<Change> hold(ClusterState saved, ClusterState restored, VolumeCopy copy) {
        return hold(saved, restored, copy, PlannedRestore.withoutBackup(saved, copy));
    }

    private static List<Change> hold(ClusterState saved, ClusterState restored, VolumeCopy copy, PlannedRestore hold) {
        List<VolumeCopy> surviving = new BackupSources(saved)
                .nodesWithCopy(copy.name()).stream()
                        .filter(node ->
                                !node.equals(copy.node()) && restored.nodes().contains(node))
                        .map(node -> new VolumeCopy(copy.name(), node))
                        .toList();
        var changes = new ArrayList<>(RecoveryPlan.recordSurvivingCopies(restored, surviving));
        changes.addAll(RestoreOperations.store(restored.with(changes), List.of(hold)));
        return changes;
    }
}
