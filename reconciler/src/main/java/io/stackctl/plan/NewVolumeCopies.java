package io.stackctl.plan;

import io.stackctl.cluster.ClusterState;
import io.stackctl.cluster.Limits;
import io.stackctl.cluster.Slot;
import io.stackctl.schedule.NodeLoads;
import io.stackctl.schedule.SlotTasks;
import io.stackctl.spec.project.Colocation;
import io.stackctl.volume.VolumeMount;
import io.stackctl.volume.VolumeScheduler;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;

/** Asks the scheduler where the new tasks of a plan would create copies of their volumes. */
final class NewVolumeCopies {
    private NewVolumeCopies() {}

    /** Returns {@code after} with the volume locations that placing those tasks would record. */
    static ClusterState record(PlanDraft draft, ClusterState after) {
        List<PlannedService> changed =
                draft.planned.stream().filter(PlannedService::changesVersion).toList();
        List<PlannedService> withVolumes = changed.stream()
                .filter(planned -> VolumeMount.any(planned.spec()) || Colocation.hasPeers(planned.spec()))
                .filter(planned -> !planned.spec().mode().onEachNode())
                .sorted(Comparator.comparing(PlannedService::spec, VolumeScheduler.ORDER))
                .toList();
        if (withVolumes.isEmpty()) {
            return after;
        }
        var loads = NodeLoads.of(after, draft.context().now());
        changed.forEach(planned -> loads.discountDeparting(
                planned.after(), SlotTasks.all(after.tasks().of(planned.after().id()))));
        var scheduler = new VolumeScheduler(after);
        ClusterState placed = after;
        for (PlannedService planned : withVolumes) {
            for (Slot slot : newSlots(after, loads, planned)) {
                if (scheduler.place(placed, loads, planned.after().spec(), slot)
                        instanceof VolumeScheduler.Decision.Placed(var _, var records)) {
                    placed = placed.with(records);
                }
            }
        }
        return placed;
    }

    /** Enough of the slots that get a new task to reach every node. The tasks that they replace leave the loads. */
    private static List<Slot> newSlots(ClusterState after, NodeLoads loads, PlannedService planned) {
        var slots = new LinkedHashSet<>(VolumeCheck.slots(after, planned));
        boolean replacesTasks = planned.replacesTasks();
        TaskCounts.live(after, planned.after()).forEach(task -> {
            if (replacesTasks) {
                loads.remove(task);
            } else {
                slots.remove(task.slot());
            }
        });
        return slots.stream()
                .limit(Math.max(Limits.SLOTS_LOOKED_AT, after.nodes().size()))
                .toList();
    }
}
