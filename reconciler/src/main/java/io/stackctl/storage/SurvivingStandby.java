package io.stackctl.storage;

import io.stackctl.cluster.ClusterState;
import io.stackctl.cluster.LocalVolume;
import io.stackctl.cluster.Node;
import io.stackctl.cluster.NodeId;
import io.stackctl.cluster.StandbyState;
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
                        + remedy(state, volume, /* force= */ !isSourceLost(state, volume)));
    }

    /** Whether the volume's node is down or was removed. */
    public static boolean isSourceLost(ClusterState state, LocalVolume volume) {
        return volume.nodes().stream()
                .flatMap(id -> state.nodes().get(id).stream())
                .allMatch(node -> node.status().state() == Node.State.DOWN);
    }

    /** Whether the node has a copy from before the standby. A node that joined later is the original host, under a new ID. */
    public static boolean hasOlderCopy(ClusterState state, LocalVolume volume, NodeId node) {
        Optional<StandbyState.Copy> copy = volume.standby().flatMap(StandbyState::copy);
        return copy.isPresent()
                && volume.copies().get(node) == LocalVolume.Copy.RETIRED
                && state.nodes()
                        .get(node)
                        .orElseThrow()
                        .createdAt()
                        .isBefore(copy.get().dataAt());
    }

    /** Says how to use or give up the volume's standby. Its promotion may need {@code force} while the volume's node is up. */
    public static String remedy(ClusterState state, LocalVolume volume, boolean force) {
        var node = new NodeId(
                volume.standby().flatMap(StandbyState::copy).orElseThrow().node());
        String onNode = "--node " + VolumeRemedies.nodeArgument(state, node) + " " + volume.name();
        String promote = "give up the writes since its copy and use it with `stackctl volume promote " + volume.name()
                + (force ? " --force" : "") + "`";
        if (volume.copies().containsKey(node)) {
            return promote
                    + ". Deleting the standby instead deletes the old copy on its node first, so save that with `stackctl volume export "
                    + onNode + " -o FILE`";
        }
        return promote + ", or first delete it with `stackctl volume rm " + onNode + "`";
    }
}
