package io.stackctl.reconcile;

import io.stackctl.cluster.ClusterState;
import io.stackctl.cluster.NodeId;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.SortedMap;

/**
 * A tick that examined all pending work and changed nothing. Every node acknowledges every transaction, so most ticks
 * have the same state as the one before. They need not examine even the services that are kept awake, unless an
 * acknowledgment is one that a service waits for.
 *
 * @param slowestNode what the tick relied on about the revision that all nodes have applied
 * @param nodes the same about single nodes
 */
record QuietTick(
        ClusterState state,
        Observed observed,
        Optional<Instant> wakeAt,
        AppliedRange slowestNode,
        SortedMap<NodeId, AppliedRange> nodes) {
    /** Acknowledgments arrive within this time. Later ticks are rare enough to examine their services again. */
    private static final Duration LIFETIME = Duration.ofSeconds(2);

    /** Whether a tick with these inputs would have the same result. */
    @SuppressWarnings("ReferenceEquality") // An equal but distinct state only costs a tick.
    boolean repeats(ClusterState current, Observed latest) {
        return current == state
                && latest.now().isBefore(observed.now().plus(LIFETIME))
                && (wakeAt.isEmpty() || latest.now().isBefore(wakeAt.get()))
                && latest.wallOffset().equals(observed.wallOffset())
                && latest.skipped().equals(observed.skipped())
                && slowestNode.contains(NodeSyncProgress.of(current, latest).applied())
                && hasSameAnswersAboutNodes(latest);
    }

    private boolean hasSameAnswersAboutNodes(Observed latest) {
        for (var entry : nodes.entrySet()) {
            Observed.NodeObservation node = latest.nodes().get(entry.getKey());
            if (node == null || !entry.getValue().contains(node.applied())) {
                return false;
            }
        }
        return true;
    }
}
