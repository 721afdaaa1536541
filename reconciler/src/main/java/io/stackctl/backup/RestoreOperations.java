package io.stackctl.backup;

import io.stackctl.cluster.Change;
import io.stackctl.cluster.ClusterState;
import io.stackctl.cluster.Limits;
import io.stackctl.cluster.LocalVolume;
import io.stackctl.cluster.Task;
import io.stackctl.volume.VolumeMount;
import io.stackctl.volume.VolumeOperations;
import io.stackctl.volume.VolumeOperations.Outcome;
import io.stackctl.volume.VolumeUsers;
import java.util.List;
import java.util.TreeMap;
import java.util.function.BiFunction;
import java.util.stream.Stream;

/**
 * The state changes of a restore. From {@link #begin} until {@link #commit} or {@link #cancel}, no task mounts the
 * volumes, whichever manager leads.
 */
public final class RestoreOperations {
    private RestoreOperations() {}

    /** {@code planned}: the state that the restores were planned on, which may be hours old after a large download. */
    public static Outcome begin(ClusterState state, ClusterState planned, List<PlannedRestore> restores) {
        var added = restores.stream()
                .map(PlannedRestore::volume)
                .filter(name -> !state.volumes().contains(name))
                .distinct()
                .count();
        if (added > 0 && state.volumes().size() + added > Limits.VOLUMES) {
            return new Outcome.Refused(
                    "the cluster has too many volumes; remove unused ones with `stackctl volume rm`");
        }
        for (var one : restores) {
            var volume = VolumeCopy.volume(state, one.volume());
            if (volume.transfer().isPresent()
                    || !volume.nodes()
                            .equals(VolumeCopy.volume(planned, one.volume()).nodes())) {
                return new Outcome.Refused(
                        "the location of volume " + one.volume() + " is changing; run the command again");
            }
            var job = tasks(state, one)
                    .filter(task -> task.wanted()
                            && VolumeMount.isOneOff(state.spec(task.spec()))
                            && !VolumeOperations.lost(state, task))
                    .findFirst();
            if (job.isPresent()) {
                return new Outcome.Refused("job " + state.spec(job.get().spec()).name() + " is using volume "
                        + one.volume() + "; wait until it has finished, or stop it");
            }
        }
        return new Outcome.Accepted(store(state, restores));
    }

    /** Records the restores, in place of earlier ones of the same copies. */
    static List<Change> store(ClusterState state, List<PlannedRestore> restores) {
        return change(state, restores, (volume, one) -> {
            if (volume.restores().contains(one.restore())) {
                return volume;
            }
            var stored = volume.withRestores(
                    Stream.concat(without(volume, one).restores().stream(), Stream.of(one.restore()))
                            .toList());
            // If the restore is canceled, the data that it has left there must not be adopted.
            return one.restore()
                    .to()
                    .filter(node -> !volume.copies().containsKey(node)
                            && volume.isOn(one.restore().from()))
                    .map(node -> stored.with(node, LocalVolume.Copy.RETIRED))
                    .orElse(stored);
        });
    }

    /** The tasks that have yet to stop before the data may be swapped. Those on a lost node cannot report it. */
    public static List<Task> stopping(ClusterState state, List<PlannedRestore> restores) {
        return restores.stream()
                .flatMap(one -> tasks(state, one))
                .filter(task -> task.wanted() || !VolumeOperations.lost(state, task))
                .distinct()
                .toList();
    }

    private static Stream<Task> tasks(ClusterState state, PlannedRestore one) {
        return VolumeOperations.tasks(
                state, one.volume(), node -> node.equals(one.restore().from()) || node.equals(one.node()));
    }

    /** Switches the locations of all volumes at once, and lets their tasks start. */
    public static Outcome commit(ClusterState state, List<PlannedRestore> restores) {
        if (!restores.stream().allMatch(one -> one.isIn(state))) {
            return new Outcome.Refused("the restore was canceled");
        }
        if (!stopping(state, restores).isEmpty()) {
            return new Outcome.Refused("tasks that mount the volume have not stopped yet");
        }
        return new Outcome.Accepted(
                change(state, restores, (volume, one) -> restored(state, without(volume, one), one)));
    }

    private static LocalVolume restored(ClusterState state, LocalVolume volume, PlannedRestore one) {
        var from = one.restore().from();
        var replica = VolumeCopy.replica(one.restore().copy());
        if (replica.isEmpty()
                && from.equals(one.node())
                && !volume.copies().containsKey(from)
                && VolumeUsers.of(state).isGlobal(volume.name())) {
            // A global service's copy needs no location.
            return volume;
        }
        var after = volume.with(one.node(), LocalVolume.Copy.CURRENT);
        for (var claim : volume.isOn(from)
                ? volume.claimsOn(from)
                : replica.filter(claim -> !volume.claims().contains(claim)).stream()
                        .toList()) {
            after = after.with(claim, one.node());
        }
        if (from.equals(one.node()) || !volume.isOn(from)) {
            return after;
        }
        return state.nodes().contains(from) ? after.retiredOn(from) : after.without(from);
    }

    public static List<Change> failed(ClusterState state, List<PlannedRestore> restores, String error) {
        return store(
                state,
                restores.stream()
                        .filter(one -> one.isIn(state))
                        .map(one -> new PlannedRestore(
                                one.volume(), one.restore().withError(BackupSchedule.summary(error))))
                        .toList());
    }

    /** Lets tasks use the recorded copies as they are. Restoring only some volumes of a service would mix two points in time, so the others are canceled too. */
    public static List<Change> cancel(ClusterState state, List<PlannedRestore> restores) {
        var selected = restores.stream().filter(one -> one.isIn(state)).toList();
        var saved = selected.stream()
                .filter(one -> !one.restore().snapshot().isEmpty())
                .toList();
        var related = RestorePlacement.groups(state, PlannedRestore.all(state)).stream()
                .filter(group -> group.stream()
                        .anyMatch(one -> saved.stream()
                                .anyMatch(other ->
                                        other.volume().equals(one.volume()) && other.isOfSameCopy(one.restore()))))
                .flatMap(List::stream)
                .filter(one -> !one.restore().snapshot().isEmpty());
        return change(state, Stream.concat(selected.stream(), related).toList(), RestoreOperations::without);
    }

    private static LocalVolume without(LocalVolume volume, PlannedRestore one) {
        return volume.withRestores(volume.restores().stream()
                .filter(other -> !one.isOfSameCopy(other))
                .toList());
    }

    private static List<Change> change(
            ClusterState state,
            List<PlannedRestore> restores,
            BiFunction<LocalVolume, PlannedRestore, LocalVolume> edit) {
        var volumes = new TreeMap<String, LocalVolume>();
        restores.forEach(one -> volumes.put(
                one.volume(),
                edit.apply(volumes.getOrDefault(one.volume(), VolumeCopy.volume(state, one.volume())), one)));
        return volumes.values().stream()
                .filter(volume -> !volume.equals(VolumeCopy.volume(state, volume.name())))
                .<Change>map(volume -> volume.equals(LocalVolume.named(volume.name()))
                        ? new Change.RemoveVolume(volume.name())
                        : new Change.PutVolume(volume))
                .toList();
    }
}
