package io.stackctl.standby;

import io.stackctl.cluster.ClusterState;
import io.stackctl.cluster.Node;
import io.stackctl.cluster.NodeId;
import io.stackctl.cluster.ServiceId;
import io.stackctl.rollout.ReplacementBudget;
import io.stackctl.rollout.SlotAvailability;
import io.stackctl.schedule.SlotTasks;
import io.stackctl.spec.Mode;
import io.stackctl.volume.VolumeMount;
import java.time.Instant;
import java.util.Map;
import java.util.TreeMap;

/** Applies the {@link ReplacementBudget} to services whose replicas have separate volumes, and so switch over one by one. */
final class SwitchoverBudget {
    private final ClusterState state;
    private final Instant now;
    private final Map<ServiceId, Integer> remaining = new TreeMap<>();

    SwitchoverBudget(ClusterState state, Instant now) {
        this.state = state;
        this.now = now;
    }

    boolean admits(StandbyGroup group) {
        return group.members().stream()
                .filter(SwitchoverBudget::hasOtherReplicas)
                .allMatch(member -> remaining(member) > 0);
    }

    void begin(StandbyGroup group) {
        group.members().forEach(member -> remaining.put(member.key().service(), remaining(member) - 1));
    }

    private static boolean hasOtherReplicas(GroupMember member) {
        return member.spec().mode() instanceof Mode.Replicated(int replicas) && replicas > member.replicas();
    }

    private int remaining(GroupMember member) {
        return remaining.computeIfAbsent(member.key().service(), service -> {
            var budget = ReplacementBudget.ofMoves(
                    member.spec(), SlotTasks.all(state.tasks().of(service)), this::isLost, now);
            long arriving = budget.slots().stream()
                    .filter(slot -> hasJustSwitched(member, slot))
                    .count();
            return Math.min(budget.freeSlots(_ -> true), budget.movable()) - (int) arriving;
        });
    }

    /** The slot's data is on a usable node, but its task is not placed yet. */
    private boolean hasJustSwitched(GroupMember member, SlotAvailability slot) {
        return slot.state() == SlotAvailability.State.ABSENT
                && slot.task().volumeWait().isPresent()
                && VolumeMount.of(member.spec(), slot.slotTasks().slot()).stream()
                        .flatMap(mount -> state.volumes().get(mount.name()).stream())
                        .flatMap(volume -> volume.nodes().stream())
                        .allMatch(node -> state.nodes()
                                .get(node)
                                .filter(Node::takesNewTasks)
                                .isPresent());
    }

    private boolean isLost(NodeId id) {
        return state.nodes()
                .get(id)
                .filter(node -> node.status().state() != Node.State.DOWN)
                .isEmpty();
    }
}
