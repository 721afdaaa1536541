package io.stackctl.volume;

import io.stackctl.cluster.ClusterState;
import io.stackctl.cluster.LocalVolume;
import io.stackctl.cluster.LocalVolume.Claim;
import io.stackctl.cluster.Node;
import io.stackctl.cluster.NodeId;
import io.stackctl.cluster.Slot;
import io.stackctl.cluster.Task;
import io.stackctl.mount.Mounts;
import io.stackctl.schedule.Constraints;
import io.stackctl.spec.DataDirectory;
import io.stackctl.spec.Immutable;
import io.stackctl.spec.MountSpec;
import io.stackctl.spec.PortSpec;
import io.stackctl.spec.RunOnce;
import io.stackctl.spec.ServiceSpec;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Decides on which nodes a slot's task may run, given where its volumes are. */
public final class VolumeAffinity {
    /** The nodes on which the task may run. */
    public sealed interface Nodes {
        /** No data exists yet, or none that the task needs. */
        record Any() implements Nodes {}

        /**
         * On these nodes, the task runs with the other services that use the volume. If it fits on none of them, it
         * runs elsewhere with a separate copy of the volume.
         */
        record Preferred(SortedSet<NodeId> nodes) implements Nodes {}

        /**
         * These nodes have the data of {@code volume}, and of the task's other volumes. If a new volume replaces a
         * writable upload, these are the nodes that hold that upload.
         */
        record Only(SortedSet<NodeId> nodes, String volume) implements Nodes {}

        /** No node has all of the task's volumes. */
        record Split(List<LocalVolume> volumes) implements Nodes {}
    }

    private final ClusterState state;
    private final VolumeIndex index;
    private final ServiceSpec spec;
    private final Slot slot;
    private final Predicate<Node> allowed;
    private final List<VolumeMount> mounts;
    private final List<LocalVolume> locatedVolumes;
    private final Claim claim;
    private final ProjectCopies projectCopies;

    VolumeAffinity(ClusterState state, VolumeIndex index, ServiceSpec spec, Slot slot) {
        this.state = state;
        this.index = index;
        this.spec = spec;
        this.slot = slot;
        this.allowed = Constraints.all(spec.placement().constraints());
        this.mounts = VolumeRecords.pinningMounts(state, index, spec, slot);
        this.projectCopies = new ProjectCopies(state, index, spec, slot, mounts);
        this.locatedVolumes = mounts.stream()
                .flatMap(mount -> state.volumes().get(mount.name()).stream())
                .filter(volume -> !nodesWithData(volume).isEmpty())
                .toList();
        this.claim = VolumeRecords.claim(spec, slot);
    }

    Nodes nodes() {
        if (mounts.isEmpty()) {
            return new Nodes.Any();
        }
        Optional<NodeId> upload = projectCopies.nodeOfUpload();
        if (upload.isPresent()) {
            return new Nodes.Only(
                    Immutable.sorted(List.of(upload.get())), mounts.getFirst().name());
        }
        var claimed = locatedVolumes.stream()
                .filter(volume -> claimedNode(volume).isPresent())
                .toList();
        return claimed.isEmpty() ? nodesForUnclaimedSlot() : nodesForClaimedSlot(claimed);
    }

    private Nodes nodesForClaimedSlot(List<LocalVolume> claimed) {
        var node = claimedNode(claimed.getFirst()).orElseThrow();
        for (var volume : locatedVolumes) {
            boolean available = claimedNode(volume)
                    .map(node::equals)
                    .orElseGet(() -> volume.isOn(node)
                            || getsOwnCopy(volume)
                            || projectCopies.spreads(volume)
                            || hasAnotherReplicaWith(volume));
            if (!available) {
                return new Nodes.Split(List.of(claimed.getFirst(), volume));
            }
        }
        return new Nodes.Only(
                Immutable.sorted(List.of(node)), claimed.getFirst().name());
    }

