package io.stackctl.problem;

import io.stackctl.backup.AbsentVolumes;
import io.stackctl.cluster.ClusterState;
import io.stackctl.cluster.LocalVolume;
import io.stackctl.cluster.OwningStack;
import io.stackctl.cluster.Service;
import io.stackctl.cluster.ServiceId;
import io.stackctl.cluster.Slot;
import io.stackctl.cluster.Task;
import io.stackctl.cluster.reason.Advice;
import io.stackctl.storage.SharedStorage;
import java.time.Instant;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;

/** Finds conflicting volume names, restores that make no progress, and tasks that cannot reach their data. */
public final class VolumeProblems {
    private VolumeProblems() {}

    static void find(ClusterState state, Problems found) {
        var sharedStorage = new SharedStorage(state);
        // A node without an engine reports no shared volumes, which does not show that they are gone.
        boolean reportsMissing = state.nodes()
                .values()
                .anyMatch(node -> node.description().engine().isEmpty());
        for (LocalVolume volume : state.volumes()) {
            String name = volume.name();
            Optional<String> conflict = sharedStorage.conflict(volume);
            if (conflict.isPresent()) {
                found.add(new Problem(
                        ProblemKind.VOLUME_CONFLICT,
                        name,
                        Problem.Severity.WARNING,
                        name,
                        volume.owner().orElse(""),
                        conflict.get(),
                        Remedy.NONE));
            } else if (reportsMissing) {
                found.addUnresolved(ProblemKind.VOLUME_CONFLICT, name);
            }
            volume.restores().stream()
                    .filter(restore -> !AbsentVolumes.isReconnecting(state, restore))
                    .forEach(restore -> checkRestore(volume, restore, found));
        }
    }

    private static void checkRestore(LocalVolume volume, LocalVolume.Restore restore, Problems found) {
        String id = volume.name() + "/" + restore.from().value();
        boolean noBackup = restore.snapshot().isEmpty();
        if (noBackup || !restore.error().isEmpty()) {
            found.add(stalledRestore(
                    id, volume.name(), volume.owner().orElse(""), restore.hostname(), restore.error(), noBackup));
        } else {
            found.addUnresolved(ProblemKind.RESTORE_STALLED, id);
        }
    }

    /** The problem of a restore that has no backup, or whose last attempt has failed with {@code error}. */
    public static Problem stalledRestore(
            String id, String volume, String stack, String hostname, String error, boolean noBackup) {
        String message = "the restore of volume " + volume + " from node " + hostname + " is waiting: "
                + (error.isEmpty() ? "it has no backup" : error);
        String repair = noBackup ? "" : "correct the cause, and the restore continues; ";
        var remedy = Remedy.run(repair + "to give up the restore, run", "backup", "restore", "--cancel", volume);
        return new Problem(ProblemKind.RESTORE_STALLED, id, Problem.Severity.CRITICAL, volume, stack, message, remedy);
    }

    private static String waitId(ServiceId service, Slot slot) {
        return service.value() + "/" + slot.suffix();
    }

    /** Reports each distinct reason once, for the first slot that has it. */
    static void findWaits(ClusterState state, Instant now, Service service, Problems found) {
        var waiting = new TreeMap<Slot, Advice>();
        for (Task task : state.tasks().of(service.id())) {
            task.volumeAdvice().ifPresent(advice -> waiting.put(task.slot(), advice));
        }
        var reported = new TreeSet<String>();
        waiting.forEach((slot, advice) -> {
            String id = waitId(service.id(), slot);

            // A wait without a remedy is a transfer in progress.
            if (advice.remedy().isPresent() && reported.add(advice.text())) {
                if (new Reboots(state, now).explainsOutage(service, slot)) {
                    found.expect(ProblemKind.VOLUME_WAIT, id);
                }
                found.add(new Problem(
                        ProblemKind.VOLUME_WAIT,
                        id,
                        Problem.Severity.CRITICAL,
                        service.name(),
                        OwningStack.of(state, service),
                        advice.problem(),
                        Remedy.of(advice.remedy().get())));
            } else {
                found.addUnresolved(ProblemKind.VOLUME_WAIT, id);
            }
        });
    }
}
