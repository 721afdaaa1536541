package io.stackctl.volume;

import io.stackctl.cluster.ClusterState;
import io.stackctl.cluster.Desired;
import io.stackctl.cluster.Feature;
import io.stackctl.cluster.Limits;
import io.stackctl.cluster.LocalVolume;
import io.stackctl.cluster.LocalVolume.Claim;
import io.stackctl.cluster.LocalVolume.Copy;
import io.stackctl.cluster.NodeId;
import io.stackctl.cluster.Slot;
import io.stackctl.cluster.Task;
import io.stackctl.spec.Mode;
import io.stackctl.spec.RunOnce;
import io.stackctl.spec.ServiceSpec;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeSet;
import java.util.function.Predicate;

/**
 * Records where a task's volumes are once the task has a node. A claim records which node has the data of one replica.
 */
final class VolumeRecords {
    private VolumeRecords() {}

    /** The mounts that tie the slot to a node. Empty until all managers are new enough to store volume locations. */
    static List<VolumeMount> pinningMounts(ClusterState state, VolumeIndex index, ServiceSpec spec, Slot slot) {
        return recordableMounts(state, index, spec, slot).stream()
                .filter(mount -> !index.sharedStorage().isShared(volume(state, mount)))
                .toList();
    }

    /** The mounts that tie the slot to a node, unless the engines report them as shared storage. */
    static List<VolumeMount> recordableMounts(ClusterState state, VolumeIndex index, ServiceSpec spec, Slot slot) {
        if (isDerivedFromGlobalService(state, index, spec)) {
            return List.of();
        }
        return VolumeMount.of(spec, slot).stream()
                .filter(VolumeMount::pinsToNode)
                .toList();
    }

    static LocalVolume volume(ClusterState state, VolumeMount mount) {
        return state.volumes().get(mount.name()).orElseGet(() -> LocalVolume.named(mount.name()));
    }

    private static boolean isDerivedFromGlobalService(ClusterState state, VolumeIndex index, ServiceSpec spec) {
        return RunOnce.source(spec)
                .flatMap(index::service)
                .filter(source -> state.spec(source).mode().onEachNode())
                .isPresent();
    }

    static Claim claim(ServiceSpec spec, Slot slot) {
        return new Claim(
                RunOnce.source(spec).orElse(spec.name()), slot instanceof Slot.Replica(int number) ? number : 1);
    }

    /**
     * Whether tasks fail over from this unavailable node without their data. They do so only in a cluster that is not
     * set to wait for volumes, and never if the volume has a standby.
     */
    static boolean failsOver(ClusterState state, LocalVolume volume, NodeId id) {
        return !state.settings().waitsForVolumes()
                && volume.standby().isEmpty()
                && state.nodes()
                        .get(id)
                        .map(node -> !node.keepsTasks()
                                || node.description().engine().isEmpty())
                        .orElse(true);
    }

    /** Whether a claim of the service belongs to one of its replicas, and not to a slot that a scale-down removed. */
    static Predicate<Claim> claimIsInUse(ClusterState state, VolumeIndex index, ServiceSpec spec) {
        int replicas = spec.mode() instanceof Mode.Replicated(int count) ? count : 0;
        var filled = new TreeSet<Slot>();
        index.service(spec.name()).stream()
                .flatMap(service -> state.tasks().of(service.id()).values())
                .filter(Task::occupiesSlot)
                .forEach(task -> filled.add(task.slot()));
        return claim -> claim.slot() <= replicas || filled.contains(new Slot.Replica(claim.slot()));
    }

    static boolean isInUse(ClusterState state, VolumeIndex index, Claim claim) {
        return index.service(claim.service())
                .flatMap(service -> state.specs().get(service.spec()))
                .filter(spec -> claimIsInUse(state, index, spec).test(claim))
                .isPresent();
    }

