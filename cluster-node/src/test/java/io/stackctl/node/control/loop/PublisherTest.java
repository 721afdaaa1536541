package io.stackctl.node.control.loop;

import static org.assertj.core.api.Assertions.assertThat;

import io.stackctl.cluster.Change;
import io.stackctl.cluster.ClusterState;
import io.stackctl.cluster.NodeId;
import io.stackctl.cluster.Serving;
import io.stackctl.cluster.Transaction;
import io.stackctl.fixtures.LargeCluster;
import io.stackctl.fixtures.node.MemoryStore;
import io.stackctl.reconcile.Tick;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class PublisherTest {
    private static final LargeCluster CLUSTER = new LargeCluster(3, 1, 1, 3, 1);

    private final MemoryStore store = new MemoryStore();
    private final ControlLoop loop = new ControlLoop(
            store,
            new RandomIds(),
            InstantSource.system(),
            System::nanoTime,
            () -> (_, _, _) -> new Tick(List.of(), Optional.empty()),
            fault -> {
                throw new AssertionError(fault);
            });
    private final Publisher publisher = new Publisher(loop);
    private ClusterState state = CLUSTER.state();

    @AfterEach
    void close() {
        store.close();
    }

    private void applied(Change change) {
        var before = state;
        state = before.with(change).restoredAs(before.revision().next(), Instant.EPOCH);
        publisher.applied(
                before,
                state,
                new Transaction(before.revision(), Instant.EPOCH, "test", List.of(), List.of(change), List.of()));
    }

    @Test
    void allNodesYieldToTheNodeOfATaskThatIsAboutToTakeClients() {
        publisher.restored(state);
        var task = CLUSTER.task(0, 0, 1, Serving.PENDING);
        var own = task.node().orElseThrow();
        assertThat(givingWay()).isEmpty();

        applied(new Change.PutTask(
                task.serving(new Serving.Pending(state.revision().next()))));
        assertThat(givingWay()).hasSize(2).doesNotContain(own);

        // The task is now serving, so the other nodes must be updated immediately.
        applied(new Change.PutTask(
                task.serving(new Serving.InRotation(state.revision().next()))));
        assertThat(givingWay()).isEmpty();
    }

    @Test
    void nothingYieldsWhileATaskIsRemoved() {
        publisher.restored(state);
        var first = CLUSTER.task(0, 0, 1, Serving.PENDING);
        var second = CLUSTER.task(0, 1, 1, Serving.PENDING);
        applied(new Change.PutTask(
                first.serving(new Serving.Pending(state.revision().next()))));
        applied(new Change.PutTask(
                second.serving(new Serving.Pending(state.revision().next()))));
        // Neither of the two nodes with starting tasks is delayed.
        assertThat(givingWay())
                .hasSize(1)
                .doesNotContain(first.node().orElseThrow(), second.node().orElseThrow());

        applied(new Change.PutTask(CLUSTER.task(0, 2, 0, Serving.OUT)));
        assertThat(givingWay()).isEmpty();
    }

    private List<NodeId> givingWay() {
        return state.nodes().keys().filter(publisher::shouldDelay).toList();
    }
}
