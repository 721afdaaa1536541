package io.stackctl.wire;

import static org.assertj.core.api.Assertions.assertThat;

import io.stackctl.cluster.Change;
import io.stackctl.cluster.Desired;
import io.stackctl.cluster.Revision;
import io.stackctl.cluster.Serving;
import io.stackctl.fixtures.LargeCluster;
import io.stackctl.view.DesiredNodeStates;
import io.stackctl.view.NodeStateDelta;
import io.stackctl.view.ViewGuard;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Checks the size of the update that each node receives when one task changes in a large network. */
@Tag("slow")
class ChangedTaskSizeTest {
    private static final int NODES = 500;
    private static final int TASKS = 10_000;
    private static final int MOST = 1024;

    private static final Instant NOW = Instant.EPOCH;
    private static final Serving IN = new Serving.InRotation(new Revision(1));
    private static final LargeCluster CLUSTER = new LargeCluster(NODES, 1, 1, TASKS, 1);

    private DesiredNodeStates nodeStates = DesiredNodeStates.of(CLUSTER.state());

    @Test
    void eachStepOfATaskIsReportedBriefly() {
        var old = CLUSTER.task(0, 77, 0, IN);
        var next = CLUSTER.task(0, 77, 1, Serving.PENDING);
        var leaving = new Serving.Leaving(new Revision(9), NOW, Desired.SHUTDOWN);
        assertThat(List.of(
                        largest(new Change.PutTask(next)),
                        largest(new Change.PutTask(next.serving(new Serving.Pending(new Revision(3))))),
                        largest(new Change.PutTask(next.serving(IN))),
                        largest(new Change.PutTask(old.serving(leaving))),
                        largest(new Change.RemoveTask(old.key()))))
                .allSatisfy(bytes -> assertThat(bytes).isBetween(1, MOST));
    }

    /** Commits the change and returns the size in bytes of the largest message sent to a node. */
    private int largest(Change change) {
        var before = nodeStates;
        var state =
                before.state().with(change).restoredAs(before.state().revision().next(), NOW);
        nodeStates = before.next(state, List.of(change), ViewGuard.NONE);
        return state.nodes()
                .keys()
                .mapToInt(node -> DesiredNodeStateCodec.toMessage(
                                NodeStateDelta.inDetail(before.desiredState(node), nodeStates.desiredState(node)))
                        .build()
                        .getSerializedSize())
                .max()
                .orElseThrow();
    }
}
