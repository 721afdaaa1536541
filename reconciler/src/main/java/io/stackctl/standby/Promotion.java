package io.stackctl.standby;

import io.stackctl.cluster.Change;
import io.stackctl.cluster.ClusterState;
import io.stackctl.cluster.Desired;
import io.stackctl.cluster.LocalVolume;
import io.stackctl.cluster.NodeId;
import io.stackctl.cluster.StandbyState;
import io.stackctl.cluster.Task;
import io.stackctl.spec.Lease;
import io.stackctl.spec.ServiceSpec;
import io.stackctl.storage.TasksBySpec;
import io.stackctl.volume.VolumeMount;
import io.stackctl.volume.VolumeOperations;
import io.stackctl.volume.VolumeReasons;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;

/**
 * The replacement of volumes with their standby copy. It is stored as a transfer, which stops their tasks and places no
 * new ones. The location changes only at the end, so a promotion can be canceled at any step.
 */
public record Promotion(List<LocalVolume> volumes) {
    /** The promotions in progress. */
    public static List<Promotion> all(ClusterState state) {
        var byTransfer = new TreeMap<String, List<LocalVolume>>();
        for (LocalVolume volume : state.volumes()) {
            if (isInProgress(volume)) {
                byTransfer
                        .computeIfAbsent(volume.transfer().orElseThrow().id(), _ -> new ArrayList<>())
                        .add(volume);
            }
        }
        return byTransfer.values().stream().map(Promotion::new).toList();
    }

    public static boolean isInProgress(LocalVolume volume) {
        return volume.transfer().isPresent()
                && volume.standby().flatMap(StandbyState::promotion).isPresent();
    }

    public LocalVolume.Transfer transfer() {
        return volumes.getFirst().transfer().orElseThrow();
    }

    public StandbyState.Promotion stored() {
        return volumes.getFirst().standby().flatMap(StandbyState::promotion).orElseThrow();
    }

    public NodeId from() {
        return volumes.getFirst().nodes().first();
    }

    public NodeId to() {
        return new NodeId(copy().node());
    }

    StandbyState.Copy copy() {
        return volumes.getFirst().standby().flatMap(StandbyState::copy).orElseThrow();
    }

    StandbyWork.Install install() {
        return new StandbyWork.Install(
                volumes.stream().map(LocalVolume::name).toList(),
                to(),
                copy().id(),
                transfer().id());
    }

    /** The tasks that have not ended and mount a volume on either node, whichever service or spec version they have. */
    public List<Task> tasks(ClusterState state) {
        List<Optional<NodeId>> nodes = List.of(Optional.of(from()), Optional.of(to()));
        return TasksBySpec.matching(state, VolumeMount::any)
                .filter(task -> task.alive()
                        && nodes.contains(task.node())
                        && !mounts(state, task).isEmpty())
                .toList();
    }

    private List<VolumeMount> mounts(ClusterState state, Task task) {
        return state.specs().get(task.spec()).stream()
                .flatMap(spec -> VolumeMount.of(spec, task.slot()).stream())
                .filter(mount ->
                        volumes.stream().anyMatch(volume -> volume.name().equals(mount.name())))
                .toList();
    }

    /** Names a task that may go on writing on a lost node, however long the promotion waits. */
    public Optional<String> unfencedWriter(ClusterState state) {
        for (Task task : tasks(state)) {
            boolean writes = mounts(state, task).stream().anyMatch(mount -> !mount.readOnly());
            if (!writes || task.desired() == Desired.READY || !VolumeOperations.isLost(state, task)) {
                continue;
            }
            ServiceSpec spec = state.spec(task.spec());
            if (spec.timings().lease().isEmpty() || task.stopFailure().isPresent()) {
                return Optional.of("a task of service " + spec.name() + " may still be writing on node "
                        + VolumeReasons.name(state, task.node().orElseThrow()) + ", because no lease stops it");
            }
        }
        return Optional.empty();
    }

    /** The volumes must be on one node, and have the same copy. */
    public List<Change> begin(ClusterState state, boolean automatic, boolean requiresLeases, String id, Instant now) {
        Duration longestLease = tasks(state).stream()
                .flatMap(task -> state.spec(task.spec()).timings().lease().stream())
                .map(Lease::replacedAfter)
                .max(Comparator.naturalOrder())
                .orElse(Duration.ZERO);
        Instant until = now.plus(longestLease).plus(StandbyLimits.PROMOTION_TIMEOUT);
        var promotion = new StandbyState.Promotion(automatic, requiresLeases, false);
        return StandbyOperations.edit(
                withTransfer(Optional.of(new LocalVolume.Transfer(id, Optional.of(from()), to(), until))),
                standby -> standby.withAttempt(Optional.empty()).withPromotion(Optional.of(promotion)));
    }

    public List<Change> markFenced() {
        var fenced = new StandbyState.Promotion(stored().automatic(), stored().requiresLeases(), true);
        return StandbyOperations.edit(volumes, standby -> standby.withPromotion(Optional.of(fenced)));
    }

    public List<Change> cancel(String error, Instant now) {
        return StandbyOperations.edit(
                withTransfer(Optional.empty()),
                standby -> StandbyOperations.failed(
                                standby,
                                standby.failureOf(StandbyState.Step.PROMOTION),
                                StandbyState.Step.PROMOTION,
                                to(),
                                error,
                                now)
                        .withPromotion(Optional.empty()));
    }

    private List<LocalVolume> withTransfer(Optional<LocalVolume.Transfer> transfer) {
        return volumes.stream().map(volume -> volume.with(transfer)).toList();
    }
}
