package io.stackctl.volume;

import io.stackctl.cluster.ClusterState;
import io.stackctl.cluster.Node;
import io.stackctl.cluster.NodeId;
import io.stackctl.cluster.Slot;
import io.stackctl.cluster.SpecKey;
import io.stackctl.cluster.Task;
import io.stackctl.cluster.reason.WaitReason;
import io.stackctl.schedule.NodeLoads;
import io.stackctl.schedule.Scheduler;
import io.stackctl.spec.RunOnce;
import io.stackctl.spec.ServiceSpec;
import io.stackctl.volume.GroupLocation.Result;
import java.util.List;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * Decides on which nodes a service may run, given the group of services that must share a node with it. An instance is
 * valid for one tick or one plan.
 */
final class GroupAffinity {
    private static final int MAX_LISTED_SERVICES = 5;

    /** A group that can run on one node, and its location. */
    record LocatedGroup(ServiceGroup group, Result location) {}

    private final VolumeIndex index;

    /**
     * The node chosen for each group's first task. It is remembered here, because planning a deploy creates no tasks
     * from which it could be read.
     */
    private final TreeMap<String, NodeId> chosen = new TreeMap<>();

    private final TreeMap<String, Result> cached = new TreeMap<>();
    private @Nullable ClusterState cachedFor;

    GroupAffinity(VolumeIndex index) {
        this.index = index;
    }

    /**
     * The service's group and its location. If the whole group cannot run on one node, only the services that share
     * Linux namespaces stay together.
     */
    Optional<LocatedGroup> of(ClusterState state, ServiceSpec spec) {
        return ServiceGroup.of(state, index, spec)
                .flatMap(group ->
                        colocate(state, group).or(() -> colocate(state, group.sharingNamespaces(state, index, spec))));
    }

    private Optional<LocatedGroup> colocate(ClusterState state, ServiceGroup group) {
        if (group.members().size() < 2) {
            return Optional.empty();
        }
        var location = locate(state, group);
        var first = chosen.get(key(group));
        if (location instanceof Result.Undecided && first != null) {
            location = new Result.OnNode(first, Optional.empty());
        }
        return location instanceof Result.NoCommonNode
                ? Optional.empty()
                : Optional.of(new LocatedGroup(group, location));
    }

    @SuppressWarnings("ReferenceEquality") // The cache is valid only for the same state object.
    private Result locate(ClusterState state, ServiceGroup group) {
        if (cachedFor != state) {
            cached.clear();
            cachedFor = state;
        }
        return cached.computeIfAbsent(key(group), _ -> GroupLocation.of(state, index, group));
    }

    private static String key(ServiceGroup group) {
        return group.members().stream()
                .map(member -> member.key() + " " + member.dependent())
                .toList()
                .toString();
    }

    /**
     * The nodes for the group's next task. If possible, the first task goes where the others will fit too, and where
     * services outside the group can share its volumes.
     */
    SortedSet<NodeId> nodes(ClusterState state, NodeLoads loads, LocatedGroup located) {
        if (!(located.location() instanceof Result.Undecided(var nodes))) {
            return new TreeSet<>(node(located).stream().toList());
        }
        var tasks = new TreeMap<SpecKey, Integer>();
        located.group().members().stream()
                .filter(member -> !member.spec().mode().onEachNode())
                .forEach(member -> tasks.put(member.key(), GroupLocation.replicas(member.spec())));
        var withCapacity = new TreeSet<>(nodes);
        withCapacity.removeIf(node -> !Scheduler.fitTogether(loads, tasks, node));
        for (var member : located.group().members()) {
            if (new VolumeAffinity(state, index, member.spec(), new Slot.Replica(1)).nodes()
                    instanceof VolumeAffinity.Nodes.Preferred(var preferred)) {
                VolumeAffinity.narrow(withCapacity, node -> preferred.contains(node));
            }
        }
        return withCapacity.isEmpty() ? nodes : withCapacity;
    }

