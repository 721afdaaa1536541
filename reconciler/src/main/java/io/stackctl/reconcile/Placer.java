package io.stackctl.reconcile;

import io.stackctl.cluster.Change;
import io.stackctl.cluster.Desired;
import io.stackctl.cluster.NetworkId;
import io.stackctl.cluster.NodeId;
import io.stackctl.cluster.Service;
import io.stackctl.cluster.ServiceId;
import io.stackctl.cluster.SpecKey;
import io.stackctl.cluster.Task;
import io.stackctl.cluster.TaskKey;
import io.stackctl.cluster.reason.WaitReason;
import io.stackctl.rollout.SlotAvailability;
import io.stackctl.schedule.Group;
import io.stackctl.schedule.NodeLoads;
import io.stackctl.schedule.Placements;
import io.stackctl.schedule.Scheduler;
import io.stackctl.schedule.SlotTasks;
import io.stackctl.standby.DueFailovers;
import io.stackctl.standby.StandbyCapacity;
import io.stackctl.volume.VolumeMount;
import io.stackctl.volume.VolumeScheduler;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/** Assigns tasks to nodes, and records the reason on each task that cannot be scheduled. */
final class Placer implements Stage {
    /** An unscheduled task, with the older tasks of its slot whose resources are released by the time it starts. */
    private record Candidate(
            Service service,
            ReplacementGate gate,
            SlotTasks slotTasks,
            Task task,
            List<Task> predecessors,
            Optional<Task> overlapping) {
        List<Task> replaced() {
            return overlapping.map(List::of).orElse(predecessors);
        }

        /** Whether this replacement has given up its share of the parallelism, because it found no node. */
        boolean gaveWay() {
            return SlotAvailability.lacksNode(task) && slotTasks.occupants().size() > 1;
        }
    }

    @Override
    public void run(TickDraft draft) {
        if (draft.reachedChangeLimit()) {
            return;
        }
        var candidates = candidates(draft);
        if (candidates.isEmpty()) {
            return;
        }
        var loads = NodeLoads.of(draft.state(), draft.now());
        var services = new TreeMap<ServiceId, Service>();
        candidates.forEach(candidate -> services.put(candidate.service().id(), candidate.service()));
        services.values().forEach(service -> prepareLoads(draft, loads, service));
        draft.addresses().load(draft.state(), networksThatMayNeedGateways(draft, candidates));
        // Tasks that use volumes or belong to a co-located group go first, because they have the fewest eligible nodes.
        var slotHomes = new SlotHomes(draft);
        Function<Candidate, Optional<VolumeScheduler.Home>> home = candidate -> slotHomes
                .of(draft.spec(candidate.service()), candidate.slotTasks(), candidate.task())
                .or(() -> new SlotContainers(draft, candidate.service()).home(candidate.slotTasks(), candidate.task()));
        var byVolumes = candidates.stream()
                .collect(Collectors.partitioningBy(candidate -> VolumeMount.any(draft.spec(candidate.task()))
                        || home.apply(candidate).isPresent()
                        || draft.volumes().isGrouped(draft.state(), draft.spec(candidate.service()))));
        var failovers = DueFailovers.of(draft.state(), draft.now());
        byVolumes.getOrDefault(true, List.of()).stream()
                .sorted(Comparator.comparing(candidate -> draft.spec(candidate.task()), VolumeScheduler.ORDER))
                .takeWhile(_ -> !draft.reachedChangeLimit())
                .forEach(candidate -> placeWithVolumes(draft, loads, failovers, candidate, home.apply(candidate)));
        // Only now, so that a standby that still waits cannot take the room of one that was promoted.
        StandbyCapacity.reserve(draft.state(), loads);
        var others = byVolumes.getOrDefault(false, List.of());
        placeBatch(draft, loads, others);
        for (var candidate : others) {
            if (!draft.reachedChangeLimit()
                    && (!candidate.predecessors().isEmpty()
                            || candidate.overlapping().isPresent())) {
                placeAlone(draft, loads, candidate);
            }
        }
    }

    private static void prepareLoads(TickDraft draft, NodeLoads loads, Service service) {
        var tasksBySlot = draft.slotIndex(service).tasksBySlot();
        loads.discountDeparting(service, tasksBySlot);
        tasksBySlot.forEach(slotTasks -> shareRoom(loads, slotTasks, slotTasks.newest()));
    }

    /** A task that waits for its predecessor on the same node takes over its room, so the slot needs that room once. */
    private static void shareRoom(NodeLoads loads, SlotTasks slotTasks, Task successor) {
        if (successor.node().isEmpty() || !successor.alive() || !awaitsPredecessor(successor)) {
            return;
        }
        var needed = loads.demand(successor.spec());
        slotTasks.tasks().stream()
                .filter(old -> old.alive()
                        && successor.after().equals(Optional.of(old.id()))
                        && old.node().equals(successor.node())
                        && loads.demand(old.spec()).reservation().equals(needed.reservation())
                        && loads.demand(old.spec()).hostPorts().equals(needed.hostPorts()))
                .forEach(loads::remove);
    }

