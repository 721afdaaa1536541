package io.stackctl.volume;

import io.stackctl.cluster.Change;
import io.stackctl.cluster.ClusterState;
import io.stackctl.cluster.Limits;
import io.stackctl.cluster.LocalVolume;
import io.stackctl.cluster.NodeId;
import io.stackctl.cluster.ReplicaFiles.Location;
import io.stackctl.cluster.Service;
import io.stackctl.cluster.Slot;
import io.stackctl.cluster.SpecKey;
import io.stackctl.cluster.Task;
import io.stackctl.cluster.reason.Advice;
import io.stackctl.cluster.reason.WaitReason;
import io.stackctl.mount.Mount;
import io.stackctl.mount.Mounts;
import io.stackctl.schedule.Constraints;
import io.stackctl.schedule.NodeLoads;
import io.stackctl.schedule.Scheduler;
import io.stackctl.spec.AnonymousVolumeName;
import io.stackctl.spec.Immutable;
import io.stackctl.spec.Mode;
import io.stackctl.spec.RunOnce;
import io.stackctl.spec.ServiceSpec;
import io.stackctl.spec.project.Colocation;
import io.stackctl.storage.VolumeRemedies;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.SortedSet;
import java.util.function.Predicate;

/**
 * Places tasks that mount node-local volumes or must share a node with other services. It places one at a time, because
 * each placement narrows the choice for the next. The location of a task's own data takes precedence over that of its
 * group of co-located services. An instance is valid for one tick or one plan: it indexes the services of the state
 * that it was created for.
 */
public final class VolumeScheduler {
    /**
     * The order in which services choose nodes. The first one decides where shared data is created, so writers precede
     * readers, and a single replica precedes many.
     */
    public static final Comparator<ServiceSpec> ORDER = Comparator.<ServiceSpec, Boolean>comparing(
                    spec -> VolumeMount.of(spec, new Slot.Replica(1)).stream().allMatch(VolumeMount::readOnly))
            .thenComparing(spec -> spec.mode() instanceof Mode.Replicated(int replicas) ? replicas : 1)
            .thenComparing(ServiceSpec::name);

    /** The result for one task. */
    public sealed interface Decision {
        /** {@code records} are the volume location changes, which must be committed together with the placement. */
        record Placed(NodeId node, List<Change> records) implements Decision {}

        record Waiting(WaitReason waitReason) implements Decision {}
    }

    /**
     * The node on which a slot's earlier task has left files without a volume record.
     *
     * @param reasonToStay why the task waits for that node; if empty, it only prefers the node
     */
    public record Home(NodeId node, Optional<Advice> reasonToStay) {}

    private final VolumeIndex index;
    private final GroupAffinity groups;

    public VolumeScheduler(ClusterState state) {
        this.index = new VolumeIndex(state);
        this.groups = new GroupAffinity(index);
    }

    /** The first of the host paths that holds its replica. Removing a node, or excluding it with a constraint, gives its files up. */
    public static Optional<Location> holding(ClusterState state, ServiceSpec spec, List<Location> locations) {
        return locations.stream()
                .filter(location -> state.nodes()
                        .get(location.node())
                        .filter(Constraints.all(spec.placement().constraints()))
                        .isPresent())
                .findFirst();
    }

    /** The service of that name, unless it is being removed. */
    public Optional<Service> service(String name) {
        return index.service(name);
    }

    /** Whether the service exists, and is not waiting to be pruned. */
    public boolean isRetained(String name) {
        return index.isRetained(name);
    }

    /** Whether the tasks of a service with this spec are placed together with other services. */
    public boolean isGrouped(ClusterState state, ServiceSpec spec) {
        return (Colocation.hasPeers(spec) || RunOnce.source(spec).isPresent())
                && ServiceGroup.of(state, index, spec).isPresent();
    }

    /**
     * Whether the task has to move to the node of its service's group. False if the move would separate the task from
     * its data.
     */
    public boolean isSeparatedFromGroup(ClusterState state, Task task) {
        var spec = currentSpec(state, task.spec());
        return Colocation.hasPeers(spec) && groups.isSeparatedFromGroup(state, spec, task);
    }

