package io.stackctl.volume;

import io.stackctl.cluster.ClusterState;
import io.stackctl.cluster.Node;
import io.stackctl.cluster.NodeId;
import io.stackctl.cluster.Slot;
import io.stackctl.cluster.Task;
import io.stackctl.mount.HostFiles;
import io.stackctl.mount.Mount;
import io.stackctl.mount.Mounts;
import io.stackctl.schedule.Constraints;
import io.stackctl.schedule.SlotTasks;
import io.stackctl.schedule.Slots;
import io.stackctl.spec.AnonymousVolumes;
import io.stackctl.spec.DataDirectory;
import io.stackctl.spec.Mode;
import io.stackctl.spec.PortSpec;
import io.stackctl.spec.ServiceSpec;
import io.stackctl.spec.project.Colocation;
import io.stackctl.storage.VolumeRemedies;
import io.stackctl.volume.ServiceGroup.Member;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.function.ToLongFunction;
import java.util.stream.Stream;

/*
 * A group's node is not stored in the cluster state. It is derived as the node that has the members' data, or else the
 * node with most of their tasks. Tasks move only toward that node, so the choice is stable, and every leader makes the
 * same one.
 */
/** Decides on which node a group of co-located services runs. */
final class GroupLocation {
    /** The decision. */
    sealed interface Result {
        /** {@code volume}: a member's volume that ties the group to the node. */
        record OnNode(NodeId node, Optional<String> volume) implements Result {}

        /** No node has been chosen yet: the group has no task on any of the {@code nodes} that could run it. */
        record Undecided(SortedSet<NodeId> nodes) implements Result {}

        /**
         * No node can run the whole group. {@code reason} includes the remedy. It is computed on demand, because
         * checking a move locates the group again.
         */
        record NoCommonNode(Supplier<String> reason) implements Result {}
    }

    /** The nodes that a member's task must not leave, because of a volume or of something that the cluster cannot move. */
    private record NodePin(String service, SortedSet<NodeId> nodes, Optional<String> volume) {}

    /** Trying a move reads all tasks. */
    private static final int MAX_TRIED_COPIES = 3;

    private final ClusterState state;
    private final VolumeIndex index;
    private final List<Member> members;

    /**
     * The members that run on one node. Global services are excluded: only their constraints limit the choice of node.
     */
    private final List<Member> singleNodeMembers;

    private GroupLocation(ClusterState state, VolumeIndex index, ServiceGroup group) {
        this.state = state;
        this.index = index;
        this.members = group.members();
        this.singleNodeMembers = members.stream()
                .filter(member -> !member.spec().mode().onEachNode())
                .toList();
    }

    static Result of(ClusterState state, VolumeIndex index, ServiceGroup group) {
        return new GroupLocation(state, index, group).locate();
    }

    private Result locate() {
        var conflicting = singleNodeMembers.stream()
                .filter(member -> needsSeveralNodes(member.spec()))
                .findFirst();
        if (conflicting.isPresent()) {
            return new Result.NoCommonNode(
                    () -> "the replicas of " + conflicting.get().name()
                            + " cannot share a node, because of max_replicas_per_node or a host-mode port; run fewer replicas");
        }
        var allowed = state.nodes()
                .values()
                .filter(Constraints.all(members.stream()
                        .flatMap(member -> member.spec().placement().constraints().stream())
                        .distinct()
                        .toList()))
                .toList();
        if (allowed.isEmpty()) {
            return new Result.NoCommonNode(
                    () ->
                            "no node satisfies all of their placement constraints; change the constraints or the nodes' labels");
        }
        var nodes = new TreeSet<NodeId>();
        allowed.stream().filter(this::isLargeEnough).forEach(node -> nodes.add(node.id()));
        if (nodes.isEmpty()) {
            return new Result.NoCommonNode(
                    () -> "no node is large enough for all of their reservations; lower the reservations");
        }
        var pins = singleNodeMembers.stream().flatMap(this::pins).toList();
        return pins.isEmpty() ? withMostTasks(nodes) : locateByPins(pins, nodes);
    }

    private Result locateByPins(List<NodePin> pins, SortedSet<NodeId> eligible) {
        var nodes = new TreeSet<>(pins.getFirst().nodes());
        var narrowest = pins.getFirst();
        for (var pin : pins) {
            var earlier = new TreeSet<>(nodes);
            boolean narrows = nodes.retainAll(pin.nodes());
            if (nodes.isEmpty()) {
                NodePin other = narrowest;
                return new Result.NoCommonNode(
                        () -> describe(other) + ", but " + describe(pin) + "; " + unite(other, pin, earlier, eligible));
            }
            narrowest = narrows ? pin : narrowest;
        }
        // The data of a removed node still counts until an operator runs `stackctl volume forget`.
        nodes.removeIf(node -> state.nodes().contains(node) && !eligible.contains(node));
        if (nodes.isEmpty()) {
            NodePin excluded = narrowest;
            return new Result.NoCommonNode(() -> describe(excluded)
                    + ", which their constraints or reservations exclude; change those, or "
                    + relocation(excluded, node -> eligible.contains(node)).orElseGet(() -> withoutMove(excluded)));
        }
        return new Result.OnNode(
                nodes.first(),
                pins.stream().flatMap(pin -> pin.volume().stream()).findFirst());
    }

