package io.stackctl.reconcile;

import io.stackctl.cluster.Desired;
import io.stackctl.cluster.LocalVolume;
import io.stackctl.cluster.NodeId;
import io.stackctl.cluster.Phase;
import io.stackctl.cluster.Service;
import io.stackctl.cluster.Serving;
import io.stackctl.cluster.Task;
import io.stackctl.schedule.SlotTasks;
import io.stackctl.volume.VolumeMount;

/*
 * A slot is replaced the same way for an update, a rollback, a drain or a lost node: a new task is created next to the
 * old task. With start-first, the new task has no predecessor and runs alongside the old task, which stops once all
 * load balancers include the new task. With stop-first, the new task names the old task as its predecessor and is
 * prepared before the old task stops, so a missing image or a full cluster never takes down a working task.
 */
/** Decides when the old task of a slot stops. */
final class Handover {
    private Handover() {}

    static void run(TickDraft draft, Service service, ReplacementGate gate, SlotTasks slotTasks) {
        var staying = slotTasks.occupants();
        if (staying.size() < 2) {
            return;
        }
        var next = staying.getLast();
        for (var old : staying.subList(0, staying.size() - 1)) {
            if (next.alive()
                    && canStopOld(draft, service, old, next)
                    && gate.allowsHandover(old, next)
                    && !RollbackTrial.holds(draft, service, old)
                    && !NamespaceJoins.holdsMove(draft, service, old, next)) {
                draft.put(TaskShutdown.begin(draft, old, Desired.SHUTDOWN));
            }
        }
    }

    private static boolean canStopOld(TickDraft draft, Service service, Task old, Task next) {
        if (old.node().isEmpty() || old.desired() == Desired.READY) {
            return true; // It never ran.
        }
        if (next.after().isEmpty()) {
            return next.awaitsNextRun(draft.now())
                    || (!next.status().unhealthy()
                            && next.serving() instanceof Serving.InRotation(var since)
                            && draft.isAppliedEverywhere(service, since));
        }
        if (draft.now().isBefore(next.notBefore())) {
            draft.wakeAt(service, next.notBefore());
            return false;
        }
        if (next.node().isEmpty()) {
            return Addresses.mustWaitFor(draft, next, old);
        }
        if (Leases.holdsLeaseOnLostNode(draft, old) && !usesForgottenVolume(draft, old)) {
            Leases.wakeAtExpiry(draft, service, old);
            return false;
        }
        return draft.isLost(old.node()) || next.phase().compareTo(Phase.READY) >= 0;
    }

    /** Such a task must not continue if its node returns, because other services may already use the new volume. */
    private static boolean usesForgottenVolume(TickDraft draft, Task task) {
        NodeId node = task.node().orElseThrow();
        return draft.state().settings().waitsForVolumes()
                && VolumeMount.of(draft.spec(task), task.slot()).stream()
                        .filter(VolumeMount::pinsToNode)
                        .flatMap(mount -> draft.state().volumes().get(mount.name()).stream())
                        .anyMatch(volume -> volume.copies().get(node) == LocalVolume.Copy.RETIRED);
    }
}
