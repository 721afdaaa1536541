package io.stackctl.reconcile;

import io.stackctl.cluster.ClusterState;
import io.stackctl.cluster.Node;
import io.stackctl.cluster.Revision;

/** The revision that all nodes have applied. */
record NodeSyncProgress(Revision applied) {
    /**
     * {@code applied} is the revision applied by the slowest node. Nodes that are down or out of sync are ignored. A
     * node that has not yet contacted this leader counts as having applied nothing.
     */
    static NodeSyncProgress of(ClusterState state, Observed observed) {
        var slowest = new Revision(Long.MAX_VALUE);
        for (var node : state.nodes()) {
            if (node.status().state() == Node.State.DOWN || node.isOutOfSync()) {
                continue;
            }
            var observation = observed.nodes().get(node.id());
            var applied = observation == null ? Revision.ZERO : observation.applied();
            if (applied.compareTo(slowest) < 0) {
                slowest = applied;
            }
        }
        return new NodeSyncProgress(slowest);
    }
}
