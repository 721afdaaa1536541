package io.stackctl.backup;

import io.stackctl.cluster.ClusterState;
import io.stackctl.cluster.LocalVolume;
import io.stackctl.cluster.Phase;
import io.stackctl.cluster.Service;
import io.stackctl.cluster.Slot;
import io.stackctl.cluster.Task;
import io.stackctl.cluster.TaskId;
import io.stackctl.cluster.reason.WaitReason;
import io.stackctl.spec.Mode;
import io.stackctl.volume.VolumeOperations;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/** The state of a service after some of its volume copies were restored. */
public sealed interface RestoredService {
    /** It is stopped, scaled to zero or has completed, so no task is expected. */
    record Idle() implements RestoredService {}

    record Starting() implements RestoredService {}

    /** {@code otherWait}: why a replica waits whose data was not restored. */
    record Running(List<TaskId> tasks, Optional<String> otherWait) implements RestoredService {}

    /** It will not run without an operator. */
    record Blocked(String cause) implements RestoredService {}

    static RestoredService of(ClusterState state, Service service, List<VolumeCopy> restored) {
        List<Task> all = state.tasks().of(service.id()).values().toList();
        if (service.stopped() || state.spec(service).mode().equals(new Mode.Replicated(0))) {
            return new Idle();
        }
        if (all.stream().noneMatch(Task::occupiesSlot)) {
            boolean failed = all.stream()
                    .max(Comparator.comparing(Task::creationOrder))
                    .filter(last -> last.phase().failure())
                    .isPresent();
            return failed ? new Blocked("its last task has failed") : new Idle();
        }
        var running = new ArrayList<TaskId>();
        Optional<String> wait = Optional.empty();
        for (Task task : all) {
            boolean lost = task.node().isPresent() && VolumeOperations.isLost(state, task);
            boolean onRestoredNode =
                    restored.stream().anyMatch(copy -> task.node().equals(Optional.of(copy.node())));
            if (!task.occupiesSlot() || (lost && !onRestoredNode)) {
                continue;
            }
            if (task.phase() == Phase.RUNNING && !lost) {
                running.add(task.id());
            } else if (task.volumeWait().isEmpty() || awaitsScheduler(state, task)) {
                return new Starting();
            } else if (onRestoredNode || ownsRestoredCopy(state, service, task, restored)) {
                return new Blocked(task.volumeWait().get());
            } else {
                wait = task.volumeWait();
            }
        }
        return running.isEmpty() ? new Blocked(wait.orElse("its node is down")) : new Running(running, wait);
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
