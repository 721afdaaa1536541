package io.stackctl.node.control.session;

import io.stackctl.cluster.NodeId;
import io.stackctl.node.store.LogFormat;
import io.stackctl.view.Comparisons;
import io.stackctl.view.Pictures;
import io.stackctl.wire.proto.Assignments;

/** The message that opens an agent session, for tests in other packages. */
public final class FirstAssignments {
    private FirstAssignments() {}

    /** Encodes the node's tasks, with their secrets and registry credentials opened. */
    public static Assignments of(Pictures pictures, NodeId node) {
        return new AssignmentFeed(false, LogFormat.HIGHEST, Comparisons.ANEW)
                .next(pictures.picture(node), pictures.state())
                .orElseThrow();
    }
}
