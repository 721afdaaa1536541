package io.stackctl.node.control.session;

import io.stackctl.cluster.NodeId;
import io.stackctl.node.control.ContainedBugs;
import io.stackctl.node.control.containment.Quarantines;
import io.stackctl.node.store.LogFormat;
import io.stackctl.view.Comparisons;
import io.stackctl.view.DesiredNodeStates;
import io.stackctl.wire.proto.Assignments;
import java.time.InstantSource;

/** The message that opens an agent session, for tests in other packages. */
public final class FirstAssignments {
    private FirstAssignments() {}

    /** Encodes the node's tasks, with their secrets and registry credentials opened. Fails if the feed contains a bug. */
    public static Assignments of(DesiredNodeStates nodeStates, NodeId node) {
        var quarantines = new Quarantines(InstantSource.system(), () -> {});
        var message = new AssignmentFeed(LogFormat.HIGHEST, Comparisons.UNCACHED, quarantines)
                .next(nodeStates.desiredState(node), nodeStates.state())
                .orElseThrow();
        ContainedBugs.assertNone(quarantines.bugCounts());
        return message;
    }
}
