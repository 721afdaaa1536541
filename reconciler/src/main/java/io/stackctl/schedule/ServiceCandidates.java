package io.stackctl.schedule;

import io.stackctl.cluster.SpecVersion;

/** Turns nodes into candidates for the tasks of one spec. */
final class ServiceCandidates {
    private final ServiceLoad service;
    private final SpecVersion version;
    private final boolean encrypted;

    ServiceCandidates(ServiceLoad service, SpecVersion version, Demand demand) {
        this.service = service;
        this.version = version;
        this.encrypted = !demand.encrypted().isEmpty();
    }

    NodeCandidate of(NodeLoad node) {
        return new NodeCandidate(
                node, service, service.tasks(node.index()), service.failures(version, node.index()), isSecluded(node));
    }

    /** Whether the node ranks by its load alone: the service has had no task or failure there, and can use its networks. */
    boolean isFresh(NodeLoad node) {
        return !service.hasUsed(node.index()) && !isSecluded(node);
    }

    private boolean isSecluded(NodeLoad node) {
        return encrypted && !node.node().encrypts();
    }
}
