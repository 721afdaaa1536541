package io.stackctl.node.control.loop;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.management.ThreadMXBean;
import io.stackctl.cluster.Bytes;
import io.stackctl.cluster.Change;
import io.stackctl.cluster.ClusterSettings;
import io.stackctl.cluster.ClusterState;
import io.stackctl.cluster.ConfigId;
import io.stackctl.cluster.RequestId;
import io.stackctl.cluster.StoredConfig;
import io.stackctl.fixtures.Await;
import io.stackctl.fixtures.LargeCluster;
import io.stackctl.fixtures.node.MemoryStore;
import io.stackctl.node.control.event.EventLog;
import io.stackctl.node.control.request.ContentRequests;
import io.stackctl.node.control.request.ContentVault;
import io.stackctl.node.control.rpc.Replies;
import io.stackctl.plan.ObjectKind;
import io.stackctl.reconcile.Reconciler;
import io.stackctl.reconcile.TickCache;
import io.stackctl.spec.ContentVersion;
import io.stackctl.spec.Immutable;
import java.lang.management.ManagementFactory;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

/** Counts the leader's work per write, in transactions, ticks and allocated bytes, which do not depend on the host's load. */
class WriteCostTest {
    private static final Duration LIMIT = Duration.ofMinutes(1);
    private static final int WRITES = 100;
    private static final Bytes CONTENT = Bytes.of(new byte[] {1});

    private record Cost(int transactions, int ticks, long bytesPerWrite) {}

    @Test
    void aWriteCostsAboutTheSameInALargeCluster() throws Exception {
        var small = cost(cluster(1, 1));
        var large = cost(cluster(50, 5_000));

        assertThat(large.transactions()).isEqualTo(WRITES);
        assertThat(large.ticks()).as("one per write, and one for the fence").isLessThanOrEqualTo(WRITES + 2);
        assertThat(small.bytesPerWrite()).isLessThan(100_000);
        assertThat(large.bytesPerWrite()).isLessThan(small.bytesPerWrite() * 3 / 2);
    }

    @Test
    void aNodeThatReconnectsUnchangedCausesNoWrite() {
        var state = cluster(1, 1);
        var node = state.nodes().get(LargeCluster.nodeId(0)).orElseThrow();
        var later = node.updatedAt().plusSeconds(1);

        assertThat(NodeReports.sessionStarted(
                        state, node.id(), node.description(), node.status().address(), later))
                .isEmpty();
        assertThat(NodeReports.sessionStarted(state, node.id(), node.description(), "192.0.2.99:2377", later))
                .hasSize(1);
    }

    /** Each network has 10 services of 5 tasks. */
    private static ClusterState cluster(int networks, int configs) {
        var state = new LargeCluster(3, networks, 10, 5, 0).state();
        var known = state.settings();
        state = state.with(new Change.PutSettings(new ClusterSettings(
                known.id(),
                known.format(),
                known.taskHistory(),
                known.addressPools(),
                known.poolPrefix(),
                known.lastSubnet(),
                known.nodeDownAfter(),
                Optional.of(ContentVault.newKey()))));
        for (int number = 0; number < configs; number++) {
            state = state.with(new Change.PutConfig(new StoredConfig(
                    new ConfigId("c" + number),
                    Optional.empty(),
                    "old" + number,
                    new ContentVersion("1"),
                    Immutable.emptyMap(),
                    CONTENT,
                    Instant.EPOCH)));
        }
        return state;
    }

    private static Cost cost(ClusterState state) throws Exception {
        var ticks = new AtomicInteger();
        var thread = new CompletableFuture<Thread>();
        var tickCache = new TickCache();
        TickSource reconciler = (current, observed, ids) -> {
            thread.complete(Thread.currentThread());
            ticks.incrementAndGet();
            return Reconciler.tick(current, observed, ids, tickCache);
        };
        // The clock stands still, so no node times out.
        try (var store = new MemoryStore(state);
                var loop = new ControlLoop(
                        store,
                        new RandomIds(),
                        InstantSource.fixed(Instant.EPOCH),
                        () -> 0,
                        () -> reconciler,
                        Throwable::printStackTrace)) {
            loop.start();
            store.start(new EventLog(new Publisher(loop), loop.quarantines()));
            Await.until("the manager is the leader", LIMIT, loop::isLeader);
            write(loop, "warm-up");

            var threads = (ThreadMXBean) ManagementFactory.getThreadMXBean();
            long id = thread.join().threadId();
            int transactionsBefore = store.log().size();
            int ticksBefore = ticks.get();
            long bytesBefore = threads.getThreadAllocatedBytes(id);
            write(loop, "counted");
            return new Cost(
                    store.log().size() - transactionsBefore,
                    ticks.get() - ticksBefore,
                    (threads.getThreadAllocatedBytes(id) - bytesBefore) / WRITES);
        }
    }

    private static void write(ControlLoop loop, String prefix) throws Exception {
        for (int number = 0; number < WRITES; number++) {
            var name = prefix + number;
            var _ = Replies.await(loop.submit(new ContentRequests.Create(
                    new RequestId(name),
                    ObjectKind.CONFIG,
                    name,
                    Immutable.emptyMap(),
                    CONTENT,
                    Optional.empty(),
                    Optional.empty())));
        }
        loop.flush(LIMIT);
    }
}