    /** Why the service's group cannot run on one node; empty if it can. */
    public Optional<String> whyGroupCannotShareNode(ClusterState state, ServiceSpec spec) {
        return groups.whyNoCommonNode(state, spec, false);
    }

    /** Why the services that share namespaces with the service cannot run on one node; empty if they can. */
    public Optional<String> whyNamespacesCannotShareNode(ClusterState state, ServiceSpec spec) {
        return groups.whyNoCommonNode(state, spec, true);
    }

    /** The service's current spec, which determines the group even for a task of an earlier spec. */
    private static ServiceSpec currentSpec(ClusterState state, SpecKey key) {
        return state.spec(state.services().get(key.service()).map(Service::spec).orElse(key));
    }

    public VolumeAffinity.Nodes allowed(ClusterState state, ServiceSpec spec, Slot slot) {
        return new VolumeAffinity(state, index, spec, slot).nodes();
    }

    /** The node of the slot's next task, if there is no choice. */
    public Optional<NodeId> onlyNode(ClusterState state, ServiceSpec spec, Slot slot) {
        if (slot instanceof Slot.OnNode(var node)) {
            return Optional.of(node);
        }
        return allowed(state, spec, slot) instanceof VolumeAffinity.Nodes.Only(var nodes, var _) && nodes.size() == 1
                ? Optional.of(nodes.first())
                : groups.of(state, spec).flatMap(GroupAffinity::node);
    }

    /** Chooses the node of the slot's task, and adds the task to the loads. */
    public Decision place(ClusterState state, NodeLoads loads, SpecKey key, Slot slot) {
        return place(state, loads, key, slot, Optional.empty());
    }

    /** The slot's recorded volumes take precedence over {@code home}, and its group over a home that it only prefers. */
    public Decision place(ClusterState state, NodeLoads loads, SpecKey key, Slot slot, Optional<Home> home) {
        var spec = state.spec(key);
        var allowed = allowed(state, spec, slot);
        var blocker = transferReason(state, spec, slot, allowed)
                .or(() -> limitReason(state, spec, slot))
                .or(() -> staleCopyReason(state, spec, slot));
        if (blocker.isPresent()) {
            return new Decision.Waiting(blocker.get());
        }
        var group = groups.of(state, currentSpec(state, key));
        var groupNodes = group.map(located -> groups.nodes(state, loads, located))
                .flatMap(nodes -> allowedByVolumes(nodes, allowed))
                .filter(_ -> allowed instanceof VolumeAffinity.Nodes.Only
                        || home.flatMap(Home::reasonToStay).isEmpty());
        if (groupNodes.isPresent()) {
            Predicate<NodeId> suits = id -> groupNodes.get().contains(id) && !hasWrongCopy(state, spec, slot, id);
            var chosen = home.flatMap(preferred -> Scheduler.placeOne(loads, key, suits.and(preferred.node()::equals)))
                    .or(() -> Scheduler.placeOne(loads, key, suits))
                    .or(() -> Scheduler.placeOne(
                            loads, key, id -> groupNodes.get().contains(id)));
            if (chosen.isPresent()) {
                groups.recordPlacement(group.orElseThrow(), chosen.get());
                return new Decision.Placed(chosen.get(), placement(state, spec, slot, chosen.get()));
            }
            return new Decision.Waiting(
                    allowed instanceof VolumeAffinity.Nodes.Only
                            ? pendingReason(state, loads, key, slot, allowed)
                            : groups.pendingReason(state, loads, key, group.orElseThrow()));
        }
        if (home.isPresent()
                && (allowed instanceof VolumeAffinity.Nodes.Any || allowed instanceof VolumeAffinity.Nodes.Preferred)) {
            Optional<Advice> reason = home.get().reasonToStay();
            NodeId wanted = home.get().node();
            boolean suits = reason.isPresent()
                    || (!hasWrongCopy(state, spec, slot, wanted)
                            && !(allowed instanceof VolumeAffinity.Nodes.Preferred(var nodes)
                                    && !nodes.contains(wanted)));
            if (suits && Scheduler.placeOne(loads, key, wanted::equals).isPresent()) {
                return new Decision.Placed(wanted, placement(state, spec, slot, wanted));
            }
            if (reason.isPresent()) {
                return new Decision.Waiting(new WaitReason.Volume(reason.get()));
            }
        }
        var node = switch (allowed) {
            case VolumeAffinity.Nodes.Any _ ->
                Scheduler.placeOne(loads, key, id -> matchesSlot(slot, id) && !hasWrongCopy(state, spec, slot, id))
                        .or(() -> Scheduler.placeOne(loads, key, id -> matchesSlot(slot, id)));
            case VolumeAffinity.Nodes.Preferred(var nodes) ->
                Scheduler.placeOne(loads, key, id -> nodes.contains(id) && !hasWrongCopy(state, spec, slot, id))
                        .or(() -> Scheduler.placeOne(
                                loads, key, id -> nodes.contains(id) && !hasWrongStorage(state, spec, slot, id)))
                        .or(() -> Scheduler.placeOne(loads, key, id -> !hasWrongCopy(state, spec, slot, id)))
                        .or(() -> Scheduler.placeOne(loads, key, id -> nodes.contains(id)))
                        .or(() -> Scheduler.placeOne(loads, key, _ -> true));
            case VolumeAffinity.Nodes.Only(var nodes, var _) ->
                Scheduler.placeOne(loads, key, id -> nodes.contains(id));
            case VolumeAffinity.Nodes.Split _ -> Optional.<NodeId>empty();
        };
        return node.<Decision>map(id -> new Decision.Placed(id, placement(state, spec, slot, id)))
                .orElseGet(() -> new Decision.Waiting(pendingReason(state, loads, key, slot, allowed)));
    }

