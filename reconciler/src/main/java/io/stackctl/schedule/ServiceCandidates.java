package io.stackctl.schedule;

import io.stackctl.cluster.SpecVersion;
import java.util.BitSet;

/** Turns nodes into candidates for the tasks of one spec. */
final class ServiceCandidates {
    private final ServiceLoad service;
    private final SpecVersion version;
    private final boolean encrypted;
    private final BitSet impaired;

    /** {@code impaired} holds the indexes of the nodes to avoid because they report a node condition. */
    ServiceCandidates(ServiceLoad service, SpecVersion version, Demand demand, BitSet impaired) {
        this.impaired = impaired;
        this.service = service;
        this.version = version;
        this.encrypted = !demand.encrypted().isEmpty();
    }

    NodeCandidate of(NodeLoad node) {
        return new NodeCandidate(
                node,
                service,
                service.tasks(node.index()),
                service.failures(version, node.index()),
                lacksEncryption(node),
                impaired.get(node.index()));
    }

    /** Whether the node ranks by its load alone: it is not avoided, and the service has had no task or failure there. */
    boolean ranksByLoadOnly(NodeLoad node) {
        return !service.hasUsed(node.index()) && !lacksEncryption(node) && !impaired.get(node.index());
    }

    private boolean lacksEncryption(NodeLoad node) {
        return encrypted && !node.node().encrypts();
    }
}
