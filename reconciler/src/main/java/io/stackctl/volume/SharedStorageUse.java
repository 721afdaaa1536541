package io.stackctl.volume;

import io.stackctl.cluster.ClusterState;
import io.stackctl.cluster.LocalVolume;
import io.stackctl.cluster.NodeId;
import io.stackctl.cluster.Slot;
import io.stackctl.cluster.Task;
import io.stackctl.cluster.reason.Advice;
import io.stackctl.schedule.Constraints;
import io.stackctl.spec.ServiceSpec;
import io.stackctl.storage.TasksBySpec;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.SortedSet;

/** How services use the shared storage of a name that is a local volume on other nodes. */
final class SharedStorageUse {
    private final ClusterState state;
    private final LocalVolume volume;
    private final SortedSet<NodeId> sharedNodes;

    SharedStorageUse(ClusterState state, VolumeIndex index, LocalVolume volume) {
        this.state = state;
        this.volume = volume;
        this.sharedNodes = index.sharedStorage().nodesReporting(volume.name());
    }

    /** Whether the service's constraints allow a node that has the shared storage. */
    boolean isPossibleFor(ServiceSpec spec) {
        return sharedNodes.stream()
                .flatMap(node -> state.nodes().get(node).stream())
                .anyMatch(Constraints.all(spec.placement().constraints()));
    }

    /**
     * Why the slot must not start on the recorded local copy; empty if it may. Tasks do not show which data is the right
     * one, because they may have used the shared storage by mistake, so the operator has to choose.
     */
    Optional<Advice> waitReason(ServiceSpec spec, Slot slot) {
        if (sharedNodes.isEmpty() || !isPossibleFor(spec) || !mayHaveNewerData(spec, slot)) {
            return Optional.empty();
        }
        return Optional.of(Advice.of(
                "volume " + volume.name() + " is recorded on " + VolumeReasons.names(state, volume.nodes())
                        + ", but may have newer data in shared storage on " + VolumeReasons.names(state, sharedNodes),
                howToChooseSharedStorage() + ", or exclude its nodes with a placement constraint"));
    }

    private String howToChooseSharedStorage() {
        if (volume.nodes().stream()
                .allMatch(node -> new SuggestedCommand.Forget(volume.name(), node).isAcceptedIn(state))) {
            return "choose the shared storage with `stackctl volume forget "
                    + (volume.nodes().size() > 1 ? "--node NODE " : "") + volume.name() + "`";
        }
        return volume.standby().isPresent()
                ? "to choose the shared storage, first remove the volume's x-standby"
                : "to choose the shared storage, first stop the tasks and transfers that use the local copy";
    }

    private boolean mayHaveNewerData(ServiceSpec spec, Slot slot) {
        List<Task> runs = TasksBySpec.matching(state, VolumeMount::any)
                .filter(this::hasMountedVolume)
                .toList();
        if (runs.isEmpty()) {
            // Stopping or removing a service deletes its tasks, so nothing shows which storage it used last.
            return !volume.claims().isEmpty();
        }
        List<Task> sharedRuns = runs.stream().filter(this::isOnSharedNode).toList();
        Instant lastLocalUse = runs.stream()
                .filter(task -> task.node().filter(volume::isOn).isPresent() && !isOnSharedNode(task))
                .map(task -> task.occupiesSlot() && task.alive()
                        ? Instant.MAX
                        : task.status().at())
                .max(Comparator.naturalOrder())
                .orElse(Instant.MIN);
        if (sharedRuns.stream().anyMatch(task -> task.createdAt().isAfter(lastLocalUse))) {
            return true;
        }
        Optional<Task> previous = runs.stream()
                .filter(task -> task.slot().equals(slot)
                        && state.spec(task.spec()).name().equals(spec.name()))
                .max(Comparator.comparing(Task::createdAt));
        return previous.isPresent()
                ? isOnSharedNode(previous.get())
                : sharedRuns.stream().anyMatch(Task::alive);
    }

    private boolean hasMountedVolume(Task task) {
        boolean started = task.status().container().isPresent()
                || task.status().runningSince().isPresent();
        return started
                && VolumeMount.of(state.spec(task.spec()), task.slot()).stream()
                        .anyMatch(mount -> mount.pinsToNode() && mount.name().equals(volume.name()));
    }

    private boolean isOnSharedNode(Task task) {
        return task.node().filter(node -> sharedNodes.contains(node)).isPresent();
    }
}
