package io.stackctl.node.control.leader;

import io.grpc.Metadata;
import io.grpc.Status;
import io.grpc.StatusException;
import io.stackctl.cluster.ClusterState;
import io.stackctl.cluster.NodeId;
import io.stackctl.node.control.containment.Quarantines;
import io.stackctl.wire.StaleRead;
import io.stackctl.wire.proto.ControlGrpc;
import java.time.Duration;
import java.util.List;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.Supplier;

/**
 * Which calls only read, and who answers them: any manager, once it is sure that it knows everything that was
 * acknowledged before; at once, where the caller is content with what the manager knows.
 */
public final class Reads {
    /** Only the leader hears whether the other managers are there. */
    private static final String NODES = ControlGrpc.getListNodesMethod().getFullMethodName();

    private static final SortedSet<String> METHODS = new TreeSet<>(List.of(
            ControlGrpc.getListStacksMethod().getFullMethodName(),
            ControlGrpc.getListServicesMethod().getFullMethodName(),
            ControlGrpc.getListTasksMethod().getFullMethodName(),
            NODES,
            ControlGrpc.getDescribeStackMethod().getFullMethodName(),
            ControlGrpc.getDescribeRevisionMethod().getFullMethodName(),
            ControlGrpc.getAwaitRevisionMethod().getFullMethodName(),
            ControlGrpc.getDescribeClusterMethod().getFullMethodName(),
            ControlGrpc.getListNetworksMethod().getFullMethodName(),
            ControlGrpc.getListSecretsMethod().getFullMethodName(),
            ControlGrpc.getListConfigsMethod().getFullMethodName(),
            ControlGrpc.getListClientCertificatesMethod().getFullMethodName(),
            ControlGrpc.getBackupMethod().getFullMethodName()));

    private final NodeId self;
    private final Supplier<ClusterState> state;
    private final Freshness freshness;

    public Reads(NodeId self, Supplier<ClusterState> state, Freshness freshness) {
        this.self = self;
        this.state = state;
        this.freshness = freshness;
    }

    /** Who answers a call. */
    sealed interface Way {
        /** This manager. {@code headers}: for its answer. */
        record Here(Metadata headers) implements Way {}

        /** Whoever leads. */
        record ByLeader() implements Way {}

        record Refused(StatusException why) implements Way {}
    }

    /** Waits for a majority where the call needs one. */
    Way way(String method, Metadata asked) throws InterruptedException {
        if (method.equals(ControlGrpc.getDiagnoseMethod().getFullMethodName())) {
            // Of this very manager, most of all when it is cut off.
            return new Way.Here(new Metadata());
        }
        boolean stale = asked.containsKey(StaleRead.ASKED);
        if (!METHODS.contains(method)) {
            return stale
                    ? refused(Status.INVALID_ARGUMENT, "--stale is for commands that only read")
                    : new Way.ByLeader();
        }
        if (stale) {
            return state.get().settings().id().isEmpty()
                    ? refused(
                            Status.FAILED_PRECONDITION,
                            "this manager has not reached a majority since its daemon started, and so knows nothing that"
                                    + " is certain")
                    : new Way.Here(age());
        }
        if (!freshness.asksOthers()) {
            return new Way.ByLeader();
        }
        if (freshness.await(LeaderLimits.LEADER_WAIT)) {
            return method.equals(NODES) || needsUnstoredQuarantines(method)
                    ? new Way.ByLeader()
                    : new Way.Here(new Metadata());
        }
        return refused(
                Status.UNAVAILABLE,
                "The swarm does not have a leader. It's possible that too few managers are online. Make sure more"
                        + " than half of the managers are online. --stale reads what this manager knew last.");
    }

    /**
     * Whether this manager may answer a call that another one passed on to it as the leader: it may lead no longer, and not
     * have heard of that. Waits for a majority where the call only reads; a write needs one anyway.
     */
    boolean mayAnswer(String method) throws InterruptedException {
        return !METHODS.contains(method) || freshness.await(LeaderLimits.LEADER_WAIT);
    }

    /** Until the log format can store quarantines, only the leader knows them. */
    private boolean needsUnstoredQuarantines(String method) {
        return method.equals(ControlGrpc.getListTasksMethod().getFullMethodName())
                && !Quarantines.areStored(state.get());
    }

    private static Way refused(Status status, String sentence) {
        return new Way.Refused(status.withDescription(sentence).asException());
    }

    private Metadata age() {
        var headers = new Metadata();
        headers.put(StaleRead.MANAGER, self.value());
        headers.put(StaleRead.REVISION, state.get().revision().toString());
        headers.put(
                StaleRead.AGE_MILLIS,
                freshness.age().map(Duration::toMillis).map(String::valueOf).orElse(""));
        return headers;
    }
}
