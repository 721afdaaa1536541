package io.stackctl.plan;

import io.stackctl.cluster.ClusterState;
import io.stackctl.cluster.NodeId;
import io.stackctl.cluster.Slot;
import io.stackctl.schedule.Constraints;
import io.stackctl.spec.Mode;
import io.stackctl.spec.Placement;
import io.stackctl.volume.VolumeMount;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;

/** Warns about placement settings that have no effect, that do not move running tasks, or that leave a global service without any. */
final class PlacementWarnings {
    private PlacementWarnings() {}

    static List<String> of(PlanDraft draft, ClusterState after) {
        var warnings = new ArrayList<String>();
        for (PlannedService service : draft.planned) {
            if (service.spec().mode() instanceof Mode.Replicated && !service.replacesTasks()) {
                exceededLimit(after, service).ifPresent(warnings::add);
                changedPreferences(after, service).ifPresent(warnings::add);
            }
            if (service.changesVersion() && !service.spec().mode().onEachNode()) {
                warnings.addAll(unknownSpreadLabels(after, service));
            }
            if (service.spec().mode() instanceof Mode.Global && matchesNoNode(after, service)) {
                warnings.add("service " + service.spec().name()
                        + " runs no task, because no node matches its placement constraints");
            }
        }
        return warnings;
    }

    private static List<String> unknownSpreadLabels(ClusterState after, PlannedService service) {
        return service.spec().placement().preferences().stream()
                .distinct()
                .filter(label -> after.nodes().values().noneMatch(node -> Constraints.hasLabel(node, label)))
                .map(label -> "service " + service.spec().name() + ": spreading over " + label
                        + " has no effect, because no node has that label; correct it, or label the nodes")
                .toList();
    }

    private static boolean matchesNoNode(ClusterState after, PlannedService service) {
        Placement placement = service.spec().placement();
        return !placement.constraints().isEmpty()
                && after.nodes().values().noneMatch(Constraints.all(placement.constraints()));
    }

    private static Optional<String> exceededLimit(ClusterState after, PlannedService service) {
        Placement placement = service.spec().placement();
        if (placement.maxReplicasPerNode() == 0) {
            return Optional.empty();
        }
        // Counts slots, because a start-first update briefly runs two tasks in one.
        var slots = new TreeMap<NodeId, SortedSet<Slot>>();
        for (var task : TaskCounts.live(after, service.after()).toList()) {
            task.node()
                    .ifPresent(node ->
                            slots.computeIfAbsent(node, _ -> new TreeSet<>()).add(task.slot()));
        }
        slots.values().removeIf(filled -> filled.size() <= placement.maxReplicasPerNode());
        var crowded = new TreeSet<String>();
        slots.keySet().stream()
                .flatMap(id -> after.nodes().get(id).stream())
                .filter(Constraints.allowed(placement))
                .forEach(node -> crowded.add(node.description().hostname()));
        if (crowded.isEmpty()) {
            return Optional.empty();
        }
        String remedy = VolumeMount.of(service.spec()).stream().anyMatch(VolumeMount::pinsToNode)
                ? "replacements stay with their local volumes and may not start, so raise the limit or run fewer replicas"
                : "apply it with `stackctl service update --force "
                        + service.spec().name() + "`";
        return Optional.of("service " + service.spec().name() + " stays above max_replicas_per_node: "
                + placement.maxReplicasPerNode() + " on " + VolumeWarnings.formatNames(crowded)
                + ", because the limit does not move running tasks; " + remedy);
    }

    private static Optional<String> changedPreferences(ClusterState after, PlannedService service) {
        List<String> wanted = service.spec().placement().preferences();
        return service.liveSpec()
                .filter(live ->
                        !wanted.isEmpty() && !live.placement().preferences().equals(wanted))
                .filter(_ -> TaskCounts.live(after, service.after()).count() > 1)
                .map(live -> "service " + live.name() + ": the changed placement preferences apply only to new tasks");
    }
}
