package io.stackctl.node.control.loop;

import io.stackctl.cluster.Node;
import io.stackctl.cluster.NodeId;
import io.stackctl.cluster.Revision;
import io.stackctl.cluster.Status;
import io.stackctl.cluster.TaskKey;
import io.stackctl.node.probe.ProbeResult;
import io.stackctl.node.trust.Principal;
import io.stackctl.wire.ConditionReport;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;

/** Input to the control loop. Every external event arrives as one of these messages, through a single queue. */
public sealed interface Message {
    /** A message about a node. */
    sealed interface OfNode extends Message {
        NodeId node();
    }

    record Submission<T>(Request<T> request, CompletableFuture<Outcome<T>> outcome, Principal principal)
            implements Message {}

    /** The latest statuses of a node's tasks. {@code onProcessed} runs once they have been committed or discarded. */
    record StatusesReported(NodeId node, SortedMap<TaskKey, Status> statuses, Runnable onProcessed) implements OfNode {
        public StatusesReported {
            statuses = io.stackctl.spec.Immutable.sorted((Map<TaskKey, Status>) statuses);
        }
    }

    /**
     * A node has opened a session and described itself.
     *
     * @param session the session's sequence number on this manager; later sessions have higher numbers
     */
    record SessionStarted(NodeId node, long session, Node.Description description, String address, boolean hostShutdown)
            implements OfNode {}

    record HostShutdownAnnounced(NodeId node) implements OfNode {}

    /** A node has asked for a session, but has applied a newer state than this leader has. */
    record LeaderRefused(NodeId node) implements OfNode {
        /** The section of the manual that tells the operator what to do. */
        public static final String HELP = "docs/reference/operations.md#start-a-manager-from-an-old-disk-image";
    }

    record DescriptionReported(NodeId node, Node.Description description) implements OfNode {}

    /** The results of a node's checks of its host. */
    record ConditionsReported(NodeId node, ConditionReport report) implements OfNode {}

    /** A node's certificate chains to the root certificate with this digest, and the node trusts that root. */
    record CertificateReported(NodeId node, String root) implements OfNode {}

    /**
     * A node's session has ended. The node may already have opened another.
     *
     * @param expectedDowntime after a deliberate stop, the time within which the daemon will return; zero means that the node is
     *     leaving
     * @param silence how long the node had been silent before the session ended
     */
    record SessionEnded(NodeId node, long session, Optional<Duration> expectedDowntime, Duration silence)
            implements OfNode {}

    /** The result of probing the port of a node that has no session. */
    record Probed(NodeId node, ProbeResult result) implements OfNode {}

    /**
     * A node has applied a revision to its DNS and load balancing.
     *
     * @param latest supplies the newest applied revision when the message is processed, so that each session needs only
     *     one such message in the queue
     */
    record RevisionApplied(NodeId node, Supplier<Revision> latest) implements OfNode {}

    /**
     * An update for a node has waited this long for CPU time on the leader before it was sent. The delay does not count
     * toward the node being out of sync.
     */
    record UpdateDelayed(NodeId node, Duration delay) implements OfNode {}

    /** A barrier: {@code onReached} runs once all earlier messages have been committed or discarded. */
    record Fence(Runnable onReached) implements Message {}

    record LeaderStarted(long term) implements Message {}

    record LeaderStopped() implements Message {}
}
