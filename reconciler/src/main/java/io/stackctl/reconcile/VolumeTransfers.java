package io.stackctl.reconcile;

import io.stackctl.cluster.Change;
import io.stackctl.cluster.Desired;
import io.stackctl.cluster.LocalVolume;
import io.stackctl.cluster.Service;
import io.stackctl.cluster.Task;
import io.stackctl.rollout.RestartRules;
import io.stackctl.spec.ServiceSpec;
import io.stackctl.standby.Promotion;
import io.stackctl.volume.VolumeMount;
import java.util.Optional;

/**
 * Stops the tasks of volumes that are being moved, imported or restored, and ends transfers whose deadline has passed
 * without being extended.
 */
final class VolumeTransfers implements Stage {
    @Override
    public void run(TickDraft draft) {

        if (draft.sweeps()) {
            draft.state().volumes().forEach(volume -> expire(draft, volume));
            draft.state().volumes().forEach(volume -> releaseReconnected(draft, volume));
        }
        for (var service : draft.services()) {
            if (!service.removing() && !draft.state().volumes().isEmpty()) {
                stopUnrepeatableRuns(draft, service);
                // The replacement waits without a node until the transfer has ended, and is then placed with the data.
                draft.slotIndex(service)
                        .tasksBySlot()
                        .forEach(slotTasks -> Replacement.suspend(
                                draft,
                                service,
                                slotTasks,
                                task -> usesVolumeInTransfer(draft, task) && !isUnrepeatableRun(draft, task)));
            }
        }
    }

    /** The {@link Evacuator} ends those on a lost node. */
    private static void stopUnrepeatableRuns(TickDraft draft, Service service) {
        if (!VolumeMount.isOneOff(draft.spec(service))) {
            return;
        }
        for (Task task : draft.state().tasks().of(service.id())) {
            if (task.alive() && task.occupiesSlot() && !draft.isLost(task.node()) && isUnrepeatableRun(draft, task)) {
                draft.put(TaskShutdown.begin(draft, task, Desired.SHUTDOWN));
            }
        }
    }

    /** Whether a promotion ends the task without a replacement. Unlike a move, it cannot wait for a job to finish. */
    static boolean isUnrepeatableRun(TickDraft draft, Task task) {
        ServiceSpec spec = draft.spec(task);
        return VolumeMount.isOneOff(spec)
                && usesVolumeInTransfer(draft, task)
                && !RestartRules.canReschedule(
                        draft.spec(draft.state().services().get(task.service()).orElseThrow())
                                .restart(),
                        task)
                && VolumeMount.of(spec, task.slot()).stream()
                        .flatMap(mount -> draft.state().volumes().get(mount.name()).stream())
                        .anyMatch(Promotion::isInProgress);
    }

    private static void expire(TickDraft draft, LocalVolume volume) {
        if (Promotion.isInProgress(volume)) {
            return;
        }
        volume.transfer().ifPresent(transfer -> {
            if (draft.now().isBefore(transfer.until())) {
                draft.wakeAt(transfer.until());
            } else {
                draft.put(new Change.PutVolume(volume.with(Optional.empty())));
            }
        });
    }

    private static void releaseReconnected(TickDraft draft, LocalVolume volume) {
        if (volume.restores().stream().noneMatch(LocalVolume.Restore::awaitsNode)) {
            return;
        }
        // A new session need not change the state.
        draft.requestAnotherSweep();
        var remaining = volume.restores().stream()
                .filter(restore -> !(restore.awaitsNode() && draft.isConnected(restore.from())))
                .toList();
        if (remaining.size() < volume.restores().size()) {
            draft.put(new Change.PutVolume(volume.withRestores(remaining)));
        }
    }

    private static boolean usesVolumeInTransfer(TickDraft draft, Task task) {
        var spec = draft.spec(task);
        return task.node().isPresent()
                && VolumeMount.any(spec)
                && VolumeMount.of(spec, task.slot()).stream()
                        .flatMap(mount -> draft.state().volumes().get(mount.name()).stream())
                        .anyMatch(volume -> volume.awaitsRestore(task.node().get())
                                || volume.transfer()
                                        .filter(transfer ->
                                                transfer.involves(task.node().get()))
                                        .isPresent());
    }
}