    private Result withMostTasks(SortedSet<NodeId> nodes) {
        var counts = new TreeMap<NodeId, Integer>();
        singleNodeMembers.stream()
                .flatMap(this::placedTasks)
                .map(task -> task.node().orElseThrow())
                .filter(node -> nodes.contains(node))
                .forEach(node -> counts.merge(node, 1, Integer::sum));
        return counts.entrySet().stream()
                .max(Map.Entry.<NodeId, Integer>comparingByValue()
                        .thenComparing(Map.Entry::getKey, Comparator.reverseOrder()))
                .<Result>map(best -> new Result.OnNode(best.getKey(), Optional.empty()))
                .orElseGet(() -> new Result.Undecided(nodes));
    }

    private Stream<NodePin> pins(Member member) {
        var spec = member.spec();
        var pins = new ArrayList<NodePin>();
        if (VolumeMount.any(spec)) {
            for (var slot : slots(member)) {
                if (new VolumeAffinity(state, index, spec, slot).nodes()
                        instanceof VolumeAffinity.Nodes.Only(var nodes, var volume)) {
                    pins.add(new NodePin(member.name(), nodes, Optional.of(volume)));
                }
            }
        }
        if (pins.isEmpty()) {
            pins.addAll(hostData(member));
        }
        // A task's current node pins the group only if no data does. Once its volumes have moved, a task follows
        // them, even if it leaves devices or other data behind.
        if (pins.isEmpty()) {
            var allowed = Constraints.all(spec.placement().constraints());
            placedTasks(member)
                    .filter(task -> !member.dependent() || usesHostResources(spec) || mayHaveUnrecordedData(task))
                    .flatMap(task -> task.node().flatMap(state.nodes()::get).stream())
                    .filter(allowed)
                    .forEach(node ->
                            pins.add(new NodePin(member.name(), new TreeSet<>(List.of(node.id())), Optional.empty())));
        }
        return pins.stream();
    }

    private List<NodePin> hostData(Member member) {
        ServiceSpec spec = member.spec();
        if (!state.settings().waitsForVolumes()
                || VolumeMount.isOneOff(spec)
                || Mounts.of(spec).stream().noneMatch(Mount::isHostData)) {
            return List.of();
        }
        List<SlotTasks> places = places(member);
        return slots(member).stream()
                .map(slot -> HostFiles.inUse(
                        state,
                        spec,
                        slot,
                        places.stream()
                                .filter(place -> place.slot().equals(slot))
                                .flatMap(place -> place.tasks().stream())
                                .toList()))
                .flatMap(locations -> VolumeScheduler.holding(state, spec, locations).stream())
                .map(files -> new NodePin(member.name(), new TreeSet<>(List.of(files.node())), Optional.empty()))
                .toList();
    }

    private List<Slot> slots(Member member) {
        if (VolumeMount.isOneOff(member.spec())) {
            return List.of(new Slot.Replica(1));
        }
        var slots = Slots.of(member.spec(), places(member), state.nodes());
        return Stream.concat(slots.kept().stream().map(SlotTasks::slot), slots.missing().stream())
                .toList();
    }

    /** For each slot with a live task, the newest task that has a node, unless that node is lost or drained. */
    private Stream<Task> placedTasks(Member member) {
        return places(member).stream()
                .filter(slotTasks -> slotTasks.occupants().stream().anyMatch(Task::alive))
                .flatMap(slotTasks -> Stream.concat(
                                slotTasks.occupants().reversed().stream(), slotTasks.tasks().reversed().stream())
                        .filter(task -> task.node().isPresent())
                        .limit(1))
                .filter(task -> task.node()
                        .flatMap(state.nodes()::get)
                        .filter(Node::keepsTasks)
                        .isPresent());
    }

    private List<SlotTasks> places(Member member) {
        return SlotTasks.all(state.tasks().of(member.key().service()));
    }

    /** Whether the service has a device, or a host path whose location the cluster does not record. */
    static boolean usesHostResources(ServiceSpec spec) {
        var recorded = DataDirectory.of(spec);
        return !spec.container().access().devices().isEmpty()
                || !spec.container().access().deviceRequests().isEmpty()
                || spec.container().mounts().stream()
                        .flatMap(mount -> Colocation.hostPath(mount).stream())
                        .anyMatch(path ->
                                recorded.stream().noneMatch(data -> (path + "/").startsWith(data.path() + "/")));
    }

