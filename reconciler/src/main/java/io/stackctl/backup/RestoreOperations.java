package io.stackctl.backup;

import io.stackctl.cluster.Change;
import io.stackctl.cluster.ClusterState;
import io.stackctl.cluster.Limits;
import io.stackctl.cluster.LocalVolume;
import io.stackctl.cluster.Service;
import io.stackctl.cluster.Task;
import io.stackctl.storage.SurvivingStandby;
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
 * volumes, even if the leader changes.
 */
public final class RestoreOperations {
    private RestoreOperations() {}

    /**
     * Starts the restores. {@code stateWhenPlanned} is the cluster state from which they were planned, which may be hours old
     * after a large download.
     */
    public static Outcome begin(ClusterState state, ClusterState stateWhenPlanned, List<PlannedRestore> restores) {
        var added = restores.stream()
                .map(PlannedRestore::volume)
                .filter(name -> !state.volumes().contains(name))
                .distinct()
                .count();
        if (added > 0 && state.volumes().size() + added > Limits.VOLUMES) {
            return new Outcome.Refused(
                    "the cluster has too many volumes; remove unused ones with `stackctl volume rm`");
        }
        for (var requested : restores) {
            var volume = VolumeCopy.volume(state, requested.volume());
            if (volume.transfer().isPresent()
                    || !volume.nodes()
                            .equals(VolumeCopy.volume(stateWhenPlanned, requested.volume())
                                    .nodes())) {
                return new Outcome.Refused(
                        "the location of volume " + requested.volume() + " is changing; run the command again");
            }
            var standby = SurvivingStandby.againstReplacing(
                    state, volume, VolumeOperations.nodesWaitingFor(state, volume.name()));
            if (standby.isPresent()) {
                return new Outcome.Refused(standby.get());
            }
            var unknown = BackupSources.servicesWithoutSpec(state)
                    .map(Service::name)
                    .filter(name -> volume.claims()
                            .keys()
                            .anyMatch(claim -> claim.service().equals(name)))
                    .findFirst();
            if (unknown.isPresent()) {
                return new Outcome.Refused("service " + unknown.get() + " uses volume " + volume.name()
                        + " and cannot be stopped, because its spec is missing; see `stackctl doctor`");
            }
            var job = tasks(state, requested)
                    .filter(task -> task.shouldRun()
                            && VolumeMount.isOneOff(state.spec(task.spec()))
                            && !VolumeOperations.isLost(state, task))
                    .findFirst();
            if (job.isPresent()) {
                return new Outcome.Refused("job " + state.spec(job.get().spec()).name() + " is using volume "
                        + requested.volume() + "; wait until it has finished, or stop it");
            }
        }
        return new Outcome.Accepted(store(state, restores));
    }

    /** Records the restores, replacing earlier restores of the same volume copies. */
    static List<Change> store(ClusterState state, List<PlannedRestore> restores) {
        return change(state, restores, (volume, planned) -> {
            if (volume.restores().contains(planned.restore())) {
                return volume;
            }
            var stored = volume.withRestores(
                    Stream.concat(without(volume, planned).restores().stream(), Stream.of(planned.restore()))
                            .toList());
            // Mark the target node's copy as retired, so that tasks do not use its data if the restore is canceled.
            return planned.restore()
                    .to()
                    .filter(node -> !volume.copies().containsKey(node)
                            && volume.isOn(planned.restore().from()))
                    .map(node -> stored.with(node, LocalVolume.Copy.RETIRED))
                    .orElse(stored);
        });
    }

    /**
     * The tasks that have yet to stop before the data may be swapped. Tasks on a lost node cannot report that they have
     * stopped, so they count only while the managers still want them to run.
     */
    public static List<Task> tasksYetToStop(ClusterState state, List<PlannedRestore> restores) {
        return restores.stream()
                .flatMap(planned -> tasks(state, planned))
                .filter(task -> task.shouldRun() || !VolumeOperations.isLost(state, task))
                .distinct()
                .toList();
    }

