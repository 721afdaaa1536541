package io.stackctl.standby;

import io.stackctl.cluster.ClusterState;
import io.stackctl.cluster.Desired;
import io.stackctl.cluster.LocalVolume;
import io.stackctl.cluster.Node;
import io.stackctl.cluster.NodeId;
import io.stackctl.cluster.StandbyState;
import io.stackctl.cluster.reason.TaskError;
import io.stackctl.volume.VolumeOperations;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/** The rules for the copy that a node sends after its writers have stopped, because its host shuts down or its engine is down. */
public final class FinalCopies {
    private static final int MAX_FAILURES = 2;

    private FinalCopies() {}

    /** Whether the node can no longer run tasks, but its daemon can still send their volumes. */
    public static boolean canSendOnly(ClusterState state, NodeId id) {
        Node node = state.nodes().get(id).orElse(null);
        return node != null
                && node.status().state() == Node.State.READY
                && node.hasSupportedDaemon()
                && (node.hasAnnouncedShutdown() || node.description().engine().isEmpty());
    }

    /** Whether a task may have a process, or be started again to have one, that uses the volume. */
    public static boolean mayBeInUse(ClusterState state, LocalVolume volume) {
        return VolumeOperations.tasks(state, volume.name(), volume::isOn)
                .anyMatch(task -> task.desired() != Desired.READY
                        && (!task.status().processExited() || task.status().hasError(TaskError.Stopped.class)));
    }

    /** Since when nothing has written any of the group's volumes. */
    static Optional<Instant> stoppedAt(StandbyGroup group) {
        List<Instant> times = group.volumes().stream()
                .flatMap(volume -> volume.standby().flatMap(StandbyState::writersStoppedAt).stream())
                .toList();
        return times.size() == group.volumes().size()
                ? times.stream().max(Comparator.naturalOrder())
                : Optional.empty();
    }

    static boolean hasEveryWrite(List<LocalVolume> volumes) {
        return volumes.stream()
                .allMatch(volume -> volume.standby().orElse(StandbyState.EMPTY).hasEveryWrite());
    }

    /** Another copy would not help against a writer that the cluster cannot stop, so this needs no confirmation. */
    static boolean wasSent(StandbyGroup group) {
        return group.volumes().stream()
                .allMatch(volume -> volume.standby().orElse(StandbyState.EMPTY).hasFinalCopy());
    }

    /** Whether the job is a final copy whose source must confirm that nothing writes. */
    public static boolean checksWriters(ClusterState state, StandbyWork.CopyJob job) {
        return state.nodes().contains(job.from())
                && StandbyGroups.containing(state, job.volumes().getFirst())
                        .flatMap(FinalCopies::stoppedAt)
                        .isPresent();
    }

    /** Whether the standby lacks writes that its source can still be expected to send. */
    public static boolean isAwaited(ClusterState state, StandbyGroup group, Instant now) {
        boolean reachable =
                group.source().filter(node -> canSendOnly(state, node)).isPresent()
                        && group.completeCopy()
                                .filter(copy -> StandbyTargets.canCopy(state, new NodeId(copy.node())))
                                .isPresent();
        return reachable
                && !group.isBusy()
                && !wasSent(group)
                && !hasFailed(group)
                && deadline(group).filter(end -> !now.isBefore(end)).isEmpty();
    }

    /** The engine may be down because its disk hangs, so the wait has a limit. */
    public static Optional<Instant> deadline(StandbyGroup group) {
        return stoppedAt(group).map(time -> time.plus(StandbyLimits.FINAL_COPY_TIMEOUT));
    }

    private static boolean hasFailed(StandbyGroup group) {
        Instant stoppedAt = stoppedAt(group).orElse(Instant.MAX);
        return group.standby()
                .failureOf(StandbyState.Step.COPY)
                .filter(failure ->
                        failure.count() >= MAX_FAILURES && failure.at().isAfter(stoppedAt))
                .isPresent();
    }
}
