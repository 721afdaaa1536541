package io.stackctl.standby;

import io.stackctl.cluster.ClusterState;
import io.stackctl.cluster.LocalVolume;
import io.stackctl.cluster.NodeId;
import io.stackctl.schedule.NodeLoads;
import io.stackctl.schedule.Scheduler;

/** Keeps room for the services that wait for a standby. The other tasks of their node leave it sooner, and would take that room. */
public final class StandbyCapacity {
    private StandbyCapacity() {}

    /** Adds the services of each failed or drained node to the load of their standby's node. */
    public static void reserve(ClusterState state, NodeLoads loads) {
        if (state.volumes().values().noneMatch(volume -> awaitsStandby(state, volume))) {
            return;
        }
        var targets = new StandbyTargets(state);
        for (StandbyGroup group : StandbyGroups.located(state)) {
            if (group.completeCopy().isEmpty()
                    || !awaitsStandby(state, group.volumes().getFirst())) {
                continue;
            }
            var target = new NodeId(group.completeCopy().get().node());
            if (targets.isEligible(group, target)) {
                group.members().forEach(member -> reserve(state, loads, member, target));
            }
        }
    }

    private static void reserve(ClusterState state, NodeLoads loads, GroupMember member, NodeId target) {
        if (state.services().get(member.key().service()).orElseThrow().stopped()) {
            return;
        }
        for (int replica = 0; replica < member.replicas(); replica++) {
            var _ = Scheduler.placeOne(loads, member.key(), target::equals);
        }
    }

    private static boolean awaitsStandby(ClusterState state, LocalVolume volume) {
        return volume.standby().isPresent()
                && volume.nodes().stream().anyMatch(node -> hasFailedOrIsDrained(state, node));
    }

    private static boolean hasFailedOrIsDrained(ClusterState state, NodeId node) {
        return PromotionRules.hasFailed(state, node)
                || state.nodes().get(node).orElseThrow().isVacating();
    }
}
