package io.stackctl.node.volume.manager;

import io.grpc.StatusException;
import io.stackctl.cluster.ClusterState;
import io.stackctl.cluster.LocalVolume;
import io.stackctl.cluster.NodeId;
import io.stackctl.cluster.StandbyState;
import io.stackctl.standby.StandbyTargets;
import io.stackctl.storage.SurvivingStandby;
import io.stackctl.wire.proto.VolumeQuery;
import java.util.Optional;
import java.util.TreeSet;

/** Asks a node whether it still has a volume with a standby. The cluster state shows a loss only while a task waits for the volume. */
public final class MissingSourceCheck {
    private MissingSourceCheck() {}

    /** Refuses to replace a volume of which only the standby is left. */
    public static void run(ClusterState state, VolumeNodes nodes, String name, AbortCheck abortCheck)
            throws StatusException, InterruptedException {
        LocalVolume volume = state.volumes().get(name).orElse(null);
        if (volume == null || volume.standby().flatMap(StandbyState::copy).isEmpty()) {
            return;
        }
        var query = VolumeQuery.newBuilder().addNames(name).build();
        var missingOn = new TreeSet<NodeId>();
        for (NodeId node : volume.nodes()) {
            if (!StandbyTargets.canCopy(state, node)
                    || nodes.list(node, query, abortCheck).isEmpty()) {
                missingOn.add(node);
            }
        }
        Optional<String> refusal = SurvivingStandby.againstReplacing(state, volume, missingOn);
        if (refusal.isPresent()) {
            throw Refusals.refused(refusal.get());
        }
    }
}
