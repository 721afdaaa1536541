package io.stackctl.node.control.leader;

import io.grpc.Metadata;
import io.grpc.Status;
import io.grpc.StatusException;
import io.stackctl.cluster.ClusterState;
import io.stackctl.cluster.NodeId;
import io.stackctl.wire.StaleRead;
import io.stackctl.wire.proto.BackupsGrpc;
import io.stackctl.wire.proto.ControlGrpc;
import io.stackctl.wire.proto.TrustRulesGrpc;
import io.stackctl.wire.proto.WebhooksGrpc;
import java.time.Duration;
import java.util.List;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.Supplier;

/**
 * Decides which manager serves a call. Any manager serves a read once it has confirmed that it has every previously
 * acknowledged write, or immediately if the caller accepts stale data.
 */
public final class ReadRouter {
    /** Served by the leader, because only the leader knows whether the other managers are reachable. */
    private static final String LIST_NODES = ControlGrpc.getListNodesMethod().getFullMethodName();

    /** Served by the leader, because problems are timed with its clock. */
    private static final String LIST_PROBLEMS =
            WebhooksGrpc.getListProblemsMethod().getFullMethodName();

    private static final SortedSet<String> READ_METHODS = new TreeSet<>(List.of(
            ControlGrpc.getListStacksMethod().getFullMethodName(),
            ControlGrpc.getListServicesMethod().getFullMethodName(),
            ControlGrpc.getListTasksMethod().getFullMethodName(),
            LIST_NODES,
            LIST_PROBLEMS,
            ControlGrpc.getDescribeStackMethod().getFullMethodName(),
            ControlGrpc.getDescribeRevisionMethod().getFullMethodName(),
            ControlGrpc.getAwaitRevisionMethod().getFullMethodName(),
            ControlGrpc.getDescribeClusterMethod().getFullMethodName(),
            ControlGrpc.getListNetworksMethod().getFullMethodName(),
            ControlGrpc.getListSecretsMethod().getFullMethodName(),
            ControlGrpc.getListConfigsMethod().getFullMethodName(),
            ControlGrpc.getListClientCertificatesMethod().getFullMethodName(),
            TrustRulesGrpc.getListTrustRulesMethod().getFullMethodName(),
            WebhooksGrpc.getListWebhooksMethod().getFullMethodName(),
            BackupsGrpc.getDescribeBackupsMethod().getFullMethodName(),
            ControlGrpc.getBackupMethod().getFullMethodName()));

    private final NodeId self;
    private final Supplier<ClusterState> state;
    private final Freshness freshness;

    public ReadRouter(NodeId self, Supplier<ClusterState> state, Freshness freshness) {
        this.self = self;
        this.state = state;
        this.freshness = freshness;
    }

    /** Where a call is served. */
    sealed interface ReadRoute {
        /**
         * On this manager.
         *
         * @param headers the headers to add to the response
         */
        record Local(Metadata headers) implements ReadRoute {}

        /** On the leader. */
        record OnLeader() implements ReadRoute {}

        record Refused(StatusException failure) implements ReadRoute {}
    }

    /** Routes a call, waiting for a quorum if the call needs one. */
    ReadRoute route(String method, Metadata requestHeaders) throws InterruptedException {
        if (method.equals(ControlGrpc.getDiagnoseMethod().getFullMethodName())) {
            // Diagnostics describe this particular manager, especially when it is partitioned.
            return new ReadRoute.Local(new Metadata());
        }
        boolean stale = requestHeaders.containsKey(StaleRead.REQUESTED);
        if (!READ_METHODS.contains(method)) {
            return stale
                    ? refused(Status.INVALID_ARGUMENT, "--stale can only be used with read-only commands")
                    : new ReadRoute.OnLeader();
        }
        if (stale) {
            return state.get().settings().id().isEmpty()
                    ? refused(
                            Status.FAILED_PRECONDITION,
                            "this manager has not reached a quorum since its daemon started, so it has no confirmed state to read")
                    : new ReadRoute.Local(stalenessHeaders());
        }
        if (!freshness.isReplicated()) {
            return new ReadRoute.OnLeader();
        }
        if (freshness.await(LeaderLimits.LEADER_TIMEOUT)) {
            return method.equals(LIST_NODES) || method.equals(LIST_PROBLEMS)
                    ? new ReadRoute.OnLeader()
                    : new ReadRoute.Local(new Metadata());
        }
        return refused(
                Status.UNAVAILABLE,
                "The swarm does not have a leader. It's possible that too few managers are online. Make sure "
                        + "more than half of the managers are online. Use --stale to read this manager's last known "
                        + "state.");
    }

    /**
     * Whether this manager may serve a call that was forwarded to it as the leader. It may have lost leadership without
     * knowing, so a read waits for a quorum. A write needs a quorum anyway.
     */
    boolean mayServe(String method) throws InterruptedException {
        return !READ_METHODS.contains(method) || freshness.await(LeaderLimits.LEADER_TIMEOUT);
    }

    private static ReadRoute refused(Status status, String message) {
        return new ReadRoute.Refused(status.withDescription(message).asException());
    }

    private Metadata stalenessHeaders() {
        var headers = new Metadata();
        headers.put(StaleRead.MANAGER, self.value());
        headers.put(StaleRead.REVISION, state.get().revision().toString());
        headers.put(
                StaleRead.AGE_MILLIS,
                freshness.age().map(Duration::toMillis).map(String::valueOf).orElse(""));
        return headers;
    }
}
