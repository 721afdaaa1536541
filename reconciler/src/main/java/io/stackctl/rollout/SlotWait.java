package io.stackctl.rollout;

import io.stackctl.cluster.ClusterState;
import io.stackctl.cluster.Desired;
import io.stackctl.cluster.LocalVolume;
import io.stackctl.cluster.Node;
import io.stackctl.cluster.Phase;
import io.stackctl.cluster.Progress;
import io.stackctl.cluster.Service;
import io.stackctl.cluster.Task;
import io.stackctl.cluster.reason.WaitReason;
import io.stackctl.schedule.SlotTasks;
import io.stackctl.spec.ServiceSpec;
import io.stackctl.spec.project.SharedNamespaces;
import java.util.ArrayList;
import java.util.List;

/**
 * Why a slot must wait before its next task starts. The gate ({@code ReplacementGate}), the deadline ({@code StartWaits})
 * and the report ({@code RolloutWaits}, {@code SlowStarts}) switch over the cases without a default, so that none can
 * overlook a new one. A wait is derived from the tasks, and is never stored.
 */
public sealed interface SlotWait {

    /** The rules by which the gate keeps a serving task, in the order in which it checks them. */
    enum Turn implements SlotWait {
        /** The replacements in other slots have found no node. */
        PLACEMENT,
        /** The {@link ReplacementBudget} allows no further serving task to stop. */
        FAILURES,
        /** Other slots use up the parallelism. */
        PARALLELISM,
        /** The rollout is paused. */
        PAUSE
    }

    /** The task starts after its predecessor has ended. {@code stopping} is true while an older task is shutting down. */
    record OldTask(boolean stopping) implements SlotWait {}

    /** An older task may still run on a lost node, until its lease expires. */
    record LeaseExpiry() implements SlotWait {}

    /** The task's own node is down. The wait ends when the node returns or is removed. */
    record LostNode() implements SlotWait {}

    /** A task of another service still writes the storage. */
    record StorageWriter() implements SlotWait {}

    /** A volume is being moved or imported. */
    record Transfer() implements SlotWait {}

    /** A volume is to be restored from a backup. */
    record Restore(String volume) implements SlotWait {
        /** Whether the restore has failed or has no node. It is then retried without limit, so the deadline must run. */
        public boolean isStalled(ClusterState state) {
            return state.volumes().get(volume).stream()
                    .flatMap(found -> found.restores().stream())
                    .anyMatch(restore -> !isRunning(state, restore));
        }

        private static boolean isRunning(ClusterState state, LocalVolume.Restore restore) {
            return restore.error().isEmpty()
                    && restore.to()
                            .flatMap(state.nodes()::get)
                            .filter(node -> node.status().state() != Node.State.DOWN)
                            .isPresent();
        }

        /** The volumes whose stalled restores the service's tasks wait for. A client cannot derive these from the tasks. */
        public static List<String> stalledVolumes(ClusterState state, Service service) {
            return state.tasks()
                    .of(service.id())
                    .values()
                    .flatMap(task -> task.waitReason().map(SlotWait::recordedAs).stream())
                    .filter(Restore.class::isInstance)
                    .map(Restore.class::cast)
                    .filter(restore -> restore.isStalled(state))
                    .map(Restore::volume)
                    .distinct()
                    .toList();
        }
    }

    /** The service whose Linux namespaces the task joins has no joinable task on the node. */
    record NamespaceOwner(String service) implements SlotWait {
        /**
         * Whether the owner's rollout limits the wait. An owner that joins namespaces itself is excluded, or two that join
         * each other would wait forever.
         */
        public static boolean isLimitedByRollout(Service owner, ServiceSpec spec) {
            return owner.progress() instanceof Progress.Rolling
                    && SharedNamespaces.of(spec).isEmpty();
        }
    }

    /** A {@code depends_on} condition is not met. */
    record Dependency() implements SlotWait {}

    /** Any other recorded reason, such as a full cluster. It may last forever, so the progress deadline is its limit. */
    record Obstacle() implements SlotWait {}

    /**
     * The waits that may apply to a task of the slot. The gate does not record its answer, so a prepared replacement may
     * be waiting for any {@link Turn}.
     */
    static List<SlotWait> of(SlotTasks slotTasks, Task task) {
        List<SlotWait> waits = new ArrayList<>();
        if (task.desired() == Desired.READY && task.after().isPresent()) {
            waits.add(new OldTask(slotTasks.tasks().stream().anyMatch(ProgressDeadline::isStopping)));
            if (isPreparedAndUnblocked(task)) {
                waits.addAll(List.of(Turn.values()));
            }
        }
        task.waitReason().map(SlotWait::recordedAs).ifPresent(waits::add);
        return List.copyOf(waits);
    }

    private static boolean isPreparedAndUnblocked(Task task) {
        return task.phase() == Phase.READY
                && (task.node().isEmpty() || task.waitReason().isEmpty());
    }

    private static SlotWait recordedAs(WaitReason reason) {
        return switch (reason) {
            case WaitReason.LeaseHolder holder -> holder.unstoppable() ? new Obstacle() : new LeaseExpiry();
            case WaitReason.NodeDown _ -> new LostNode();
            case WaitReason.Storage _ -> new StorageWriter();
            case WaitReason.Volume volume -> volume.inProgress() ? new Transfer() : new Obstacle();
            case WaitReason.Restore restore -> new Restore(restore.volume());
            case WaitReason.NamespaceOwner owner -> new NamespaceOwner(owner.service());
            case WaitReason.Dependency _ -> new Dependency();
            case WaitReason.RestartDelay _, WaitReason.Unschedulable _, WaitReason.Network _, WaitReason.Other _ ->
                new Obstacle();
        };
    }
}
