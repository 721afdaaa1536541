package io.stackctl.standby;

import io.stackctl.cluster.ClusterState;
import io.stackctl.cluster.LocalVolume;
import io.stackctl.cluster.NodeId;
import io.stackctl.storage.SharedStorage;
import io.stackctl.volume.VolumeReasons;
import java.util.List;
import java.util.Optional;

/** Names the volumes whose data is only on one node, because no standby has a copy of their current data. */
public final class OnlyCopies {
    private static final int MAX_LISTED = 20;

    private OnlyCopies() {}

    public static Optional<String> removalWarning(ClusterState state, NodeId node) {
        var storage = new SharedStorage(state);
        List<String> volumes = state.volumes()
                .values()
                .filter(volume -> volume.hasDataOn(node) && storage.isLocalOn(volume, node))
                .filter(volume -> volume.standby()
                        .flatMap(standby -> standby.copy())
                        .filter(copy -> !copy.outdated())
                        .isEmpty())
                .map(LocalVolume::name)
                .toList();
        return volumes.isEmpty()
                ? Optional.empty()
                : Optional.of(removalWarning(VolumeReasons.name(state, node), volumes));
    }

    public static String removalWarning(String node, List<String> volumes) {
        return describe(node, volumes)
                + ". The data stays on that server's disk, so keep the disk until you have recovered the data";
    }

    public static String oldCopiesWarning(String node, List<String> volumes) {
        return "node " + node + " has an old copy of " + listed(volumes)
                + ", which may have writes that exist nowhere else. Keep that server's disk, unless you have checked that"
                + " you no longer need them";
    }

    public static String describe(String node, List<String> volumes) {
        return "node " + node + " has the only copy of " + listed(volumes);
    }

    private static String listed(List<String> volumes) {
        return (volumes.size() == 1 ? "volume " : "volumes ")
                + String.join(", ", volumes.stream().limit(MAX_LISTED).toList())
                + (volumes.size() > MAX_LISTED ? " and " + (volumes.size() - MAX_LISTED) + " more" : "");
    }
}
