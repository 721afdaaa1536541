package io.stackctl.volume;

import io.stackctl.cluster.ClusterState;
import io.stackctl.cluster.LocalVolume;
import io.stackctl.cluster.LocalVolume.Claim;
import io.stackctl.cluster.Node;
import io.stackctl.cluster.NodeId;
import io.stackctl.cluster.Slot;
import io.stackctl.cluster.Task;
import io.stackctl.mount.Mount;
import io.stackctl.mount.Mounts;
import io.stackctl.schedule.Constraints;
import io.stackctl.spec.Mode;
import io.stackctl.spec.ServiceSpec;
import io.stackctl.spec.project.Colocation;
import io.stackctl.volume.VolumeMount.Files;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.SortedSet;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Decides which copies of a project's files hold one slot on their node, and which it only prefers. */
final class ProjectCopies {
    /** After this many failures in a row, the node may be their cause. */
    private static final int MAX_FAILURES = 5;

    private final ClusterState state;
    private final VolumeIndex index;
    private final ServiceSpec spec;
    private final Slot slot;
    private final Claim claim;
    private final List<VolumeMount> mounts;

    ProjectCopies(ClusterState state, VolumeIndex index, ServiceSpec spec, Slot slot, List<VolumeMount> pinning) {
        this.state = state;
        this.index = index;
        this.spec = spec;
        this.slot = slot;
        this.claim = VolumeRecords.claim(spec, slot);
        this.mounts =
                pinning.stream().filter(mount -> mount.files() != Files.OWN).toList();
    }

    /** Whether the slot may run without the node's copy of the volume. */
    boolean mayLeave(LocalVolume volume, NodeId node) {
        Files files = files(volume);
        if (files == Files.OWN) {
            return false;
        }
        if (index.users().of(volume.name()).stream()
                        .allMatch(user -> user.mount().readOnly())
                && mounts.stream()
                        .allMatch(mount -> mount.readOnly() || !mount.name().equals(volume.name()))) {
            return true;
        }
        if (files == Files.SPREAD) {
            return volume.unwritten().contains(node)
                    || ownNode(volume)
                            .filter(own -> volume.unwritten().contains(own))
                            .isPresent();
        }
        return volume.unwritten().contains(node) && mayLeaveSharedCopy(volume, node);
    }

    /** Whether the slot can have a copy of its own, should its other volumes keep it from the existing ones. */
    boolean spreads(LocalVolume volume) {
        return files(volume) == Files.SPREAD;
    }

    private Files files(LocalVolume volume) {
        return mounts.stream()
                .filter(mount -> mount.name().equals(volume.name()))
                .map(VolumeMount::files)
                .findFirst()
                .orElse(Files.OWN);
    }

    private Optional<NodeId> ownNode(LocalVolume volume) {
        return volume.claims().get(claim);
    }

    /** The users of a shared copy leave it together or not at all. */
    private boolean mayLeaveSharedCopy(LocalVolume volume, NodeId node) {
        SortedSet<String> connected = index.users().connected(List.of(volume.name()));
        List<ServiceSpec> users = index.users().pinnedSpecs(connected).toList();
        boolean hasOtherUsers = volume.claimsOn(node).stream()
                .anyMatch(other -> !other.equals(claim) && VolumeRecords.isInUse(state, index, other));
        Predicate<Node> allowed = Constraints.all(users.stream()
                .flatMap(user -> user.placement().constraints().stream())
                .toList());
        // Separate copies that the user has asked for stay separate.
        if (users.stream().anyMatch(GroupLocation::needsSeveralNodes)) {
            return !hasOtherUsers;
        }
        List<NodeId> withData = connected.stream()
                .flatMap(name -> state.volumes().get(name).stream())
                .flatMap(other -> other.nodes().stream().filter(other::hasDataOn))
                .toList();
        if (withData.contains(node) || (hasOtherUsers && users.stream().anyMatch(ProjectCopies::mayBeHeld))) {
            return false;
        }
        if (withData.stream().anyMatch(other -> is(other, allowed))) {
            return true;
        }
        Predicate<Node> usable = allowed.and(Node::keepsTasks);
        if (!is(node, usable)) {
            return !hasOtherUsers || state.nodes().values().anyMatch(usable);
        }
        NodeId best = volume.nodes().stream()
                .filter(other -> is(other, usable))
                .max(Comparator.comparingInt(
                                (NodeId other) -> volume.claimsOn(other).size())
                        .thenComparing(Comparator.reverseOrder()))
                .orElseThrow();
        return !hasOtherUsers || !best.equals(node);
    }

    /** Whether something other than a volume may keep the service on its node. */
    private static boolean mayBeHeld(ServiceSpec user) {
        return Colocation.hasPeers(user) || Mounts.of(user).stream().anyMatch(Mount::isHostData);
    }

    private boolean is(NodeId node, Predicate<Node> test) {
        return state.nodes().get(node).filter(test).isPresent();
    }

    /** The node on which the slot's task has written to an upload that a file's new volume replaces. */
    Optional<NodeId> nodeOfUpload() {
        if (mounts.stream()
                        .noneMatch(mount -> mount.files() == Files.SPREAD
                                && ownNode(VolumeRecords.volume(state, mount)).isEmpty())
                || VolumeMount.isOneOff(spec)) {
            return Optional.empty();
        }
        return UploadCopies.tasks(state, index, Stream.of(spec)).stream()
                .filter(task -> task.slot().equals(slot) && task.alive() && task.occupiesSlot())
                .findFirst()
                .flatMap(Task::node);
    }

    /** Reduces the nodes to those with the copies that the slot would rather use. */
    void narrow(SortedSet<NodeId> nodes) {
        if (mounts.isEmpty()) {
            return;
        }
        boolean leaves = wantsToLeave();
        for (VolumeMount mount : mounts) {
            LocalVolume volume = VolumeRecords.volume(state, mount);
            if (!leaves) {
                prefer(nodes, node -> ownNode(volume).equals(Optional.of(node)));
            }
            prefer(nodes, volume::hasDataOn);
            // Replicas spread, and share a file only where they meet.
            if (!leaves && (mount.files() == Files.SHARED || !hasReplicas())) {
                prefer(nodes, volume::isOn);
            }
        }
    }

    private void prefer(SortedSet<NodeId> nodes, Predicate<NodeId> preferred) {
        VolumeAffinity.narrow(nodes, node -> preferred.test(node) && is(node, Node::takesNewTasks));
    }

    private boolean hasReplicas() {
        return (spec.mode() instanceof Mode.Replicated(int replicas) && replicas > 1)
                || (spec.mode() instanceof Mode.ReplicatedJob job && job.concurrent() > 1);
    }

    /** Whether the slot is being rebalanced, or keeps failing where it is. */
    private boolean wantsToLeave() {
        List<Task> tasks = index.service(spec.name()).stream()
                .flatMap(service -> state.tasks().of(service.id()).values())
                .filter(task -> task.slot().equals(slot))
                .sorted(Comparator.comparing(Task::creationOrder).reversed())
                .toList();
        return tasks.stream().filter(Task::hasRun).limit(1).anyMatch(Task::moving)
                || tasks.stream().limit(1).anyMatch(task -> task.attempts().consecutive() >= MAX_FAILURES);
    }
}