    private Nodes nodesForUnclaimedSlot() {
        var needed =
                locatedVolumes.stream().filter(volume -> !getsOwnCopy(volume)).toList();
        if (needed.isEmpty()) {
            return locatedVolumes.isEmpty() ? nodesForNewVolumes() : nodesForSeparateCopy();
        }
        var otherReplicas = otherReplicasPerNode();
        var nodesWithData = nodesWithData(needed.getFirst());
        needed.forEach(volume -> nodesWithData.retainAll(nodesWithData(volume)));
        if (nodesWithData.isEmpty()) {
            return otherReplicas.isEmpty() ? nodesForSplitVolumes(needed) : new Nodes.Any();
        }
        var name = needed.getFirst().name();
        narrow(nodesWithData, this::allows);
        if (otherReplicas.isEmpty()) {
            return new Nodes.Only(Immutable.sorted(List.of(primaryCopyNode(needed.getFirst(), nodesWithData))), name);
        }
        // An additional replica may go to another node, unless it needs data that it shares with another service.
        var nodesSharedWithOtherServices = nodesSharedWithOtherServices(needed);
        if (nodesSharedWithOtherServices.isEmpty() && !replicasShareData()) {
            inheritedNode(needed.getFirst())
                    .filter(node -> nodesWithData.contains(node))
                    .ifPresent(node -> nodesSharedWithOtherServices.add(node));
        }
        int maxPerNode = nodesSharedWithOtherServices.isEmpty() && hasWritableMount() && !replicasShareData()
                ? 1
                : replicasPerNode();
        narrow(nodesWithData, node -> nodesSharedWithOtherServices.contains(node));
        var nodes = withFewerReplicas(nodesWithData, otherReplicas, maxPerNode);
        if (nodes.isEmpty()) {
            // Every existing copy has its replica. A new copy would hide data from the services that have no claim.
            nodes = withFewerReplicas(nodesExpectedForSharers(needed, nodesWithData), otherReplicas, replicasPerNode());
        }
        if (nodes.isEmpty()) {
            return new Nodes.Any();
        }
        boolean mayNotFit = !spec.resources().reservation().isNone()
                && nodes.stream()
                        .allMatch(node -> state.nodes()
                                .get(node)
                                .filter(Node::takesNewTasks)
                                .isPresent());
        return mayNotFit ? new Nodes.Preferred(nodes) : new Nodes.Only(nodes, name);
    }

    /** Those of the nodes that the constraints allow, and that have fewer replicas than the limit. */
    private SortedSet<NodeId> withFewerReplicas(
            SortedSet<NodeId> nodes, SortedMap<NodeId, Integer> replicas, int limit) {
        var remaining = new TreeSet<>(nodes);
        remaining.removeIf(node -> replicas.getOrDefault(node, 0) >= limit || !allows(node));
        return remaining;
    }

    /**
     * The copies that the other services of these volumes would choose. Claims do not show this for a job, or for a
     * service that is placed later.
     */
    private SortedSet<NodeId> nodesExpectedForSharers(List<LocalVolume> volumes, SortedSet<NodeId> nodesWithData) {
        var nodes = new TreeSet<NodeId>();
        for (var volume : volumes) {
            for (var sharer : sharers(List.of(volume.name()))) {
                var usable = new TreeSet<>(nodesWithData);
                usable.removeIf(allowedFor(sharer).negate());
                if (!usable.isEmpty()) {
                    nodes.add(primaryCopyNode(volume, usable));
                }
            }
        }
        return nodes;
    }

    /**
     * The other services that mount the volumes. This includes those that a pre-deploy command still holds back, but
     * not those that wait to be pruned.
     */
    private List<ServiceSpec> sharers(Collection<String> volumes) {
        return volumes.stream()
                .flatMap(index.users()::pinnedUsers)
                .map(VolumeUsers.User::spec)
                .filter(other -> !isThisService(other.name()))
                .filter(other -> index.service(other.name()).isEmpty() || index.isRetained(other.name()))
                .toList();
    }

    private Predicate<NodeId> allowedFor(ServiceSpec service) {
        var constraints = Constraints.all(service.placement().constraints());
        return node -> state.nodes().get(node).map(constraints::test).orElse(true);
    }

    /** The node of this slot's data under the name that the service had before a rename. */
    private Optional<NodeId> inheritedNode(LocalVolume volume) {
        return volume.claims()
                .keys()
                .filter(other -> other.slot() == claim.slot()
                        && !isThisService(other.service())
                        && !index.isRetained(other.service()))
                .max(Comparator.comparing(
                        other -> index.service(other.service()).isPresent()))
                .flatMap(volume.claims()::get);
    }

    /**
     * The node of the copy to use when the volume has several: preferably the copy of the first replica of a service
     * that writes it.
     */
    private NodeId primaryCopyNode(LocalVolume volume, SortedSet<NodeId> nodesWithData) {
        var writers = index.users()
                .pinnedUsers(volume.name())
                .filter(user -> !user.mount().readOnly())
                .map(user -> user.spec().name())
                .toList();
        return volume.claims()
                .keys()
                .sorted(Comparator.comparing((Claim other) -> !writers.contains(other.service()))
                        .thenComparingInt(Claim::slot))
                .flatMap(other -> volume.claims().get(other).stream())
                .filter(node -> nodesWithData.contains(node))
                .findFirst()
                .orElse(nodesWithData.first());
    }