    private static boolean awaitsPredecessor(Task task) {
        return task.after().isPresent() && task.desired() == Desired.READY;
    }

    /** Loading the addresses of a network visits every service of the cluster, so all networks are loaded together. */
    private static SortedSet<NetworkId> networksThatMayNeedGateways(TickDraft draft, List<Candidate> candidates) {
        var networks = new TreeSet<NetworkId>();
        candidates.forEach(
                candidate -> candidate.task().addresses().forEach(address -> networks.add(address.network())));
        networks.removeIf(id -> draft.state()
                .networks()
                .get(id)
                .filter(network ->
                        network.gateways().size() < draft.state().nodes().size())
                .isEmpty());
        return networks;
    }

    private static List<Candidate> candidates(TickDraft draft) {
        var candidates = new ArrayList<Candidate>();
        for (var service : draft.services()) {
            if (service.removing()) {
                continue;
            }
            var portWaitReason = Ports.waitReason(service);
            var gate = new ReplacementGate(draft, service);
            for (var slotTasks : draft.slotIndex(service).tasksBySlot()) {
                for (var task : slotTasks.tasks()) {
                    // Preparation also counts as an attempt: an unavailable image must not be pulled again without a
                    // delay.
                    boolean due = !draft.now().isBefore(task.notBefore());
                    if (due && Allocator.isUnscheduled(task) && Addresses.isAllocated(draft, task)) {
                        if (portWaitReason.isPresent()) {
                            markPending(draft, service, task, new WaitReason.Network(portWaitReason.get()));
                        } else {
                            candidates.add(candidate(service, gate, slotTasks, task));
                        }
                    }
                }
            }
        }
        return candidates;
    }

    private static Candidate candidate(Service service, ReplacementGate gate, SlotTasks slotTasks, Task task) {
        var older = slotTasks.tasks().stream()
                .filter(other -> other.creationOrder().compareTo(task.creationOrder()) < 0
                        && other.alive()
                        && other.node().isPresent())
                .toList();
        // Only a task that waits for a predecessor to stop can reuse the resources of older tasks. Once the task may
        // run, it overlaps with them.
        return awaitsPredecessor(task)
                ? new Candidate(service, gate, slotTasks, task, older, Optional.empty())
                : new Candidate(
                        service,
                        gate,
                        slotTasks,
                        task,
                        List.of(),
                        older.stream().filter(Task::occupiesSlot).findFirst());
    }

    private static void placeBatch(TickDraft draft, NodeLoads loads, List<Candidate> candidates) {
        var bySpec = new TreeMap<SpecKey, List<Task>>();
        var byTask = new TreeMap<TaskKey, Candidate>();
        for (var candidate : candidates) {
            if (candidate.predecessors().isEmpty() && candidate.overlapping().isEmpty()) {
                bySpec.computeIfAbsent(candidate.task().spec(), _ -> new ArrayList<>())
                        .add(candidate.task());
                byTask.put(candidate.task().key(), candidate);
            }
        }
        var groups = new ArrayList<Group>();
        bySpec.forEach((spec, tasks) -> groups.add(Group.of(spec, loads.demand(spec), tasks)));
        // Schedule one group at a time, so that no placements are computed beyond this tick's change limit and then
        // discarded. Tasks that must run on a specific node go first.
        groups.sort(
                Comparator.comparing(group -> group.tasks().getFirst().bound().isEmpty()));
        for (var group : groups) {
            if (draft.reachedChangeLimit()) {
                return;
            }
            var placements = Scheduler.place(loads, List.of(group));
            group.tasks().stream()
                    .map(Group.Wanted::task)
                    .sorted()
                    .forEach(key -> applyPlacement(draft, Objects.requireNonNull(byTask.get(key)), placements));
        }
    }

    /** A replacement that gave way passes the gate again. */
    private static boolean awaitsItsTurn(TickDraft draft, Candidate candidate) {
        boolean waits = candidate.gaveWay() && !candidate.gate().admits(candidate.slotTasks());
        if (waits) {
            draft.keepAwake(candidate.service());
        }
        return waits;
    }

    private static void placeAlone(TickDraft draft, NodeLoads loads, Candidate candidate) {
        if (awaitsItsTurn(draft, candidate)) {
            return;
        }
        var task = candidate.task();
        var group = Group.of(task.spec(), loads.demand(task.spec()), List.of(task));
        var placements = asReplacement(loads, candidate, () -> Scheduler.place(loads, List.of(group)));
        var node = placements.nodes().get(task.key());
        if (node != null) {
            countReplacement(draft, loads, candidate, node);
        }
        if (!placements.nodes().isEmpty()
                || !fallBackToStopFirst(
                        draft, loads, candidate, Group.Wanted.of(task).bound())) {
            applyPlacement(draft, candidate, placements);
        }
    }

