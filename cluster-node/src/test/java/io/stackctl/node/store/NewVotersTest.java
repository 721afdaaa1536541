package io.stackctl.node.store;

import static org.assertj.core.api.Assertions.assertThat;

import io.stackctl.cluster.Bytes;
import io.stackctl.cluster.Change;
import io.stackctl.cluster.ConfigId;
import io.stackctl.cluster.StoredConfig;
import io.stackctl.cluster.Transaction;
import io.stackctl.fixtures.Await;
import io.stackctl.spec.ContentVersion;
import io.stackctl.spec.Immutable;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Managers become voters at inconvenient moments. */
@Tag("store")
class NewVotersTest {
    private static final Duration LIMIT = RaftGroup.TIMEOUT;
    private static final int CONFIGS = 25;
    private static final int CONFIG_BYTES = 4_000_000;

    @TempDir
    private Path directory;

    private static CompletableFuture<Quorum.ChangeResult> add(RaftGroup.Member leader, Peer voter) {
        var outcome = new CompletableFuture<Quorum.ChangeResult>();
        Thread.ofVirtual().start(() -> {
            try {
                outcome.complete(leader.quorum().add(voter, LIMIT));
            } catch (InterruptedException | RuntimeException failure) {
                outcome.completeExceptionally(failure);
            }
        });
        return outcome;
    }

    /** Raft allows one membership change at a time and rejects the second. */
    @Test
    void twoAtOnceBothBecomeVoters() throws Exception {
        try (var group = new RaftGroup(directory, 1, SnapshotRule.DEFAULT)) {
            group.write(10);
            var leader = group.awaitStableLeader();
            var second = group.join(group.peer(1, 1));
            var third = group.join(group.peer(2, 1));

            var outcomes = List.of(add(leader, second.peer()), add(leader, third.peer()));

            for (var outcome : outcomes) {
                assertThat(outcome.get()).isEqualTo(new Quorum.ChangeResult.Done());
            }
            assertThat(leader.quorum().voters()).hasSize(3);
        }
    }

    /** Raft gives up on a new voter that does not catch up. */
    @Test
    void oneThatStartsLaterThanItIsWantedBecomesAVoter() throws Exception {
        try (var group = new RaftGroup(directory, 1, SnapshotRule.DEFAULT)) {
            group.write(10);
            var leader = group.awaitLeader();

            var outcome = add(leader, group.peer(1, 1));
            group.join(group.peer(1, 1));

            assertThat(outcome.get()).isEqualTo(new Quorum.ChangeResult.Done());
        }
    }

    /**
     * If the new manager voted before it had the entries, the quorum would depend on its disk: here, for every write.
     */
    @Test
    void oneVotesOnlyOnceItHasCaughtUp() throws Exception {
        try (var group = new RaftGroup(directory, 1, SnapshotRule.DEFAULT)) {
            group.write(100);
            var leader = group.awaitStableLeader();
            var newcomer = group.join(group.peer(1, 1));
            var diskIsBack = new CountDownLatch(1);
            newcomer.disk().pace(() -> {
                awaitUninterruptibly(diskIsBack);
                return Duration.ZERO;
            });
            var outcome = add(leader, newcomer.peer());
            Await.until(
                    "the leader has contacted the new manager",
                    LIMIT,
                    () -> newcomer.store().quorum().flatMap(Quorum::leader).isPresent());
            try {
                var writes = CompletableFuture.runAsync(() -> write(group, 200));
                assertThat(writes).succeedsWithin(LIMIT);
            } finally {
                diskIsBack.countDown();
            }
            assertThat(outcome.get()).isEqualTo(new Quorum.ChangeResult.Done());
            assertThat(Writes.last(group.awaitAgreement())).isEqualTo(300);
        }
    }

    private static void write(RaftGroup group, int count) {
        try {
            group.write(count);
        } catch (InterruptedException e) {
            throw new IllegalStateException("the test was interrupted", e);
        }
    }

    private static void awaitUninterruptibly(CountDownLatch latch) {
        try {
            latch.await();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    @Test
    void aLargeStateReachesAnEmptyDiskWhileWritesContinue() throws Exception {
        try (var group = new RaftGroup(directory, 3, new SnapshotRule(30, Long.MAX_VALUE))) {
            var random = new Random(1);
            for (int number = 0; number < CONFIGS; number++) {
                put(group, number, random);
            }
            group.write(100);
            group.cutLog();
            var lost = group.members().stream()
                    .filter(member -> member.leads().isEmpty())
                    .findFirst()
                    .orElseThrow();
            group.stopSilently(lost);
            group.network.heal();
            var over = new AtomicBoolean();
            var written = new AtomicInteger();
            var writer = Thread.ofVirtual().start(() -> {
                try {
                    while (!over.get()) {
                        group.write(1);
                        written.incrementAndGet();
                    }
                } catch (InterruptedException e) {
                    Thread.currentThread().interrupt();
                }
            });

            var back = group.back(lost.peer(), new Disk(directory.resolve("empty")));
            Await.until(
                    "the manager has the state",
                    LIMIT,
                    () -> back.store().state().configs().size() > CONFIGS);
            over.set(true);
            writer.join();

            assertThat(back.recorder().restored)
                    .as("the state arrived as a snapshot")
                    .isNotEmpty();
            assertThat(written.get()).isPositive();
            assertThat(Writes.last(group.awaitAgreement())).isEqualTo(102 + written.get());
        }
    }

    private static void put(RaftGroup group, int number, Random random) throws InterruptedException {
        var content = new byte[CONFIG_BYTES];
        random.nextBytes(content);
        var id = new ConfigId("large-" + number);
        while (!group.awaitLeader().store().state().configs().contains(id)) {
            var leader = group.awaitLeader();
            var state = leader.store().state();
            var config = new StoredConfig(
                    id,
                    Optional.empty(),
                    id.value(),
                    new ContentVersion("v"),
                    Immutable.emptyMap(),
                    Bytes.of(content),
                    Instant.EPOCH);
            var transaction = new Transaction(
                    state.revision(),
                    Instant.EPOCH,
                    "large",
                    List.of(),
                    List.of(new Change.PutConfig(config)),
                    List.of());
            leader.store().propose(transaction, leader.leads().orElse(0L));
        }
    }
}