    /**
     * The volumes whose record changes when the slot's task is on the node. A job records that the node has a copy, but
     * no claim on it.
     */
    static List<LocalVolume> afterPlacement(
            ClusterState state, VolumeIndex index, ServiceSpec spec, Slot slot, NodeId node) {
        var changed = new ArrayList<LocalVolume>();
        var claim = claim(spec, slot);
        for (var mount : recordableMounts(state, index, spec, slot)) {
            var before = volume(state, mount);
            if (index.sharedStorage().isShared(before)
                    && !writesOnlyCopyInUse(state, index, spec, mount, before, node)) {
                continue;
            }
            boolean recorded = before.isOn(node)
                    && (VolumeMount.isOneOff(spec) || before.claims().get(claim).equals(Optional.of(node)));
            if (recorded || (mount.readOnly() && !restrictsPlacement(before, index))) {
                continue;
            }
            boolean sharedHere =
                    index.sharedStorage().nodesReporting(mount.name()).contains(node);
            var after = sharedHere ? before : before.with(node, Copy.CURRENT);
            if (!VolumeMount.isOneOff(spec)) {
                after = sharedHere
                        ? after.without(claim)
                        : withoutUnusedClaims(state, index, after, spec, node).with(claim, node);
            }
            for (var other : before.nodes()) {
                boolean vacated =
                        before.claims().get(claim).equals(Optional.of(other)) || failsOver(state, before, other);
                if (other.equals(node)) {
                    continue;
                }
                if (before.unwritten().contains(other)) {
                    after = isAbandoned(state, index, after, other)
                                    && (vacated || !before.claimsOn(other).isEmpty())
                            ? after.without(other)
                            : after;
                } else if (vacated && after.claimsOn(other).isEmpty()) {
                    after = after.retiredOn(other);
                }
            }
            if (!after.equals(before)) {
                changed.add(after);
            }
        }
        return changed;
    }

    /** Whether no replica claims the node's copy, and no job or removed replica can still write it. */
    private static boolean isAbandoned(ClusterState state, VolumeIndex index, LocalVolume volume, NodeId node) {
        return volume.claimsOn(node).stream().noneMatch(claim -> isInUse(state, index, claim))
                && VolumeOperations.tasks(state, volume.name(), node::equals)
                        .noneMatch(task -> VolumeMount.isOneOff(state.spec(task.spec()))
                                || (task.desired() == Desired.REMOVE && task.hasRun()));
    }

    /** As {@link #afterPlacement}, for a task that has not started. A new copy of a project's files is unwritten until its node says otherwise. */
    static List<LocalVolume> forNewTask(
            ClusterState state, VolumeIndex index, ServiceSpec spec, Slot slot, NodeId node) {
        List<LocalVolume> changed = afterPlacement(state, index, spec, slot, node);
        if (changed.isEmpty() || !Feature.OBSERVED_STORAGE.existsOn(state, node)) {
            return changed;
        }
        List<String> created = VolumeMount.of(spec, slot).stream()
                .filter(mount -> mount.files() != VolumeMount.Files.OWN
                        && !volume(state, mount).copies().containsKey(node))
                .map(VolumeMount::name)
                .toList();
        return changed.stream()
                .map(volume -> created.contains(volume.name()) ? volume.withUnwritten(node, true) : volume)
                .toList();
    }

    /**
     * Whether a replica writes to its node's disk, and constraints keep all of the volume's services off the shared
     * storage of that name. Recording any other copy would draw tasks away from the shared data.
     */
    private static boolean writesOnlyCopyInUse(
            ClusterState state,
            VolumeIndex index,
            ServiceSpec spec,
            VolumeMount mount,
            LocalVolume volume,
            NodeId node) {
        if (mount.readOnly()
                || VolumeMount.isOneOff(spec)
                || !index.sharedStorage().isLocalOn(volume, node)) {
            return false;
        }
        var sharedUse = new SharedStorageUse(state, index, volume);
        return !sharedUse.isPossibleFor(spec)
                && index.users().pinnedUsers(volume.name()).noneMatch(user -> sharedUse.isPossibleFor(user.spec()));
    }

    /**
     * Whether the volume has a recorded location or a service that writes it. Any other volume was populated outside
     * the cluster, usually on every node, and does not restrict placement.
     */
    private static boolean restrictsPlacement(LocalVolume volume, VolumeIndex index) {
        return !volume.nodes().isEmpty()
                || index.users()
                        .pinnedUsers(volume.name())
                        .anyMatch(user -> !user.mount().readOnly());
    }

    /**
     * Drops claims that are no longer needed. If a scale-down removed a slot whose data is on this node, its claim is
     * dropped, because the new replica takes over that copy. Claims of removed services are dropped when the volume
     * reaches its limit of claims.
     */
    private static LocalVolume withoutUnusedClaims(
            ClusterState state, VolumeIndex index, LocalVolume volume, ServiceSpec spec, NodeId node) {
        var claimIsInUse = claimIsInUse(state, index, spec);
        var remaining = volume.claimsOn(node).stream()
                .filter(claim -> claim.service().equals(spec.name()) && !claimIsInUse.test(claim))
                .findFirst()
                .map(volume::without)
                .orElse(volume);
        if (remaining.claims().size() >= Limits.VOLUME_CLAIMS) {
            var existing = index.users().names(volume.name());
            for (var claim : remaining.claims().keys().toList()) {
                remaining = existing.contains(claim.service()) ? remaining : remaining.without(claim);
            }
        }
        return remaining;
    }
}