    void recordPlacement(LocatedGroup located, NodeId node) {
        chosen.putIfAbsent(key(located.group()), node);
    }

    static Optional<NodeId> node(LocatedGroup located) {
        return located.location() instanceof Result.OnNode(var node, var _) ? Optional.of(node) : Optional.empty();
    }

    /**
     * Whether the task should move to join its group: its own node is usable, but the group runs on another node or
     * will be placed on one.
     */
    boolean isSeparatedFromGroup(ClusterState state, ServiceSpec spec, Task task) {
        var currentNode = task.node().flatMap(state.nodes()::get).filter(Node::keepsTasks);
        if (currentNode.isEmpty() || VolumeMount.isOneOff(spec) || !index.isRetained(spec.name())) {
            return false;
        }
        var nodes = of(state, spec)
                .map(located -> located.location() instanceof Result.Undecided(var candidateNodes)
                        ? List.copyOf(candidateNodes)
                        : node(located).stream().toList())
                .orElse(List.of());
        return !nodes.contains(currentNode.get().id())
                && nodes.stream().flatMap(id -> state.nodes().get(id).stream()).anyMatch(Node::takesNewTasks)
                && mayLeave(state, spec, task, nodes);
    }

    /**
     * Whether the task's volumes allow any of the target nodes. If not, its replacement would be placed on the node
     * with the data again.
     */
    private boolean mayLeave(ClusterState state, ServiceSpec spec, Task task, List<NodeId> targets) {
        return switch (new VolumeAffinity(state, index, spec, task.slot()).nodes()) {
            case VolumeAffinity.Nodes.Any _, VolumeAffinity.Nodes.Preferred _ -> true;
            case VolumeAffinity.Nodes.Only(var nodes, var _) -> targets.stream().anyMatch(node -> nodes.contains(node));
            case VolumeAffinity.Nodes.Split _ -> false;
        };
    }

    /** Explains why a task of the group has no node. */
    WaitReason pendingReason(ClusterState state, NodeLoads loads, SpecKey key, LocatedGroup located) {
        var spec = state.spec(key);
        var serviceName = RunOnce.source(spec).orElse(spec.name());
        var others = list(located.group().names().stream()
                .filter(name -> !name.equals(serviceName))
                .toList());
        if (!(located.location() instanceof Result.OnNode(var node, var volume))) {
            return new WaitReason.Unschedulable(
                    "must share a node with " + others + ", but no node can run all of them now");
        }
        var rejection = Scheduler.whyNot(loads, key, Optional.of(node));
        if (volume.isPresent() && !VolumeReasons.isNew(state, volume.get())) {
            return new WaitReason.Volume(VolumeReasons.nodeUnavailable(state, volume.get(), node, rejection)
                    .followedBy(" (the service shares its node with " + others + ")"));
        }
        return new WaitReason.Unschedulable(
                "must share node " + VolumeReasons.name(state, node) + " with " + others + ": " + rejection);
    }

    /** Why the service's group, or the part of it that shares namespaces, cannot run on one node; empty if it can. */
    Optional<String> whyNoCommonNode(ClusterState state, ServiceSpec spec, boolean namespacesOnly) {
        return ServiceGroup.of(state, index, spec)
                .map(group -> namespacesOnly ? group.sharingNamespaces(state, index, spec) : group)
                .filter(group -> group.members().size() > 1)
                .flatMap(group -> locate(state, group) instanceof Result.NoCommonNode(var reason)
                        ? Optional.of("services " + list(group.names())
                                + " need the same node, but cannot be placed together: " + reason.get())
                        : Optional.empty());
    }

    private static String list(List<String> names) {
        int more = names.size() - MAX_LISTED_SERVICES;
        return String.join(", ", names.subList(0, Math.min(names.size(), MAX_LISTED_SERVICES)))
                + (more > 0 ? " and " + more + " more" : "");
    }
}
