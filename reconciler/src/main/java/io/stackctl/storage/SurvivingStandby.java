package io.stackctl.storage;

import io.stackctl.cluster.ClusterState;
import io.stackctl.cluster.LocalVolume;
import io.stackctl.cluster.Node;
import io.stackctl.cluster.NodeId;
import io.stackctl.cluster.standby.StandbyState;
import java.util.Optional;
import java.util.Set;

/** Protects a standby that has the newest data that is left of its volume. Whatever replaces the volume is copied over it. */
public final class SurvivingStandby {
    private SurvivingStandby() {}

    /** Why the volume must not get other data. {@code missingOn} are the nodes from which it has disappeared. */
    public static Optional<String> againstReplacing(ClusterState state, LocalVolume volume, Set<NodeId> missingOn) {
        Optional<StandbyState.Copy> copy = volume.standby().flatMap(StandbyState::copy);
        if (copy.isEmpty() || copy.get().outdated() || volume.hasTransferOrRestore()) {
            return Optional.empty();
        }
        if (!isSourceLost(state, volume) && !missingOn.containsAll(volume.nodes())) {
            return Optional.empty();
        }
        return Optional.of(
                "the standby of volume " + volume.name() + " has its newest remaining data, and would be overwritten; "
                        + remedy(state, volume.name(), copy.get()));
    }

    /** Whether the volume's node is down or was removed. */
    public static boolean isSourceLost(ClusterState state, LocalVolume volume) {
        return volume.nodes().stream()
                .flatMap(id -> state.nodes().get(id).stream())
                .allMatch(node -> node.status().state() == Node.State.DOWN);
    }

    public static String remedy(ClusterState state, String volume, StandbyState.Copy copy) {
        return "use it with `stackctl volume promote " + volume
                + "`, or first delete it with `stackctl volume rm --node "
                + VolumeRemedies.nodeArgument(state, new NodeId(copy.node())) + " " + volume + "`";
    }
}
