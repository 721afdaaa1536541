package io.stackctl.node.control.loop;

import static org.assertj.core.api.Assertions.assertThat;

import io.stackctl.cluster.Revision;
import io.stackctl.fixtures.LargeCluster;
import io.stackctl.spec.Immutable;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class MessageBatchesTest {
    private static final long GAP_PER_NODE = LoopLimits.BATCH_DELAY_PER_NODE.toNanos();
    private static final long NO_TICK = Long.MAX_VALUE;
    private static final Message APPLIED = new Message.RevisionApplied(LargeCluster.nodeId(0), () -> Revision.ZERO);
    private static final Message REPORT =
            new Message.StatusesReported(LargeCluster.nodeId(0), Immutable.emptyMap(), () -> {});

    private record Arrival(long at, Message message) {}

    private final Queue<Arrival> script = new ArrayDeque<>();
    private long lastArrival;
    private long now;

    @ParameterizedTest
    @ValueSource(ints = {200, 2_000})
    void aBurstOfRepliesIsOneIteration(int nodes) throws Exception {
        arrive(nodes, APPLIED, 4 * GAP_PER_NODE);
        arrive(nodes / 10, REPORT, 4 * GAP_PER_NODE);
        assertThat(batchSizes(nodes, NO_TICK)).containsExactly(nodes + nodes / 10);
    }

    @ParameterizedTest
    @ValueSource(ints = {200, 2_000})
    void aPauseEndsTheBatch(int nodes) throws Exception {
        arrive(2, REPORT, nodes * GAP_PER_NODE + 1);
        assertThat(batchSizes(nodes, NO_TICK)).containsExactly(1, 1);
    }

    @ParameterizedTest
    @ValueSource(ints = {200, 2_000})
    void aSteadyStreamDoesNotExtendTheWaitIndefinitely(int nodes) throws Exception {
        int most = LoopLimits.MAX_BATCH_DELAY_MULTIPLE + 1;
        arrive(most + 1, REPORT, nodes * GAP_PER_NODE);
        assertThat(batchSizes(nodes, NO_TICK)).containsExactly(most, 1);
    }

    @Test
    void aTickThatIsDueShortensTheWait() throws Exception {
        arrive(4, REPORT, 200 * GAP_PER_NODE);
        assertThat(batchSizes(200, 0)).containsExactly(2, 2);
    }

    @Test
    void afterARequestOnlyQueuedMessagesJoinTheBatch() throws Exception {
        arrive(1, REPORT, 1);
        arrive(1, new Message.Fence(() -> {}), 1);
        arrive(1, REPORT, 0);
        arrive(1, REPORT, 1);
        assertThat(batchSizes(2_000, NO_TICK)).containsExactly(3, 1);
    }

    @Test
    void reportsAreLimitedToOneTransaction() throws Exception {
        arrive(LoopLimits.MAX_MESSAGES_PER_ITERATION + 1, REPORT, 0);
        assertThat(batchSizes(2_000, NO_TICK)).containsExactly(LoopLimits.MAX_MESSAGES_PER_ITERATION, 1);
    }

    @Test
    void acknowledgementsAreLimitedToTheCapacityOfTheQueue() throws Exception {
        arrive(LoopLimits.QUEUE_CAPACITY + 1, APPLIED, 0);
        assertThat(batchSizes(2_000, NO_TICK)).containsExactly(LoopLimits.QUEUE_CAPACITY, 1);
    }

    @Test
    void theNextTermStartsInAnotherBatch() throws Exception {
        arrive(1, REPORT, 0);
        arrive(1, new Message.LeaderStopped(), 0);
        arrive(1, new Message.LeaderStarted(2), 0);
        assertThat(batchSizes(200, NO_TICK)).containsExactly(2, 1);
    }

    private void arrive(int count, Message message, long gap) {
        for (int i = 0; i < count; i++) {
            lastArrival += gap;
            script.add(new Arrival(lastArrival, message));
        }
    }

    private List<Integer> batchSizes(int nodes, long untilTick) throws InterruptedException {
        var batches = new MessageBatches(this::poll, () -> now);
        var sizes = new ArrayList<Integer>();
        while (!script.isEmpty()) {
            sizes.add(batches.startingWith(poll(lastArrival), nodes, untilTick).size());
        }
        return sizes;
    }

    private @Nullable Message poll(long timeout) {
        long until = now + Math.max(0, timeout);
        if (script.isEmpty() || script.element().at() > until) {
            now = until;
            return null;
        }
        now = Math.max(now, script.element().at());
        return script.remove().message();
    }
}
