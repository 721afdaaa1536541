package io.stackctl.rehearsal;

import io.stackctl.cluster.ClusterState;
import io.stackctl.cluster.NodeId;
import io.stackctl.cluster.Service;
import io.stackctl.plan.PlacementPreview;
import io.stackctl.plan.StackPlan;
import io.stackctl.volume.VolumeReasons;
import java.util.List;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Reads from the end of a rehearsal where the new tasks and volumes are, and which tasks still wait. */
record RehearsedPlacement(ClusterState before, StackPlan plan, ClusterState end) {
    PlacementPreview read(List<Service> services, TaskStarts starts) {
        var counts = new TreeMap<String, Integer>();
        services.stream().flatMap(starts::nodes).forEach(node -> counts.merge(name(node), 1, Integer::sum));
        return new PlacementPreview(
                counts.entrySet().stream()
                        .map(entry -> new PlacementPreview.NodeCount(entry.getKey(), entry.getValue()))
                        .toList(),
                services.stream().flatMap(this::waiting).toList(),
                plan.placement().volumes().stream()
                        .map(this::withNewNodes)
                        .filter(volume ->
                                !volume.nodes().isEmpty() || !volume.newNodes().isEmpty())
                        .toList());
    }

    private Stream<PlacementPreview.Waiting> waiting(Service service) {
        var counts = new TreeMap<String, Integer>();
        end.tasks()
                .of(service.id())
                .values()
                .filter(task -> task.alive() && task.occupiesSlot())
                .flatMap(task -> task.waiting().stream())
                .forEach(reason -> counts.merge(reason, 1, Integer::sum));
        String prefix = plan.stack() + "_";
        String name = service.name().startsWith(prefix) ? service.name().substring(prefix.length()) : service.name();
        return counts.entrySet().stream()
                .map(entry -> new PlacementPreview.Waiting(name, entry.getValue(), entry.getKey()));
    }

    private PlacementPreview.Volume withNewNodes(PlacementPreview.Volume volume) {
        List<String> newNodes = end.volumes().get(volume.name()).stream()
                .flatMap(located -> located.nodes().stream())
                .map(this::name)
                .filter(node -> !volume.nodes().contains(node))
                .sorted()
                .toList();
        return new PlacementPreview.Volume(volume.name(), volume.nodes(), newNodes);
    }

    private String name(NodeId node) {
        return VolumeReasons.name(before, node);
    }
}
