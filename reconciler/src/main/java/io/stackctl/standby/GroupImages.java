package io.stackctl.standby;

import io.stackctl.cluster.ClusterState;
import io.stackctl.cluster.LocalVolume;
import io.stackctl.cluster.NodeId;
import io.stackctl.cluster.Phase;
import io.stackctl.cluster.Service;
import io.stackctl.cluster.ServiceId;
import io.stackctl.cluster.Slot;
import io.stackctl.cluster.SpecKey;
import io.stackctl.cluster.StandbyState;
import io.stackctl.cluster.Task;
import io.stackctl.schedule.SlotTasks;
import io.stackctl.volume.VolumeOperations;
import java.util.List;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;

/** Decides which images a node needs before services can follow their volumes to it. */
public final class GroupImages {
    private GroupImages() {}

    /** The specs that replace the tasks that stop when the volumes leave the node. A task that is down has nothing to lose. */
    public static SortedSet<SpecKey> forMove(ClusterState state, List<String> volumes, NodeId from) {
        var groups = new StandbyGroups(state);
        var services = new TreeSet<ServiceId>();
        for (String volume : volumes) {
            groups.connectedTo(volume)
                    .forEach(member -> services.add(member.key().service()));
            // A task of an earlier spec may mount a volume that its service has dropped.
            VolumeOperations.tasks(state, volume, from::equals)
                    .filter(task -> task.slot() instanceof Slot.Replica)
                    .forEach(task -> services.add(task.service()));
        }
        var specs = new TreeSet<SpecKey>();
        services.stream()
                .flatMap(service -> SlotTasks.all(state.tasks().of(service)).stream())
                .filter(slotTasks -> slotTasks.occupants().stream().anyMatch(task -> runsOn(state, task, from)))
                .forEach(slotTasks -> successor(state, slotTasks).ifPresent(specs::add));
        return specs;
    }

    /** The specs that would run on the standby's node after a failover. */
    public static SortedSet<SpecKey> forStandby(ClusterState state, StandbyGroup group) {
        var specs = new TreeSet<SpecKey>();
        for (GroupMember member : group.members()) {
            Service service = state.services().get(member.key().service()).orElseThrow();
            if (member.spec().schedule().isPresent() && !service.stopped()) {
                specs.add(member.key());
            }
            SlotTasks.all(state.tasks().of(service.id()))
                    .forEach(slotTasks -> successor(state, slotTasks).ifPresent(specs::add));
        }
        return specs;
    }

    private static boolean runsOn(ClusterState state, Task task, NodeId node) {
        return task.alive()
                && task.phase().compareTo(Phase.STARTING) >= 0
                && task.node().equals(Optional.of(node))
                && !VolumeOperations.isLost(state, task);
    }

    /** A slot keeps its spec until a rollout reaches it, so the service's newest spec may not be the one that starts. */
    private static Optional<SpecKey> successor(ClusterState state, SlotTasks slotTasks) {
        return slotTasks.occupants().reversed().stream()
                .filter(Task::alive)
                .findFirst()
                .map(Task::spec)
                .filter(state.specs()::contains);
    }

    /** Records why the node of the volume's standby lacks an image, or that it has them all. */
    public static VolumeOperations.Outcome recordCheck(
            ClusterState state, String volume, NodeId node, Optional<String> error) {
        Optional<StandbyGroup> group = StandbyGroups.containing(state, volume);
        if (group.isEmpty()) {
            return new VolumeOperations.Outcome.Accepted(List.of());
        }
        Optional<String> summary = error.map(StandbyOperations::summary);
        List<LocalVolume> changed = group.get().volumes().stream()
                .filter(member -> {
                    StandbyState standby = member.standby().orElse(StandbyState.EMPTY);
                    return standby.hasCopyOn(node.value())
                            && !standby.imageErrorOn(node.value()).equals(summary);
                })
                .toList();
        return new VolumeOperations.Outcome.Accepted(StandbyOperations.edit(
                changed, standby -> standby.withCopy(standby.copy().map(copy -> copy.withImageError(summary)))));
    }
}