    /** The replaced tasks never count toward the spread, and predecessors hold their room only until the task starts. */
    private static <T> T asReplacement(NodeLoads loads, Candidate candidate, Supplier<T> placement) {
        return loads.replacing(candidate.replaced(), () -> {
            candidate.predecessors().forEach(loads::remove);
            T result = placement.get();
            candidate.predecessors().forEach(loads::add);
            return result;
        });
    }

    /** From now on, the slot counts on its new node. */
    private static void countReplacement(TickDraft draft, NodeLoads loads, Candidate candidate, NodeId node) {
        candidate.replaced().forEach(loads::discount);
        if (candidate.task().equals(candidate.slotTasks().newest())) {
            shareRoom(loads, candidate.slotTasks(), candidate.task().on(node, draft.now()));
        }
    }

    private static void placeWithVolumes(
            TickDraft draft,
            NodeLoads loads,
            DueFailovers failovers,
            Candidate candidate,
            Optional<VolumeScheduler.Home> home) {
        if (awaitsItsTurn(draft, candidate)) {
            return;
        }
        var task = candidate.task();
        var decision = asReplacement(
                loads, candidate, () -> draft.volumes().place(draft.state(), loads, task.spec(), task.slot(), home));
        switch (decision) {
            case VolumeScheduler.Decision.Placed(var node, var records) -> {
                countReplacement(draft, loads, candidate, node);
                place(draft, candidate, node, records);
            }
            case VolumeScheduler.Decision.Waiting(var reason) -> {
                Optional<NodeId> required =
                        new SlotHomes(draft).requiredNode(candidate.service(), candidate.slotTasks(), task);
                // A wait without a remedy is a transfer in progress.
                if (required.isPresent()
                        && reason instanceof WaitReason.Volume wait
                        && wait.advice().remedy().isPresent()
                        && required.equals(LateWrites.nodeToReturnTo(draft, candidate.slotTasks(), task))) {
                    place(
                            draft,
                            candidate,
                            required.get(),
                            draft.volumes().records(draft.state(), draft.spec(task), task.slot(), required.get()));
                } else if (!fallBackToStopFirst(draft, loads, candidate, required)) {
                    markPending(
                            draft,
                            candidate.service(),
                            task,
                            failovers.reasonFor(task).orElse(reason));
                }
            }
        }
    }

    /** Switches the slot to stop-first if only the old task keeps the new one from fitting. */
    private static boolean fallBackToStopFirst(
            TickDraft draft, NodeLoads loads, Candidate candidate, Optional<NodeId> bound) {
        var task = candidate.task();
        var blocker = candidate.overlapping().filter(old -> Scheduler.needsRoomOf(loads, task.spec(), bound, old));
        blocker.ifPresent(old -> {
            draft.put(task.following(old.id()));
            draft.keepAwake(candidate.service());
        });
        return blocker.isPresent();
    }

    private static void applyPlacement(TickDraft draft, Candidate candidate, Placements placements) {
        var task = candidate.task();
        var node = placements.nodes().get(task.key());
        if (node == null) {
            markPending(
                    draft,
                    candidate.service(),
                    task,
                    new WaitReason.Unschedulable(placements.reasons().getOrDefault(task.key(), "no suitable node")));
        } else {
            place(draft, candidate, node, List.of());
        }
    }

    private static void place(TickDraft draft, Candidate candidate, NodeId node, List<Change> volumes) {
        Task task = candidate
                .overlapping()
                .map(old -> ProjectMoves.afterPredecessor(draft, candidate.task(), node, old))
                .orElse(candidate.task());
        switch (Addresses.allocateGateways(draft, task, node)) {
            case Addresses.Allocation.Unavailable(var reason, var _) ->
                markPending(draft, candidate.service(), task, new WaitReason.Network(reason));
            case Addresses.Allocation.Allocated(var gateways) -> {
                if (candidate.gaveWay()) {
                    candidate.gate().begin(candidate.slotTasks());
                }
                if (candidate.gaveWay() || task.volumeWait().isPresent()) {
                    // Its progress deadline starts now.
                    task = task.dueFrom(draft.now());
                }
                task = new SlotContainers(draft, candidate.service()).placed(candidate.slotTasks(), task, node);
                var changes = new ArrayList<Change>(gateways);
                changes.addAll(volumes);
                changes.add(new Change.PutTask(
                        task.on(node, draft.now(), ReachabilityGate.placementRevision(draft, task))));
                if (draft.put(changes)) {
                    Addresses.markGatewaysUsed(draft, gateways, node);
                }
            }
        }
    }

    private static void markPending(TickDraft draft, Service service, Task task, WaitReason reason) {
        draft.putWaitReason(task, reason);
        draft.keepAwake(service);
    }
}
