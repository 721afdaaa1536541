package io.stackctl.plan;

import java.util.List;

/**
 * Where a plan's new tasks would be scheduled if it were applied now.
 *
 * @param nodes the number of new tasks per node name; nodes with none are omitted
 * @param waiting the tasks that would stay pending
 * @param volumes the node-local volumes that tie the stack's tasks to nodes
 */
public record PlacementPreview(List<NodeCount> nodes, List<Waiting> waiting, List<Volume> volumes) {
    /** The names of the nodes that hold a volume, and of those on which it would be created. */
    public record Volume(String name, List<String> nodes, List<String> newNodes) {
        public Volume {
            nodes = List.copyOf(nodes);
            newNodes = List.copyOf(newNodes);
        }
    }

    /** The number of new tasks on one node. */
    public record NodeCount(String node, int tasks) {}

    /** The number of a service's tasks that would stay pending, and why. */
    public record Waiting(String service, int tasks, String reason) {}

    public static final PlacementPreview NOTHING = new PlacementPreview(List.of(), List.of());

    public PlacementPreview {
        nodes = List.copyOf(nodes);
        waiting = List.copyOf(waiting);
        volumes = List.copyOf(volumes);
    }

    /** Creates a preview without volumes. */
    public PlacementPreview(List<NodeCount> nodes, List<Waiting> waiting) {
        this(nodes, waiting, List.of());
    }
}
