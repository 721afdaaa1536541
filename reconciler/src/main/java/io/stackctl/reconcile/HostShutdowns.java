package io.stackctl.reconcile;

import io.stackctl.cluster.Desired;
import io.stackctl.cluster.Node;
import io.stackctl.cluster.Service;
import io.stackctl.cluster.Task;
import io.stackctl.schedule.SlotTasks;
import io.stackctl.spec.ServiceSpec;
import io.stackctl.standby.NodeShutdown;
import io.stackctl.standby.StandbyWork;
import io.stackctl.volume.VolumeMount;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Stops the tasks of a host that is shutting down. The {@link Evacuator} and the switchovers move them as for a drain, but
 * the host does not wait for a task that has nowhere to go, or for a slow move.
 */
final class HostShutdowns implements Stage {
    @Override
    public void run(TickDraft draft) {
        if (draft.allNodesKeepTasks()) {
            return;
        }
        for (Node node : draft.state().nodes()) {
            if (NodeShutdown.isInProgress(node)) {
                vacate(draft, node);
            }
        }
    }

    private static void vacate(TickDraft draft, Node node) {
        Set<String> switching = StandbyWork.volumesSwitchingFrom(draft.state(), node.id(), draft.now());
        for (Service service : draft.services()) {
            if (service.removing()) {
                continue;
            }
            for (SlotTasks slotTasks : draft.slotIndex(service).tasksBySlot()) {
                Optional<Task> task = slotTasks.occupants().stream()
                        .filter(occupant -> isAliveOn(occupant, node))
                        .findFirst();
                if (task.isEmpty()) {
                    continue;
                }
                Optional<Instant> stopAt = allowedWait(draft, service, slotTasks, task.get(), switching)
                        .map(node.updatedAt()::plus)
                        .filter(draft.now()::isBefore);
                if (stopAt.isPresent()) {
                    draft.wakeAt(service, stopAt.get());
                    draft.keepAwake(service);
                } else {
                    stop(draft, service, slotTasks, task.get());
                }
            }
        }
    }

    private static boolean isAliveOn(Task task, Node node) {
        return task.alive() && task.node().equals(Optional.of(node.id()));
    }

    /** How long after the announcement the task may keep running. Empty if it has nothing to wait for. */
    private static Optional<Duration> allowedWait(
            TickDraft draft, Service service, SlotTasks slotTasks, Task task, Set<String> switching) {
        ServiceSpec spec = draft.spec(task);
        if (!Replacement.isServing(draft, task) || VolumeMount.isOneOff(spec)) {
            return Optional.empty();
        }
        if (VolumeMount.of(spec, task.slot()).stream().anyMatch(mount -> switching.contains(mount.name()))) {
            return Optional.of(NodeShutdown.SWITCHOVER_TIMEOUT);
        }
        // The final copy begins only when this task has stopped, so it does not wait for other tasks.
        if (StandbyRecords.mountsStandbyVolume(draft, spec, task.slot())) {
            return Optional.empty();
        }
        return awaitsSuccessor(draft, service, slotTasks) ? Optional.of(NodeShutdown.MOVE_TIMEOUT) : Optional.empty();
    }

    private static boolean awaitsSuccessor(TickDraft draft, Service service, SlotTasks slotTasks) {
        if (elsewhere(draft, List.of(slotTasks)).findAny().isPresent()) {
            return true;
        }
        // The service's last serving tasks wait for the first one that is starting elsewhere.
        List<Task> others =
                elsewhere(draft, draft.slotIndex(service).tasksBySlot()).toList();
        return !others.isEmpty() && others.stream().noneMatch(other -> Replacement.isServing(draft, other));
    }

    /** The tasks that are on a node that stays, or may still find one. */
    private static Stream<Task> elsewhere(TickDraft draft, List<SlotTasks> tasksBySlot) {
        return tasksBySlot.stream()
                .flatMap(slotTasks -> slotTasks.occupants().stream())
                .filter(task -> task.alive()
                        && (task.node().isPresent()
                                ? staysOnItsNode(draft, task)
                                : task.waitReason().isEmpty()));
    }

    private static boolean staysOnItsNode(TickDraft draft, Task task) {
        return task.node()
                .flatMap(draft.state().nodes()::get)
                .filter(Node::keepsTasks)
                .isPresent();
    }

    private static void stop(TickDraft draft, Service service, SlotTasks slotTasks, Task task) {
        if (Restarter.returnsAfterInterruption(draft, draft.spec(service), slotTasks, task)) {
            Replacement.suspend(draft, service, slotTasks, task::equals);
        } else {
            draft.put(TaskShutdown.begin(draft, task, Desired.SHUTDOWN));
        }
    }
}