    /**
     * Whether the task may have anonymous volumes created by the engine, whose location is not recorded. Assumed until
     * the node has reported since its upgrade, because the status that an old release stored does not list them.
     */
    private boolean mayHaveUnrecordedData(Task task) {
        return task.status().anonymousVolumes().values().stream().anyMatch(AnonymousVolumes::isEngineName)
                || task.node()
                        .flatMap(state.nodes()::get)
                        .filter(node -> !node.hasSupportedDaemon())
                        .isPresent();
    }

    static boolean needsSeveralNodes(ServiceSpec spec) {
        boolean exclusivePort = spec.ports().stream()
                .anyMatch(port -> port.mode() == PortSpec.PublishMode.HOST
                        && port.published().isPresent());
        int maxPerNode = exclusivePort ? 1 : spec.placement().maxReplicasPerNode();
        return maxPerNode > 0 && replicas(spec) > maxPerNode;
    }

    /**
     * Whether the node's CPU and memory cover the group's reservations. Assumed if its engine is not responding, so
     * that an unknown size does not split the group.
     */
    private boolean isLargeEnough(Node node) {
        var size = node.description();
        return size.engine().isEmpty()
                || (total(spec -> spec.resources().reservation().nanoCpus()) <= size.nanoCpus()
                        && total(spec -> spec.resources().reservation().memoryBytes()) <= size.memoryBytes());
    }

    private double total(ToLongFunction<ServiceSpec> reserved) {
        return singleNodeMembers.stream()
                .mapToDouble(member -> (double) reserved.applyAsLong(member.spec()) * replicas(member.spec()))
                .sum();
    }

    /** The number of replicas that need room on the node. 0 for a job, which occupies its node only temporarily. */
    static int replicas(ServiceSpec spec) {
        return spec.mode() instanceof Mode.Replicated(int replicas) ? replicas : 0;
    }

    private String describe(NodePin pin) {
        return pin.service()
                + pin.volume().map(volume -> " has volume " + volume).orElse(" runs, and may have data,")
                + " on " + VolumeReasons.names(state, pin.nodes());
    }

    private boolean isMovable(NodePin pin) {
        return pin.volume()
                .filter(volume -> !VolumeReasons.isNew(state, volume))
                .filter(volume -> singleNodeMembers.stream()
                        .flatMap(member -> DataDirectory.of(member.spec()).stream())
                        .noneMatch(directory -> directory.volume().equals(volume)))
                .isPresent();
    }

    /** Brings the data of two pins that have no node in common together. {@code earlier} suit all pins before {@code pin}. */
    private String unite(NodePin narrowest, NodePin pin, SortedSet<NodeId> earlier, SortedSet<NodeId> eligible) {
        return relocation(pin, node -> earlier.contains(node) && eligible.contains(node))
                .or(() -> relocation(narrowest, node -> pin.nodes().contains(node) && eligible.contains(node)))
                .orElseGet(() -> withoutMove(narrowest, pin));
    }

    /** Empty if the cluster would refuse to move the pin's volume to any of the {@code wanted} nodes. */
    private Optional<String> relocation(NodePin pin, Predicate<NodeId> wanted) {
        if (!isMovable(pin)) {
            return Optional.empty();
        }
        return pin.nodes().stream()
                .limit(MAX_TRIED_COPIES)
                .flatMap(from ->
                        VolumeReasons.relocation(
                                state, pin.volume().orElseThrow(), from, node -> wanted.test(node.id()))
                                .stream())
                .findFirst();
    }

    private String withoutMove(NodePin... pins) {
        return Stream.of(pins)
                .flatMap(pin -> onRemovedNode(pin).stream())
                .findFirst()
                .or(() -> Stream.of(pins)
                        .filter(pin -> !isMovable(pin))
                        .findFirst()
                        .map(this::copyByHand))
                .orElse("move the data once its node is up and a node that suits all of them can take it");
    }

    private Optional<String> onRemovedNode(NodePin pin) {
        return pin.volume()
                .filter(_ -> pin.nodes().stream().noneMatch(state.nodes()::contains))
                .map(volume -> VolumeRemedies.ofAny(state, volume, pin.nodes()).reclaimOrForget());
    }

    private String copyByHand(NodePin pin) {
        return "copy what " + pin.service() + " needs to the other node, "
                + pin.volume()
                        .filter(volume -> !VolumeReasons.isNew(state, volume))
                        .map(volume -> "stop the service, "
                                + VolumeRemedies.ofAny(state, volume, pin.nodes())
                                        .retire() + ", ")
                        .orElse("")
                + "and constrain the service to that node";
    }
}