    /** Those of a group's nodes that the task's volumes allow; empty if its data is elsewhere. */
    private static Optional<SortedSet<NodeId>> allowedByVolumes(SortedSet<NodeId> group, VolumeAffinity.Nodes allowed) {
        return switch (allowed) {
            case VolumeAffinity.Nodes.Any _, VolumeAffinity.Nodes.Preferred _ -> Optional.of(group);
            case VolumeAffinity.Nodes.Only(var nodes, var _) ->
                Optional.of(Immutable.sorted(nodes.stream()
                                .filter(node -> group.contains(node))
                                .toList()))
                        .filter(common -> !common.isEmpty());
            case VolumeAffinity.Nodes.Split _ -> Optional.empty();
        };
    }

    /**
     * Whether the node would give the task other data than intended: an outdated copy, shared storage in place of a
     * local volume, or a local volume in place of shared storage. A task that has a choice avoids such nodes.
     */
    private boolean hasWrongCopy(ClusterState state, ServiceSpec spec, Slot slot, NodeId node) {
        return hasWrongStorage(state, spec, slot, node)
                || VolumeRecords.pinningMounts(state, index, spec, slot).stream()
                        .map(mount -> VolumeRecords.volume(state, mount))
                        .anyMatch(volume -> volume.copies().containsKey(node) && !volume.isOn(node));
    }

    private boolean hasWrongStorage(ClusterState state, ServiceSpec spec, Slot slot, NodeId node) {
        for (VolumeMount mount : VolumeRecords.recordableMounts(state, index, spec, slot)) {
            LocalVolume volume = VolumeRecords.volume(state, mount);
            boolean local = index.sharedStorage().isLocalOn(volume, node);
            boolean wrong = index.sharedStorage().isShared(volume) ? local && !mount.readOnly() : !local;
            if (wrong) {
                return true;
            }
        }
        return false;
    }

    private static boolean matchesSlot(Slot slot, NodeId node) {
        return !(slot instanceof Slot.OnNode(var slotNode)) || slotNode.equals(node);
    }

    /** The changes that record the slot's volumes on the node; empty if they are recorded already. */
    public List<Change> records(ClusterState state, ServiceSpec spec, Slot slot, NodeId node) {
        return VolumeRecords.afterPlacement(state, index, spec, slot, node).stream()
                .<Change>map(Change.PutVolume::new)
                .toList();
    }

    private List<Change> placement(ClusterState state, ServiceSpec spec, Slot slot, NodeId node) {
        return VolumeRecords.forNewTask(state, index, spec, slot, node).stream()
                .<Change>map(Change.PutVolume::new)
                .toList();
    }

