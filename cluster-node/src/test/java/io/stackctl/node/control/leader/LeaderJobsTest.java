package io.stackctl.node.control.leader;

import static org.assertj.core.api.Assertions.assertThat;

import io.grpc.Status;
import io.stackctl.cluster.ClusterState;
import io.stackctl.fixtures.Await;
import io.stackctl.fixtures.node.MemoryStore;
import io.stackctl.node.control.loop.ControlLoop;
import io.stackctl.node.control.loop.Publisher;
import io.stackctl.node.control.loop.RandomIds;
import io.stackctl.node.control.loop.SafeMode;
import io.stackctl.reconcile.Tick;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

class LeaderJobsTest {
    private static final Duration LIMIT = Duration.ofSeconds(20);
    private static final Duration INTERVAL = Duration.ofMillis(1);

    private static final class Manager implements AutoCloseable {
        final MemoryStore store = new MemoryStore(ClusterState.EMPTY);
        final CompletableFuture<Throwable> fatal = new CompletableFuture<>();
        final List<LeaderTerm> polled = new CopyOnWriteArrayList<>();
        final ControlLoop loop;
        final LeaderJobs jobs;

        Manager(Optional<SafeMode> safeMode) throws InterruptedException {
            loop = new ControlLoop(
                    store,
                    new RandomIds(),
                    InstantSource.system(),
                    System::nanoTime,
                    () -> (_, _, _) -> new Tick(List.of(), Optional.empty()),
                    safeMode,
                    fatal::complete);
            jobs = new LeaderJobs(loop, "run tests");
            loop.start();
            store.start(new Publisher(loop));
            assertThat(loop.awaitLeading(LIMIT)).isTrue();
        }

        void pollForManyIntervals() {
            jobs.poll(INTERVAL, 1, term -> {
                polled.add(term);
                return Duration.ZERO;
            });
            var rounds = new AtomicInteger();
            jobs.pollOnEveryManager(INTERVAL, rounds::incrementAndGet);
            Await.until("every manager polls", LIMIT, () -> rounds.get() > 50);
        }

        @Override
        public void close() {
            jobs.close();
            loop.close();
            store.close();
            assertThat(fatal).isNotDone();
        }
    }

    @Test
    void aFollowerPollsOnlyAfterItsElectionAndInANewTerm() throws Exception {
        try (var manager = new Manager(Optional.empty())) {
            LeaderTerm first = LeaderTerm.of(manager.loop);
            manager.store.follow();
            Await.until("the term ends", LIMIT, () -> !manager.loop.isLeader());
            manager.pollForManyIntervals();
            assertThat(manager.polled).isEmpty();

            manager.store.lead();
            Await.until("the leader polls", LIMIT, () -> !manager.polled.isEmpty());
            assertThat(manager.polled.getFirst().isCurrent()).isTrue();
            assertThat(first.isCurrent()).isFalse();
        }
    }

    @Test
    void aLeaderInSafeModeDoesNotPoll() throws Exception {
        try (var manager = new Manager(Optional.of(_ -> false))) {
            manager.pollForManyIntervals();
            assertThat(manager.polled).isEmpty();
        }
    }

    @Test
    void pollingContinuesAfterABugAndAfterAFailure() throws Exception {
        try (var manager = new Manager(Optional.empty())) {
            var polls = new AtomicInteger();
            manager.jobs.poll(INTERVAL, 1, _ -> switch (polls.incrementAndGet()) {
                case 1 -> throw new IllegalStateException();
                case 2 -> throw Status.UNAVAILABLE.asException();
                default -> Duration.ZERO;
            });
            Await.until("the third poll runs", LIMIT, () -> polls.get() > 2);
        }
    }

    @Test
    void closingInterruptsThePollsAndLetsAJobFinish() throws Exception {
        try (var manager = new Manager(Optional.empty())) {
            var polling = new CountDownLatch(1);
            var pollEnded = new CountDownLatch(1);
            var finished = new CountDownLatch(1);
            manager.jobs.pollOnEveryManager(INTERVAL, () -> blockUntilInterrupted(polling, pollEnded));
            manager.jobs.start(() -> {
                pollEnded.await();
                finished.countDown();
            });
            polling.await();
            manager.jobs.closeWithin(LIMIT);
            assertThat(finished.getCount()).isZero();
        }
    }

    @Test
    void closingInterruptsAJobThatDoesNotFinish() throws Exception {
        var started = new CountDownLatch(1);
        var ended = new CountDownLatch(1);
        try (var manager = new Manager(Optional.empty())) {
            manager.jobs.start(() -> blockUntilInterrupted(started, ended));
            started.await();
        }
        Await.until("the job ends", LIMIT, () -> ended.getCount() == 0);
    }

    private static void blockUntilInterrupted(CountDownLatch started, CountDownLatch ended)
            throws InterruptedException {
        started.countDown();
        try {
            new CountDownLatch(1).await();
        } finally {
            ended.countDown();
        }
    }

    @Test
    void aSlowSearchLengthensThePauseUpToALimit() {
        Duration second = Duration.ofSeconds(1);
        assertThat(LeaderJobs.extraPause(second, 10, Duration.ofMillis(5))).isZero();
        assertThat(LeaderJobs.extraPause(second, 10, Duration.ofMillis(100))).hasSeconds(4);
        assertThat(LeaderJobs.extraPause(second, 10, second)).hasSeconds(9);
    }

    @Test
    void closingWaitsUntilAnInterruptedJobHasCleanedUp() throws Exception {
        try (var manager = new Manager(Optional.empty())) {
            var started = new CountDownLatch(1);
            var cleanedUp = new CountDownLatch(1);
            Thread closer = Thread.currentThread();
            manager.jobs.start(() -> {
                try {
                    blockUntilInterrupted(started, new CountDownLatch(1));
                } finally {
                    Await.until("close waits", LIMIT, () -> closer.getState() == Thread.State.TIMED_WAITING);
                    cleanedUp.countDown();
                }
            });
            started.await();

            manager.jobs.close();

            assertThat(cleanedUp.getCount()).isZero();
        }
    }
}
