package io.stackctl.schedule;

import io.stackctl.cluster.NetworkId;
import java.util.List;
import java.util.TreeMap;

/**
 * Counts each node's tasks on each encrypted network. Updated as tasks are placed, and owned by one {@link NodeLoads}.
 */
final class EncryptedNetworks {
    /** Keyed by network, then by the node's index in ID order. */
    private final TreeMap<NetworkId, TreeMap<Integer, Integer>> tasks = new TreeMap<>();

    void add(List<NetworkId> networks, int node, int count) {
        for (var network : networks) {
            tasks.computeIfAbsent(network, _ -> new TreeMap<>())
                    .merge(node, count, (before, delta) -> before + delta == 0 ? null : before + delta);
        }
    }

    /** Whether another node has tasks on any of the networks. */
    boolean hasTasksOnOtherNodes(List<NetworkId> networks, int node) {
        return networks.stream()
                .flatMap(network -> tasks.getOrDefault(network, new TreeMap<>()).keySet().stream())
                .anyMatch(other -> other != node);
    }
}
