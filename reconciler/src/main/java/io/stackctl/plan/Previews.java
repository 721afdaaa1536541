package io.stackctl.plan;

import io.stackctl.cluster.ClusterState;
import io.stackctl.cluster.Limits;
import io.stackctl.cluster.LocalVolume;
import io.stackctl.cluster.NodeId;
import io.stackctl.cluster.Phase;
import io.stackctl.cluster.Slot;
import io.stackctl.cluster.Task;
import io.stackctl.cluster.TaskId;
import io.stackctl.cluster.TaskKey;
import io.stackctl.rollout.DefaultOrder;
import io.stackctl.rollout.OrderReason;
import io.stackctl.schedule.Group;
import io.stackctl.schedule.NodeLoads;
import io.stackctl.schedule.Placements;
import io.stackctl.schedule.Scheduler;
import io.stackctl.schedule.SlotTasks;
import io.stackctl.spec.Rollout;
import io.stackctl.spec.ServiceSpec;
import io.stackctl.spec.project.Colocation;
import io.stackctl.volume.VolumeMount;
import io.stackctl.volume.VolumeReasons;
import io.stackctl.volume.VolumeScheduler;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Predicate;

/** Previews how the scheduler would place a plan's tasks on the current nodes. */
final class Previews {
    private final PlanDraft draft;
    private final ClusterState after;
    private final VolumeScheduler volumes;
    private int previewIds;

    private Previews(PlanDraft draft, ClusterState after) {
        this.draft = draft;
        this.after = after;
        this.volumes = new VolumeScheduler(VolumeCheck.withoutPruned(draft, after));
    }

    /** Returns the steps with their default orders, marking the start-first updates that must stop the old task first. */
    static List<PlanStep> steps(PlanDraft draft, ClusterState after) {
        var previews = new Previews(draft, after);
        return draft.steps.stream().map(previews::step).toList();
    }

    static PlacementPreview placement(PlanDraft draft, ClusterState after) {
        return new Previews(draft, after).placement();
    }

    private PlanStep step(PlanStep step) {
        if (!(step instanceof PlanStep.Change(var subject, var fields, Effect.TasksReplaced effect))) {
            return step;
        }
        return draft.planned.stream()
                .filter(planned -> planned.after().name().equals(subject.name()))
                .findFirst()
                .<PlanStep>map(planned -> new PlanStep.Change(subject, fields, withOrder(effect, planned)))
                .orElse(step);
    }

    private Effect withOrder(Effect.TasksReplaced effect, PlannedService planned) {
        Effect.TasksReplaced ordered =
                defaultReason(planned).map(effect::withDefaultOrder).orElse(effect);
        return ordered.withForcedStopFirst(ordered.order() == Rollout.Order.START_FIRST && mustStopFirst(planned));
    }

    /** The tasks may differ, for example in their nodes' memory. One that stops first then speaks for the service. */
    private Optional<OrderReason> defaultReason(PlannedService planned) {
        ServiceSpec spec = planned.spec();
        Rollout policy = planned.after().progress().isRollingBack() ? spec.rollback() : spec.update();
        if (!policy.orderUnset()) {
            return Optional.empty();
        }
        return TaskCounts.live(after, planned.after())
                .filter(task -> task.phase().compareTo(Phase.STARTING) >= 0)
                .limit(Limits.SLOTS_LOOKED_AT)
                .map(new DefaultOrder(after, planned.after(), spec)::of)
                .max(Comparator.comparing(reason -> reason.order() == Rollout.Order.STOP_FIRST));
    }

    private boolean mustStopFirst(PlannedService planned) {
        var loads = NodeLoads.of(after, draft.context().now());
        return TaskCounts.live(after, planned.after())
                .limit(Limits.SLOTS_LOOKED_AT)
                .anyMatch(task -> Scheduler.needsRoomOf(
                        loads, planned.after().spec(), volumes.onlyNode(after, planned.spec(), task.slot()), task));
    }

    private PlacementPreview placement() {
        var loads = NodeLoads.of(after, draft.context().now());
        var groups = new ArrayList<Group>();
        var withVolumes = new ArrayList<PlannedService>();
        for (var planned : draft.planned) {
            if (planned.changesVersion()) {
                loads.discountDeparting(
                        planned.after(),
                        SlotTasks.all(after.tasks().of(planned.after().id())));
            }
        }
        for (var planned : draft.planned) {
            if (planned.changesVersion()
                    && (VolumeMount.any(planned.spec()) || Colocation.hasPeers(planned.spec()))
                    && !planned.spec().mode().onEachNode()) {
                withVolumes.add(planned);
            } else if (planned.changesVersion()) {
                groups.add(group(loads, planned));
            }
        }
        var nodes = new TreeMap<TaskKey, NodeId>();
        var reasons = new TreeMap<TaskKey, String>();
        var withLocations = after;
        withVolumes.sort(Comparator.comparing(PlannedService::spec, VolumeScheduler.ORDER));
        for (var planned : withVolumes) {
            for (var slot : newSlots(loads, planned)) {
                switch (volumes.place(withLocations, loads, planned.after().spec(), slot)) {
                    case VolumeScheduler.Decision.Placed(var node, var records) -> {
                        nodes.put(key(planned), node);
                        withLocations = withLocations.with(records);
                    }
                    case VolumeScheduler.Decision.Waiting(var reason) -> reasons.put(key(planned), reason.text());
                }
            }
        }
        var others = Scheduler.place(loads, groups);
        nodes.putAll(others.nodes());
        reasons.putAll(others.reasons());
        var placements = new Placements(nodes, reasons);
        return new PlacementPreview(nodes(placements), waiting(placements), volumes(withLocations));
    }

