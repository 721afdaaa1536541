package io.stackctl.storage;

import io.stackctl.cluster.ClusterState;
import io.stackctl.cluster.LocalVolume;
import io.stackctl.cluster.Node;
import io.stackctl.cluster.NodeId;
import io.stackctl.cluster.Table;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * Tells local volumes from shared storage, such as NFS, by the engines' reports. The spec of an external volume does not
 * show which it is. Each engine has its own volumes, so one name can be local on one node and shared on another.
 */
public final class SharedStorage {
    private final Table<NodeId, Node> nodes;
    private final SortedMap<String, SortedSet<NodeId>> reportingNodes = new TreeMap<>();

    public SharedStorage(ClusterState state) {
        this.nodes = state.nodes();
        for (Node node : nodes) {
            for (String name :
                    node.description().engine().map(Node.Engine::sharedVolumes).orElse(List.of())) {
                reportingNodes.computeIfAbsent(name, _ -> new TreeSet<>()).add(node.id());
            }
        }
    }

    /** The nodes whose engines report a volume of this name as shared storage. */
    public SortedSet<NodeId> nodesReporting(String name) {
        return Collections.unmodifiableSortedSet(reportingNodes.getOrDefault(name, Collections.emptySortedSet()));
    }

    /** Whether the volume is shared storage on some node, and has no recorded local copy. A local copy takes precedence. */
    public boolean isShared(LocalVolume volume) {
        return reportingNodes.containsKey(volume.name())
                && recordedLocalCopies(volume).isEmpty();
    }

    /** Whether every engine that responds reports the name as shared storage. */
    public boolean isSharedEverywhere(String name) {
        SortedSet<NodeId> reporting = nodesReporting(name);
        return !reporting.isEmpty() && nodes.keys().allMatch(node -> reporting.contains(node) || !hasEngine(node));
    }

    /** Whether a task on the node keeps the volume's data on that node's disk. */
    public boolean isLocalOn(LocalVolume volume, NodeId node) {
        if (!hasEngine(node)) {
            return !isShared(volume);
        }
        return !nodesReporting(volume.name()).contains(node);
    }

    /** Describes a volume that has a recorded local copy, but is shared storage on another node. */
    public Optional<String> conflict(LocalVolume volume) {
        SortedSet<NodeId> reporting = nodesReporting(volume.name());
        if (reporting.isEmpty() || isShared(volume)) {
            return Optional.empty();
        }
        return Optional.of("volume " + volume.name() + " has its data on " + hostnames(recordedLocalCopies(volume))
                + ", but is shared storage on " + hostnames(reporting)
                + "; tasks stay with the local data. Give the shared volume another name");
    }

    private SortedSet<NodeId> recordedLocalCopies(LocalVolume volume) {
        SortedSet<NodeId> local = volume.nodes();
        local.removeAll(nodesReporting(volume.name()));
        return local;
    }

    private boolean hasEngine(NodeId id) {
        return nodes.get(id).flatMap(node -> node.description().engine()).isPresent();
    }

    private String hostnames(SortedSet<NodeId> ids) {
        return ids.stream()
                .map(id ->
                        nodes.get(id).map(node -> node.description().hostname()).orElse(id.value()))
                .sorted()
                .collect(Collectors.joining(", "));
    }
}
