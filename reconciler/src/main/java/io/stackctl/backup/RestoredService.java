package io.stackctl.backup;

import io.stackctl.cluster.ClusterState;
import io.stackctl.cluster.LocalVolume;
import io.stackctl.cluster.Service;
import io.stackctl.cluster.Slot;
import io.stackctl.cluster.Task;
import io.stackctl.cluster.reason.WaitReason;
import io.stackctl.rollout.ServiceVerdict;
import io.stackctl.schedule.SlotTasks;
import io.stackctl.schedule.Slots;
import io.stackctl.volume.VolumeOperations;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * The slots of a service that must be up after some of its volume copies were restored.
 *
 * @param tasksBySlot empty if no task is expected
 * @param otherWait why a replica waits whose data was not restored
 */
public record RestoredService(List<SlotTasks> tasksBySlot, Optional<String> otherWait) {
    /** Slots that are down for another reason count only if the service has no others. */
    public static RestoredService of(
            ClusterState state, Service service, List<VolumeCopy> restored, Instant restoredAt) {
        List<SlotTasks> all = SlotTasks.all(state.tasks().of(service.id()));
        var affected = new ArrayList<SlotTasks>();
        var others = new ArrayList<SlotTasks>();
        Optional<String> otherWait = Optional.empty();
        for (SlotTasks slotTasks :
                Slots.of(service, state.spec(service), all, state.nodes()).kept()) {
            Task task = ServiceVerdict.currentTask(slotTasks);
            if (!task.occupiesSlot()) {
                if (task.phase().failure()) {
                    (task.status().at().isAfter(restoredAt) ? affected : others).add(slotTasks);
                }
            } else if (isAffected(state, service, task, restored)) {
                affected.add(slotTasks);
            } else {
                others.add(slotTasks);
                otherWait = otherWait.or(task::volumeWait);
            }
        }
        return new RestoredService(affected.isEmpty() ? others : affected, otherWait);
    }

    private static boolean isAffected(ClusterState state, Service service, Task task, List<VolumeCopy> restored) {
        if (restored.stream().anyMatch(copy -> task.node().equals(Optional.of(copy.node())))) {
            return true;
        }
        if (task.node().isPresent() && VolumeOperations.isLost(state, task)) {
            return false;
        }
        return task.volumeWait().isEmpty()
                || awaitsScheduler(state, task)
                || ownsRestoredCopy(state, service, task, restored);
    }

    /** A task keeps waiting for a committed restore until the scheduler's next pass. */
    private static boolean awaitsScheduler(ClusterState state, Task task) {
        return task.waitReason().orElse(null) instanceof WaitReason.Restore restore
                && VolumeCopy.volume(state, restore.volume()).restores().isEmpty();
    }

    private static boolean ownsRestoredCopy(ClusterState state, Service service, Task task, List<VolumeCopy> restored) {
        if (!(task.slot() instanceof Slot.Replica(int slot))) {
            return false;
        }
        var claim = new LocalVolume.Claim(service.name(), slot);
        return restored.stream()
                .anyMatch(copy -> VolumeCopy.volume(state, copy.name())
                        .claimsOn(copy.node())
                        .contains(claim));
    }
}