    /** The slots that would get a new task. The tasks that they replace are removed from the node loads. */
    private List<Slot> newSlots(NodeLoads loads, PlannedService planned) {
        var slots = new LinkedHashSet<>(VolumeCheck.slots(after, planned));
        TaskCounts.live(after, planned.after()).forEach(task -> {
            if (planned.replacesTasks()) {
                loads.remove(task);
            } else {
                slots.remove(task.slot());
            }
        });
        return List.copyOf(slots);
    }

    /**
     * {@code withLocations} is the cluster state including the volume locations that placing the new tasks would
     * record.
     */
    private List<PlacementPreview.Volume> volumes(ClusterState withLocations) {
        return draft.planned.stream()
                .flatMap(planned -> VolumeMount.of(planned.spec()).stream())
                .filter(VolumeMount::pinsToNode)
                .map(VolumeMount::name)
                .distinct()
                .sorted()
                .flatMap(name -> withLocations.volumes().get(name).stream())
                .filter(volume -> !volume.nodes().isEmpty())
                .map(volume -> {
                    var before = after.volumes().get(volume.name()).orElseGet(() -> LocalVolume.named(volume.name()));
                    return new PlacementPreview.Volume(
                            volume.name(), names(volume, before::isOn), names(volume, node -> !before.isOn(node)));
                })
                .toList();
    }

    private List<String> names(LocalVolume volume, Predicate<NodeId> selected) {
        return volume.nodes().stream()
                .filter(selected)
                .map(node -> VolumeReasons.name(after, node))
                .sorted()
                .toList();
    }

    /** Returns the tasks that would be created, and removes the tasks that they replace from the loads. */
    private Group group(NodeLoads loads, PlannedService planned) {
        var live = TaskCounts.live(after, planned.after()).toList();
        var staying = new ArrayList<Task>();
        for (var task : live) {
            if (planned.replacesTasks()) {
                loads.remove(task);
            } else {
                staying.add(task);
            }
        }
        var wanted = new ArrayList<Group.Wanted>();
        if (planned.spec().mode().onEachNode()) {
            TaskCounts.nodes(after, planned.spec())
                    .filter(node ->
                            staying.stream().noneMatch(task -> task.node().equals(Optional.of(node.id()))))
                    .forEach(node -> wanted.add(new Group.Wanted(key(planned), Optional.of(node.id()))));
        } else {
            for (int i = staying.size(); i < TaskCounts.wanted(after, planned.spec()); i++) {
                wanted.add(new Group.Wanted(key(planned), Optional.empty()));
            }
        }
        var spec = planned.after().spec();
        return new Group(spec, loads.demand(spec), wanted);
    }

    private TaskKey key(PlannedService planned) {
        previewIds++;
        return new TaskKey(planned.after().id(), new TaskId("imagined-" + previewIds));
    }

    private List<PlacementPreview.NodeCount> nodes(Placements placements) {
        var counts = new TreeMap<String, Integer>();
        placements
                .nodes()
                .values()
                .forEach(
                        id -> counts.merge(PlacementCheck.nodeName(after.nodes().get(id)), 1, Integer::sum));
        return counts.entrySet().stream()
                .map(entry -> new PlacementPreview.NodeCount(entry.getKey(), entry.getValue()))
                .toList();
    }

    private List<PlacementPreview.Waiting> waiting(Placements placements) {
        record Cause(String service, String reason) implements Comparable<Cause> {
            @Override
            public int compareTo(Cause other) {
                int byService = service.compareTo(other.service);
                return byService != 0 ? byService : reason.compareTo(other.reason);
            }
        }
        var counts = new TreeMap<Cause, Integer>();
        placements
                .reasons()
                .forEach((key, reason) -> after.services()
                        .get(key.service())
                        .ifPresent(service ->
                                counts.merge(new Cause(draft.shortName(service.name()), reason), 1, Integer::sum)));
        return counts.entrySet().stream()
                .map(entry -> new PlacementPreview.Waiting(
                        entry.getKey().service(),
                        entry.getValue(),
                        entry.getKey().reason()))
                .toList();
    }
}
