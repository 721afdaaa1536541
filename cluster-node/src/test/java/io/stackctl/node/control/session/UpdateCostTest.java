package io.stackctl.node.control.session;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.management.ThreadMXBean;
import io.stackctl.cluster.Change;
import io.stackctl.cluster.Revision;
import io.stackctl.cluster.Serving;
import io.stackctl.fixtures.LargeCluster;
import io.stackctl.fixtures.node.MemoryStore;
import io.stackctl.node.control.loop.ControlLoop;
import io.stackctl.node.control.loop.Publisher;
import io.stackctl.node.control.loop.RandomIds;
import io.stackctl.node.store.LogFormat;
import io.stackctl.reconcile.Tick;
import io.stackctl.view.Comparisons;
import io.stackctl.view.DesiredNodeStates;
import io.stackctl.view.ViewGuard;
import io.stackctl.wire.DecodeException;
import io.stackctl.wire.DesiredNodeStateCodec;
import java.lang.management.ManagementFactory;
import java.time.InstantSource;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiFunction;
import org.junit.jupiter.api.Test;

/** Counts the leader's work for sending one replaced task, behind a published port, to every node. */
final class UpdateCostTest {
    /**
     * @param computed the differences and message parts that were computed, for all nodes together
     * @param encoded the distinct objects among the DNS, address and port changes in the messages
     */
    private record Cost(int computed, int encoded, long sentPerNode, long allocatedPerNode) {}

    private static final class Counting implements Comparisons {
        private final Comparisons cache;
        private final Set<Object> results = Collections.newSetFromMap(new IdentityHashMap<>());

        Counting(Comparisons cache) {
            this.cache = cache;
        }

        @Override
        public <T, D> D between(T before, T after, BiFunction<T, T, D> difference) {
            var result = cache.between(before, after, difference);
            results.add(result);
            return result;
        }
    }

    @Test
    void aChangeIsComputedAndEncodedOnceForAnyNumberOfNodes() throws Exception {
        var small = cost(10, 2);
        var large = cost(100, 2);

        assertThat(large.computed()).isEqualTo(small.computed());
        assertThat(large.encoded())
                .as("zone, new and old address, virtual IP, port")
                .isEqualTo(small.encoded())
                .isEqualTo(5);
        assertThat(large.sentPerNode()).isLessThanOrEqualTo(small.sentPerNode()).isLessThan(1_000);
    }

    @Test
    void anUpdateCostsAboutTheSameForANodeWithManyOtherNetworks() throws Exception {
        var _ = cost(2, 1); // Loading classes allocates too.
        var small = cost(10, 8);
        var large = cost(10, 80);

        assertThat(large.computed()).isEqualTo(small.computed());
        assertThat(large.sentPerNode()).isEqualTo(small.sentPerNode());
        assertThat(large.allocatedPerNode()).isLessThan(small.allocatedPerNode() * 3);
    }

    /** Each node has two tasks on each network. */
    private static Cost cost(int nodes, int networks) throws DecodeException {
        var cluster = new LargeCluster(nodes, networks, 1, 2 * nodes, 1);
        var serving = new Serving.InRotation(new Revision(1));
        List<Change> changes = List.of(
                new Change.RemoveTask(cluster.task(0, 0, 0, serving).key()),
                new Change.PutTask(cluster.task(0, 0, 1, serving)));
        var before = DesiredNodeStates.of(cluster.state());
        var after = before.next(before.state().with(changes), changes, ViewGuard.NONE);
        var publisher = publisher();
        var shared = new Counting(publisher.rounds().comparisons());
        var threads = (ThreadMXBean) ManagementFactory.getThreadMXBean();
        Set<Object> parts = Collections.newSetFromMap(new IdentityHashMap<>());
        long sent = 0;
        long allocated = 0;
        for (var node : before.state().nodes()) {
            var known = before.desiredState(node.id());
            var feed = new AssignmentFeed(LogFormat.HIGHEST, shared, publisher.quarantines());
            feed.resumeFrom(Optional.of(known));
            long start = threads.getCurrentThreadAllocatedBytes();
            var message = feed.next(after.desiredStateAfter(before, known, shared), after.state())
                    .orElseThrow();
            allocated += threads.getCurrentThreadAllocatedBytes() - start;
            sent += message.getSerializedSize();
            parts.addAll(message.getZoneChangesList());
            parts.addAll(message.getEndpointsList());
            parts.addAll(message.getServicesList());
            parts.addAll(message.getFrontendChangesList());
            assertThat(DesiredNodeStateCodec.fromMessage(message, node.id(), Optional.of(known)))
                    .isEqualTo(after.desiredState(node.id()));
        }
        return new Cost(shared.results.size(), parts.size(), sent / nodes, allocated / nodes);
    }

    private static Publisher publisher() {
        try (var store = new MemoryStore()) {
            return new Publisher(new ControlLoop(
                    store,
                    new RandomIds(),
                    InstantSource.system(),
                    System::nanoTime,
                    () -> (_, _, _) -> new Tick(List.of(), Optional.empty()),
                    Throwable::printStackTrace));
        }
    }
}
