package io.stackctl.node.control.loop;

import static org.assertj.core.api.Assertions.assertThat;

import io.stackctl.cluster.Revision;
import io.stackctl.cluster.Transaction;
import io.stackctl.fixtures.Await;
import io.stackctl.fixtures.LargeCluster;
import io.stackctl.fixtures.node.MemoryStore;
import io.stackctl.reconcile.Tick;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

final class UpdateRoundsTest {
    private static final Duration LIMIT = Duration.ofMinutes(1);

    private final MemoryStore store = new MemoryStore();
    private final Publisher publisher = new Publisher(new ControlLoop(
            store,
            new RandomIds(),
            InstantSource.system(),
            System::nanoTime,
            () -> (_, _, _) -> new Tick(List.of(), Optional.empty()),
            Throwable::printStackTrace));
    private final AtomicLong nanos = new AtomicLong();
    private final UpdateRounds rounds = new UpdateRounds(publisher, nanos::get);

    @AfterEach
    void close() {
        publisher.close();
        store.close();
    }

    @Test
    void theRevisionsCommittedDuringARoundCostEachNodeOneUpdate() throws Exception {
        for (int nodes : List.of(10, 100)) {
            publisher.restored(new LargeCluster(nodes, 0, 0, 0, 0).state());
            var first = commit();
            endRound();
            for (int session = 0; session < nodes; session++) {
                assertThat(currentRevision()).isEqualTo(first);
                commit();
            }
            endRound();
            assertThat(currentRevision().value()).isEqualTo(first.value() + nodes);
        }
    }

    @Test
    void aRoundThatTookLongToSendLastsLonger() throws Exception {
        publisher.restored(new LargeCluster(100, 0, 0, 0, 0).state());
        commit();
        var first = currentRevision();
        var second = commit();

        nanos.set(Duration.ofMillis(15).toNanos());
        rounds.recordUpdate(first, Duration.ZERO);

        nanos.set(Duration.ofMillis(44).toNanos());
        assertThat(currentRevision()).isEqualTo(first);
        nanos.set(Duration.ofMillis(45).toNanos());
        assertThat(currentRevision()).isEqualTo(second);
    }

    @Test
    void allSessionsGetTheRoundAfterTheWatchingSessionHasEnded() throws Exception {
        var received = new AtomicInteger();
        var watcher = waitingSession(received);
        waitingSession(received);
        waitingSession(received);
        watcher.interrupt();
        assertThat(watcher.join(LIMIT)).isTrue();

        commit();

        Await.until("both sessions have the round", LIMIT, () -> received.get() == 2);
    }

    @Test
    void anIdleHostKeepsTheUsualLength() {
        assertThat(millis(200, 200, 0)).isEqualTo(100);
        assertThat(millis(200, 0, 0)).isEqualTo(40);
    }

    @Test
    void aRoundLastsAtMostHalfTheHeartbeatInterval() {
        assertThat(millis(400, 400, 3_000)).isEqualTo(500);
    }

    @Test
    void theRoundsOfASmallClusterStayShortOnABusyHost() {
        assertThat(millis(4, 4, 3_000)).isEqualTo(10);
    }

    private Thread waitingSession(AtomicInteger received) {
        var thread = Thread.ofVirtual().start(() -> {
            try {
                var _ = rounds.awaitAfter(Revision.ZERO, Duration.ofHours(1));
                received.incrementAndGet();
            } catch (InterruptedException _) {
                // The session has ended.
            }
        });
        Await.until("the session waits", LIMIT, () -> thread.getState() == Thread.State.TIMED_WAITING);
        return thread;
    }

    private Revision currentRevision() throws InterruptedException {
        return rounds.awaitAfter(Revision.ZERO, Duration.ZERO).revision();
    }

    private void endRound() {
        nanos.addAndGet(Duration.ofSeconds(1).toNanos());
    }

    private Revision commit() {
        var before = publisher.state();
        var after = before.restoredAs(before.revision().next(), Instant.EPOCH);
        publisher.applied(
                before,
                after,
                new Transaction(before.revision(), Instant.EPOCH, "test", List.of(), List.of(), List.of()));
        return after.revision();
    }

    private static long millis(int nodes, int updates, long sendMillis) {
        return UpdateRounds.length(nodes, updates, Duration.ofMillis(sendMillis))
                .toMillis();
    }
}
