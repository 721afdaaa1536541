package io.stackctl.node.metrics;

/**
 * A snapshot of a node's metrics.
 *
 * @param connected whether the node has a session with a manager
 * @param revision the revision applied to DNS and load balancing
 * @param applyTimes the time taken to apply each new revision
 * @param engineUp whether the node's Docker Engine is responding
 * @param tasks the number of tasks running on or assigned to the node
 */
public record NodeMetricsSnapshot(
        boolean connected,
        long revision,
        DurationHistogram.Snapshot applyTimes,
        boolean engineUp,
        int tasks,
        Traffic traffic) {
    /**
     * Traffic that passes through the daemon itself. Connections routed by the kernel are not included.
     *
     * @param resolvedLocally DNS queries for cluster names
     * @param forwarded DNS queries forwarded upstream
     * @param ports published ports served on this node
     * @param connections open proxy connections
     * @param buffered bytes buffered by those connections
     */
    public record Traffic(long resolvedLocally, long forwarded, int ports, long connections, long buffered) {}
}