    /**
     * The nodes for a task whose volumes do not exist yet. Prefers nodes that satisfy the constraints of every service
     * that shares volumes with this task, directly or indirectly.
     */
    private Nodes nodesForNewVolumes() {
        var volumes =
                index.users().connected(mounts.stream().map(VolumeMount::name).toList());
        var common = commonNodes(volumes);
        for (var name : volumes) {
            state.volumes()
                    .get(name)
                    .ifPresent(volume ->
                            narrow(common, node -> volume.hasDataOn(node) && !projectCopies.mayLeave(volume, node)));
        }
        // If no node satisfies the constraints of all the services, each gets a separate volume. Then only this
        // service's writable uploads count.
        var others = index.users().pinnedSpecs(volumes).filter(_ -> !common.isEmpty());
        var copies = UploadCopies.tasks(state, index, Stream.concat(Stream.of(spec), others));
        var live = copies.stream()
                .filter(task -> task.occupiesSlot() && task.alive() && !allSpread())
                .flatMap(task -> task.node().stream())
                .toList();
        if (!live.isEmpty()) {
            var node = live.stream()
                    .filter(id -> common.isEmpty() ? allows(id) : common.contains(id))
                    .findFirst()
                    .orElse(live.getFirst());
            return new Nodes.Only(
                    Immutable.sorted(List.of(node)), mounts.getFirst().name());
        }
        copies.stream()
                .filter(task -> !allSpread() || task.slot().equals(slot))
                .findFirst()
                .flatMap(Task::node)
                .ifPresent(node -> narrow(common, node::equals));
        if (common.isEmpty()) {
            return nodesForSeparateCopy();
        }
        // A service that must share a node with others can only run where their constraints allow it too.
        sharers(volumes).stream()
                .flatMap(sharer -> ServiceGroup.of(state, index, sharer).stream())
                .flatMap(group -> group.members().stream())
                .forEach(member -> narrow(common, allowedFor(member.spec())));
        projectCopies.narrow(common);
        return common.size() == state.nodes().size() ? new Nodes.Any() : new Nodes.Preferred(common);
    }

    private boolean allSpread() {
        return mounts.stream().allMatch(mount -> mount.files() == VolumeMount.Files.SPREAD);
    }

    /** The nodes for a new copy that cannot serve every service. Prefers those on which it serves some of them. */
    private Nodes nodesForSeparateCopy() {
        var nodes = new TreeSet<NodeId>();
        state.nodes().values().filter(allowed).forEach(node -> nodes.add(node.id()));
        int allowedNodes = nodes.size();
        sharers(mounts.stream().map(VolumeMount::name).toList()).forEach(sharer -> narrow(nodes, allowedFor(sharer)));
        projectCopies.narrow(nodes);
        return nodes.size() == allowedNodes ? new Nodes.Any() : new Nodes.Preferred(nodes);
    }

    /**
     * Handles volumes that are on different nodes. If no node satisfies the constraints of all the services that mount
     * them, no move could bring the volumes together, so the task follows its first volume.
     */
    private Nodes nodesForSplitVolumes(List<LocalVolume> needed) {
        if (!commonNodes(needed.stream().map(LocalVolume::name).toList()).isEmpty()) {
            return new Nodes.Split(needed);
        }
        return new Nodes.Only(
                nodesWithData(needed.getFirst()), needed.getFirst().name());
    }

    private SortedSet<NodeId> commonNodes(Collection<String> volumes) {
        var constraints = Constraints.all(index.users()
                .pinnedSpecs(volumes)
                .flatMap(user -> user.placement().constraints().stream())
                .distinct()
                .toList());
        var nodes = new TreeSet<NodeId>();
        state.nodes().values().filter(constraints).forEach(node -> nodes.add(node.id()));
        return nodes;
    }

    /**
     * Whether this service gets a separate copy of the volume: no node satisfies both its constraints and those of
     * another service that mounts the volume, so moving the volume could not serve both.
     */
    private boolean getsOwnCopy(LocalVolume volume) {
        return nodesWithData(volume).stream().noneMatch(this::allows)
                && index.users()
                        .pinnedUsers(volume.name())
                        .filter(user -> !isThisService(user.spec().name()))
                        .anyMatch(user -> state.nodes()
                                .values()
                                .noneMatch(allowed.and(
                                        Constraints.all(user.spec().placement().constraints()))));
    }

