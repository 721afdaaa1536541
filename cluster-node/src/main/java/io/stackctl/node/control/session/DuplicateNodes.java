package io.stackctl.node.control.session;

import io.grpc.Status;
import io.grpc.StatusException;
import io.stackctl.cluster.NodeId;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.function.LongSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/*
 * A second connection from another address is either the same node after an address change, or a clone of its disk.
 * After an address change, the open session falls silent and ends within a few heartbeats. An agent has only one
 * session, so a session that keeps receiving messages proves that there are two daemons.
 */
/** Keeps a host from taking over the session of a node that is connected from another address. */
final class DuplicateNodes {
    private static final Logger LOG = LoggerFactory.getLogger(DuplicateNodes.class);

    /** The number of new messages on the open session that prove a duplicate. */
    static final int DUPLICATE_THRESHOLD = 5;

    /** Agents retry more often than this, so a later attempt is unrelated to the earlier ones. */
    static final Duration FORGET_AFTER = Duration.ofSeconds(15);

    /**
     * The node's open session.
     *
     * @param source the address that it comes from; empty for the leader's own agent
     * @param messages the number of messages that arrived some time after the previous message, and therefore did not
     *     come from a backlog
     */
    record OpenSession(long session, String source, long messages) {}

    private record Contender(NodeId node, long session, String source) {}

    private record Attempts(long messagesBefore, long lastAt, boolean logged) {}

    private final LongSupplier nanos;
    private final Map<Contender, Attempts> attemptsByContender = new HashMap<>();

    DuplicateNodes(LongSupplier nanos) {
        this.nanos = nanos;
    }

    /**
     * Checks a new session from {@code source}, which is empty for the leader's own agent.
     *
     * @throws StatusException UNAVAILABLE while the node may only have changed its address, and ALREADY_EXISTS for a
     *     duplicate
     */
    synchronized void admit(NodeId node, String source, OpenSession openSession) throws StatusException {
        if (source.isEmpty() || source.equals(openSession.source())) {
            return;
        }
        long now = nanos.getAsLong();
        attemptsByContender.values().removeIf(attempts -> now - attempts.lastAt() > FORGET_AFTER.toNanos());
        var contender = new Contender(node, openSession.session(), source);
        var earlier = attemptsByContender.getOrDefault(contender, new Attempts(openSession.messages(), now, false));
        boolean isDuplicate = openSession.messages() - earlier.messagesBefore() >= DUPLICATE_THRESHOLD;
        attemptsByContender.put(contender, new Attempts(earlier.messagesBefore(), now, isDuplicate));
        var other = openSession.source().isEmpty() ? "the leader" : "the host at " + openSession.source();
        if (!isDuplicate) {
            throw Status.UNAVAILABLE
                    .withDescription("node " + node + " is still connected from " + other)
                    .asException();
        }
        if (!earlier.logged()) {
            LOG.warn("refusing the host at {}: it has the identity of node {}, which is {}", source, node, other);
        }
        throw Status.ALREADY_EXISTS
                .withDescription(other + " is connected with the same identity, node " + node)
                .asException();
    }
}
