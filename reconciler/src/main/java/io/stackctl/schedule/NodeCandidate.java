package io.stackctl.schedule;

import io.stackctl.cluster.Node;

/**
 * A node as a candidate for the tasks of one service. Better candidates sort first, following Docker's ranking: nodes
 * where the service keeps failing come last, and the rest are ordered by the service's task count, then by total load.
 * A node with a condition, such as clock skew, ranks after healthy nodes but before those where the service keeps
 * failing.
 */
final class NodeCandidate implements Comparable<NodeCandidate> {
    /** The number of recent failures at which a node is avoided. */
    static final int FAILURE_THRESHOLD = 5;

    private final NodeLoad load;
    private final ServiceLoad service;
    private final int failures;
    private final boolean lacksEncryption;
    private final boolean impaired;
    private int serviceTasks;

    /**
     * {@code lacksEncryption} is true if a task on this node could not reach other nodes on one of the service's networks.
     * Such a node is the last choice, because all later tasks would have to run on it too.
     */
    NodeCandidate(
            NodeLoad load,
            ServiceLoad service,
            int serviceTasks,
            int failures,
            boolean lacksEncryption,
            boolean impaired) {
        this.impaired = impaired;
        this.lacksEncryption = lacksEncryption;
        this.load = load;
        this.service = service;
        this.serviceTasks = serviceTasks;
        this.failures = failures < FAILURE_THRESHOLD ? 0 : failures;
    }

    NodeLoad load() {
        return load;
    }

    Node node() {
        return load.node();
    }

    int serviceTasks() {
        return serviceTasks;
    }

    /** The service's tasks that count toward its spread. */
    int stayingTasks() {
        return serviceTasks - service.departing(load.index());
    }

    boolean hasReplacedTask() {
        return service.replacesOn(load.index());
    }

    /** Whether the node has no penalty other than its load. */
    boolean preferred() {
        return !lacksEncryption && failures == 0 && !impaired;
    }

    void reserve(Demand demand) {
        load.reserve(demand, true);
        service.add(load.index(), 1);
        serviceTasks++;
    }

    @Override
    public int compareTo(NodeCandidate other) {
        if (lacksEncryption != other.lacksEncryption) {
            return lacksEncryption ? 1 : -1;
        }
        if (failures != other.failures) {
            return Integer.compare(failures, other.failures);
        }
        if (impaired != other.impaired) {
            return impaired ? 1 : -1;
        }
        if (stayingTasks() != other.stayingTasks()) {
            return Integer.compare(stayingTasks(), other.stayingTasks());
        }
        return load.compareLoad(other.load);
    }

    @Override
    public boolean equals(Object other) {
        return this == other;
    }

    @Override
    public int hashCode() {
        return load.index();
    }
}
