package io.stackctl.node.store;

import static org.assertj.core.api.Assertions.assertThat;

import io.stackctl.fixtures.Await;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Like {@link RaftFaultsTest}, but one layer up: clients call any complete manager and retry requests that got no
 * response. Each write is applied once, and no read returns a state older than its request. {@code -Draft.seeds=N} runs
 * more seeds, {@code -Draft.seed=S} runs one.
 */
@Tag("store")
class ClientFaultsTest {
    private static final int SEEDS = 1;
    /** Each fault is injected once, in random order. */
    private static final List<Faults.Kind> FAULTS = List.of(
            Faults.Kind.LEADER_ISOLATED,
            Faults.Kind.CUT_ONE_WAY,
            Faults.Kind.CUT_BOTH_WAYS,
            Faults.Kind.DELAYS,
            Faults.Kind.KILL,
            Faults.Kind.SLOW_DISK,
            Faults.Kind.OTHER_VOTERS);

    private static final int CLIENTS = 5;
    private static final int OPERATIONS_BETWEEN = 60;
    private static final Duration BETWEEN = Duration.ofMillis(1_500);

    @TempDir
    private Path directory;

    private final History history = new History();
    private final AtomicBoolean over = new AtomicBoolean();
    private final List<RegisterClient> clients = new ArrayList<>();

    static LongStream seeds() {
        var one = Long.getLong("raft.seed");
        return one != null ? LongStream.of(one) : LongStream.rangeClosed(1, Long.getLong("raft.seeds", SEEDS));
    }

    @ParameterizedTest(name = "seed {0}")
    @MethodSource("seeds")
    void whatClientsRequestOfAnyManagerIsOneHistoryWhateverFails(long seed) throws Exception {
        var random = new Random(seed);
        try (var group = new RaftGroup(directory, 3, new SnapshotRule(50, Long.MAX_VALUE));
                var threads = Executors.newVirtualThreadPerTaskExecutor()) {
            group.govern();
            for (int number = 0; number < CLIENTS; number++) {
                clients.add(new RegisterClient(group, number, history, new Random(random.nextLong()), over));
            }
            var running = clients.stream().<Future<?>>map(threads::submit).toList();
            try {
                var faults = new Faults(group, random, ClientFaultsTest::handOver);
                var kinds = new ArrayList<>(FAULTS);
                Collections.shuffle(kinds, random);
                for (var kind : kinds) {
                    awaitOperations();
                    faults.strike(kind);
                    checkNothingLost(group, seed);
                }
                group.heal();
                awaitOperations();
                Await.until(
                        "every client has written",
                        RaftGroup.TIMEOUT,
                        () -> clients.stream()
                                .noneMatch(client -> client.written().isEmpty()));
            } finally {
                over.set(true);
            }
            for (var client : running) {
                client.get(RaftGroup.TIMEOUT.toSeconds(), TimeUnit.SECONDS);
            }
            checkHistory(group, seed);
        }
    }

    /** Waits until clients have completed enough operations, or for a fixed time if they make no progress. */
    private void awaitOperations() {
        int wanted = operations() + OPERATIONS_BETWEEN;
        long end = System.nanoTime() + BETWEEN.toNanos();
        Await.until("operations", Duration.ofMinutes(1), () -> operations() >= wanted || System.nanoTime() > end);
    }

    private int operations() {
        return history.size()
                + clients.stream().mapToInt(client -> client.written().size()).sum();
    }

    private static void handOver(RaftGroup.Member member) throws InterruptedException {
        if (member.leads().isPresent()) {
            var _ = member.quorum().transferLeadership(StoreLimits.LEADERSHIP_TRANSFER_TIMEOUT);
        }
    }

    private void checkNothingLost(RaftGroup group, long seed) {
        var before =
                clients.stream().flatMap(client -> client.written().stream()).toList();
        var state = group.everythingKnown();
        assertThat(before).as("seed " + seed).allMatch(write -> state.requests().contains(write.request()));
    }

    private void checkHistory(RaftGroup group, long seed) {
        var journal = new Journal(group.recorders());
        for (var client : clients) {
            assertThat(client.written()).isNotEmpty();
            for (var write : client.written()) {
                long place = journal.place(write.request()).orElseThrow();
                history.add(new History.Write(write.began(), write.ended(), place, write.value()));
            }
        }
        assertThat(group.faults()).as("seed " + seed).isEmpty();
        assertThat(journal.contradiction()).as("seed " + seed).isEmpty();
        assertThat(history.contradiction()).as("seed " + seed).isEmpty();
    }
}