    private boolean hasAnotherReplicaWith(LocalVolume volume) {
        return otherReplicasPerNode().keySet().stream().anyMatch(volume::isOn);
    }

    /**
     * The node of this slot's data. A pre-deploy or {@code stackctl run} task uses the data of its service's first
     * replica.
     */
    private Optional<NodeId> claimedNode(LocalVolume volume) {
        var ownClaim = RunOnce.source(spec).isPresent()
                ? volume.claims()
                        .keys()
                        .filter(other -> isThisService(other.service()))
                        .findFirst()
                : Optional.of(claim).filter(_ -> !VolumeMount.isOneOff(spec));
        return ownClaim.flatMap(volume.claims()::get).filter(node -> !mayLeave(volume, node));
    }

    /** How many other replicas of this service have their data on each node. */
    private SortedMap<NodeId, Integer> otherReplicasPerNode() {
        var counts = new TreeMap<NodeId, Integer>();
        if (VolumeMount.isOneOff(spec)) {
            return counts;
        }
        var slots = new TreeMap<Claim, NodeId>();
        var inUse = VolumeRecords.claimIsInUse(state, index, spec);
        for (var volume : locatedVolumes) {
            volume.claims().forEach((other, node) -> {
                if (isThisService(other.service()) && !other.equals(claim) && inUse.test(other)) {
                    slots.put(other, node);
                }
            });
        }
        slots.values().forEach(node -> counts.merge(node, 1, Integer::sum));
        return counts;
    }

    /**
     * The nodes where other services have their data in these volumes. Services that wait to be pruned do not count.
     */
    private SortedSet<NodeId> nodesSharedWithOtherServices(List<LocalVolume> volumes) {
        var nodes = new TreeSet<NodeId>();
        for (var volume : volumes) {
            index.users()
                    .pinnedUsers(volume.name())
                    .filter(user -> !isThisService(user.spec().name())
                            && index.isRetained(user.spec().name()))
                    .forEach(user -> {
                        var inUse = VolumeRecords.claimIsInUse(state, index, user.spec());
                        volume.claims().forEach((other, node) -> {
                            if (other.service().equals(user.spec().name()) && inUse.test(other)) {
                                nodes.add(node);
                            }
                        });
                    });
        }
        return nodes;
    }

    private int replicasPerNode() {
        if (spec.ports().stream()
                .anyMatch(port -> port.mode() == PortSpec.PublishMode.HOST
                        && port.published().isPresent())) {
            return 1;
        }
        int maxPerNode = spec.placement().maxReplicasPerNode();
        return maxPerNode == 0 ? Integer.MAX_VALUE : maxPerNode;
    }

    private boolean replicasShareData() {
        return mounts.stream().anyMatch(mount -> mount.files() != VolumeMount.Files.OWN)
                || spec.container().mounts().stream()
                        .anyMatch(mount -> mount instanceof MountSpec.Volume volume
                                && volume.shared()
                                && Mounts.of(spec, mount).isOnNodeDisk())
                || !DataDirectory.of(spec).isEmpty();
    }

    private boolean hasWritableMount() {
        return mounts.stream().anyMatch(mount -> !mount.readOnly());
    }

    private boolean isThisService(String service) {
        return service.equals(claim.service());
    }

    /**
     * Whether the service's constraints allow the node. True for a removed node, whose data still counts until an
     * operator runs {@code stackctl volume forget}.
     */
    private boolean allows(NodeId node) {
        return state.nodes().get(node).map(allowed::test).orElse(true);
    }

    private SortedSet<NodeId> nodesWithData(LocalVolume volume) {
        var nodes = volume.nodes();
        nodes.removeIf(node -> mayLeave(volume, node));
        return nodes;
    }

    private boolean mayLeave(LocalVolume volume, NodeId node) {
        return VolumeRecords.failsOver(state, volume, node) || projectCopies.mayLeave(volume, node);
    }

    /** Reduces the set to the preferred nodes. Leaves it unchanged if it contains none. */
    static void narrow(SortedSet<NodeId> nodes, Predicate<NodeId> preferred) {
        if (nodes.stream().anyMatch(preferred)) {
            nodes.removeIf(preferred.negate());
        }
    }
}