    private static WaitReason pendingReason(
            ClusterState state, NodeLoads loads, SpecKey key, Slot slot, VolumeAffinity.Nodes allowed) {
        return switch (allowed) {
            case VolumeAffinity.Nodes.Any _, VolumeAffinity.Nodes.Preferred _ ->
                new WaitReason.Unschedulable(Scheduler.whyNot(
                        loads, key, slot instanceof Slot.OnNode(var node) ? Optional.of(node) : Optional.empty()));
            case VolumeAffinity.Nodes.Only(var nodes, var volume) ->
                new WaitReason.Volume(withLabelRemedy(
                        state.spec(key),
                        volume,
                        VolumeReasons.nodeUnavailable(
                                state,
                                volume,
                                nodes.first(),
                                Scheduler.whyNot(loads, key, Optional.of(nodes.first())))));
            case VolumeAffinity.Nodes.Split(var volumes) -> new WaitReason.Volume(VolumeReasons.split(state, volumes));
        };
    }

    /** An anonymous volume or a project's files may be only a cache. The label comes last, because it gives up data. */
    private static Advice withLabelRemedy(ServiceSpec spec, String volume, Advice advice) {
        if (advice.remedy().isEmpty()) {
            return advice;
        }
        if (Mounts.of(spec).stream()
                .anyMatch(mount ->
                        mount.place() == Mount.Place.PROJECT && mount.source().equals(volume))) {
            return advice.followedBy(
                    "; otherwise add :ro to every bind of it, or " + VolumeRemedies.markDisposable(spec));
        }
        return AnonymousVolumeName.parse(spec.name(), volume).isPresent()
                ? advice.followedBy("; for a cache, " + VolumeRemedies.markDisposable(spec))
                : advice;
    }

    /**
     * Why the task must wait for a volume transfer or restore; empty if it need not. Only tasks that could be placed on
     * the source or target node wait.
     */
    private static Optional<WaitReason> transferReason(
            ClusterState state, ServiceSpec spec, Slot slot, VolumeAffinity.Nodes allowed) {
        for (var mount : VolumeMount.of(spec, slot)) {
            var volume = state.volumes().get(mount.name()).orElseGet(() -> LocalVolume.named(mount.name()));
            for (var restore : volume.restores()) {
                if (mayUse(node -> volume.blocks(restore, node), slot, allowed)) {
                    return Optional.of(restoreReason(mount.name(), restore));
                }
            }
            var transfer = volume.transfer();
            if (transfer.isPresent() && mayUse(transfer.get()::involves, slot, allowed)) {
                return Optional.of(new WaitReason.Volume(
                        Advice.of(VolumeReasons.transferInProgress(state, mount.name(), transfer.get())), true));
            }
        }
        return Optional.empty();
    }

    /** A restore without a snapshot never runs. It only holds the volume until a user abandons the data. */
    private static WaitReason restoreReason(String volume, LocalVolume.Restore restore) {
        Advice explanation = VolumeReasons.restoreInProgress(volume, restore);
        return restore.snapshot().isEmpty()
                ? new WaitReason.Volume(explanation)
                : new WaitReason.Restore(volume, explanation);
    }

    private static boolean mayUse(Predicate<NodeId> involved, Slot slot, VolumeAffinity.Nodes allowed) {
        if (slot instanceof Slot.OnNode(var node)) {
            return involved.test(node);
        }
        return !(allowed instanceof VolumeAffinity.Nodes.Only(var nodes, var _))
                || nodes.stream().anyMatch(involved);
    }

    private Optional<WaitReason> staleCopyReason(ClusterState state, ServiceSpec spec, Slot slot) {
        return VolumeRecords.pinningMounts(state, index, spec, slot).stream()
                .map(mount -> new SharedStorageUse(state, index, VolumeRecords.volume(state, mount)))
                .flatMap(use -> use.waitReason(spec, slot).stream())
                .<WaitReason>map(WaitReason.Volume::new)
                .findFirst();
    }

    private Optional<WaitReason> limitReason(ClusterState state, ServiceSpec spec, Slot slot) {
        if (state.volumes().size() < Limits.VOLUMES) {
            return Optional.empty();
        }
        return VolumeRecords.pinningMounts(state, index, spec, slot).stream()
                .filter(mount -> !state.volumes().contains(mount.name()))
                .findFirst()
                .map(mount -> new WaitReason.Volume(VolumeReasons.limitReached(mount.name())));
    }
}
