package io.stackctl.schedule;

import io.stackctl.cluster.NodeId;
import io.stackctl.cluster.TaskKey;
import io.stackctl.spec.Immutable;
import java.util.Map;
import java.util.SortedMap;

/**
 * The result of scheduling. Each task is in exactly one of the two maps.
 *
 * @param nodes the node of each placed task
 * @param reasons why each remaining task is pending, in Docker's wording
 */
public record Placements(SortedMap<TaskKey, NodeId> nodes, SortedMap<TaskKey, String> reasons) {
    public Placements {
        nodes = Immutable.sorted((Map<TaskKey, NodeId>) nodes);
        reasons = Immutable.sorted((Map<TaskKey, String>) reasons);
    }
}
