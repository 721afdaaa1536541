package io.stackctl.node.trust;

import io.grpc.Metadata;
import io.grpc.Status;
import io.grpc.StatusException;
import io.stackctl.cluster.ClusterState;
import io.stackctl.cluster.NodeId;
import io.stackctl.wire.ProblemTrailer;
import io.stackctl.wire.proto.Problem;
import io.stackctl.wire.proto.ProblemKind;

/** Builds the error for a node that is not in the cluster state. */
public final class UnknownNodeErrors {
    private UnknownNodeErrors() {}

    /**
     * Returns the error for a call from such a node. Only a node that was explicitly removed gets the gRPC trailer that
     * makes it stop its tasks. A node that is merely unknown keeps its tasks, because it may have joined recently, or
     * after the backup that the cluster was restored from.
     */
    public static StatusException refusal(NodeId node, ClusterState state) {
        if (state.settings().id().isEmpty() && !state.settings().removedNodes().containsKey(node)) {
            // The first manager becomes leader shortly before it has added its own node.
            return Status.UNAVAILABLE
                    .withDescription("the cluster is still being initialized")
                    .asException();
        }
        var trailers = new Metadata();
        if (state.settings().removedNodes().containsKey(node)) {
            trailers.put(
                    ProblemTrailer.KEY,
                    Problem.newBuilder()
                            .setKind(ProblemKind.PROBLEM_KIND_NODE_REMOVED)
                            .addDetails(Long.toString(state.precedence()))
                            .build());
        }
        return Status.PERMISSION_DENIED
                .withDescription("Permission denied: node " + node + " was removed from swarm")
                .asException(trailers);
    }

    /**
     * The error for a command that an unknown manager forwards. A manager that replays its log after a restart does not
     * yet know the members that joined later, so the client has to try again.
     */
    static StatusException refusalOfForwardedCall(NodeId manager, ClusterState state) {
        return state.settings().removedNodes().containsKey(manager)
                ? refusal(manager, state)
                : Status.UNAVAILABLE
                        .withDescription("this manager does not know node " + manager + " yet; try again")
                        .asException();
    }
}