    private static Stream<Task> tasks(ClusterState state, PlannedRestore planned) {
        return VolumeOperations.tasks(
                state, planned.volume(), node -> node.equals(planned.restore().from()) || node.equals(planned.node()));
    }

    /** Switches the locations of all volumes at once, and lets their tasks start. */
    public static Outcome commit(ClusterState state, List<PlannedRestore> restores) {
        if (!restores.stream().allMatch(planned -> planned.isIn(state))) {
            return new Outcome.Refused("the restore was canceled");
        }
        if (!tasksYetToStop(state, restores).isEmpty()) {
            return new Outcome.Refused("tasks that mount the volume have not stopped yet");
        }
        return new Outcome.Accepted(
                change(state, restores, (volume, planned) -> restored(state, without(volume, planned), planned)));
    }

    private static LocalVolume restored(ClusterState state, LocalVolume volume, PlannedRestore planned) {
        var from = planned.restore().from();
        var replica = VolumeCopy.replica(planned.restore().copy());
        if (replica.isEmpty()
                && from.equals(planned.node())
                && !volume.copies().containsKey(from)
                && VolumeUsers.of(state).isGlobal(volume.name())) {
            // A global service's copy needs no recorded location.
            return volume;
        }
        var after = volume.with(planned.node(), LocalVolume.Copy.CURRENT)
                .withStandby(volume.standby()
                        .map(standby ->
                                standby.afterReplacementOn(planned.node().value())));
        for (var claim : volume.isOn(from)
                ? volume.claimsOn(from)
                : replica.filter(claim -> !volume.claims().contains(claim)).stream()
                        .toList()) {
            after = after.with(claim, planned.node());
        }
        if (from.equals(planned.node()) || !volume.isOn(from)) {
            return after;
        }
        return state.nodes().contains(from) ? after.retiredOn(from) : after.without(from);
    }

    public static List<Change> recordFailure(ClusterState state, List<PlannedRestore> restores, String error) {
        return store(
                state,
                restores.stream()
                        .filter(planned -> planned.isIn(state))
                        .map(planned -> new PlannedRestore(
                                planned.volume(), planned.restore().withError(BackupSchedule.errorSummary(error))))
                        .toList());
    }

    /**
     * Cancels the restores, so that tasks use the existing volume copies unchanged. Restoring only some volumes of a
     * service would mix two points in time, so the restores of its other volumes are canceled too.
     */
    public static List<Change> cancel(ClusterState state, List<PlannedRestore> restores) {
        var selected = restores.stream().filter(planned -> planned.isIn(state)).toList();
        var withSnapshot = selected.stream()
                .filter(planned -> !planned.restore().snapshot().isEmpty())
                .toList();
        var related = RestorePlacement.groups(state, PlannedRestore.all(state)).stream()
                .filter(group -> group.stream()
                        .anyMatch(planned -> withSnapshot.stream()
                                .anyMatch(other -> other.volume().equals(planned.volume())
                                        && other.isOfSameCopy(planned.restore()))))
                .flatMap(List::stream)
                .filter(planned -> !planned.restore().snapshot().isEmpty());
        return change(state, Stream.concat(selected.stream(), related).toList(), RestoreOperations::without);
    }

    private static LocalVolume without(LocalVolume volume, PlannedRestore planned) {
        return volume.withRestores(volume.restores().stream()
                .filter(other -> !planned.isOfSameCopy(other))
                .toList());
    }

    private static List<Change> change(
            ClusterState state,
            List<PlannedRestore> restores,
            BiFunction<LocalVolume, PlannedRestore, LocalVolume> edit) {
        var volumes = new TreeMap<String, LocalVolume>();
        restores.forEach(planned -> volumes.put(
                planned.volume(),
                edit.apply(
                        volumes.getOrDefault(planned.volume(), VolumeCopy.volume(state, planned.volume())), planned)));
        return volumes.values().stream()
                .filter(volume -> !volume.equals(VolumeCopy.volume(state, volume.name())))
                .<Change>map(volume -> volume.equals(LocalVolume.named(volume.name()))
                        ? new Change.RemoveVolume(volume.name())
                        : new Change.PutVolume(volume))
                .toList();
    }
}
