package io.stackctl.backup;

import io.stackctl.cluster.ClusterState;
import io.stackctl.cluster.LocalVolume.Restore;
import io.stackctl.cluster.NodeId;
import java.util.List;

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

    /** The node that receives the data, once it is chosen. */
    public NodeId node() {
        return restore.to().orElseThrow();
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
