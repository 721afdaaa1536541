package io.stackctl.node.control.loop;

import io.stackctl.cluster.Ids;
import io.stackctl.node.control.containment.Quarantines;
import io.stackctl.node.limits.Limits;
import io.stackctl.node.metrics.DurationHistogram;
import io.stackctl.node.store.Store;
import io.stackctl.node.trust.Principal;
import io.stackctl.wire.retry.Deadline;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The only writer of the cluster state. All input arrives as messages in one bounded queue. While this manager is the
 * leader, one thread processes the queued messages in batches, one batch per iteration. On a follower, requests get a
 * not-leader response and other messages are dropped; agents resend them to the next leader.
 */
public final class ControlLoop implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(ControlLoop.class);

    /** Nothing signals that the wall clock was set, so the loop checks it while it waits for a timer. */
    private static final Duration WALL_CLOCK_CHECK_INTERVAL = Duration.ofSeconds(1);

    private final Store store;
    private final Ids ids;
    private final InstantSource wallClock;
    private final LongSupplier nanos;
    private final Supplier<TickSource> reconcilers;
    private final Consumer<Throwable> fatal;
    private final Optional<SafeMode> safeMode;
    private final Quarantines quarantines;
    private final BlockingQueue<Message> queue = new ArrayBlockingQueue<>(LoopLimits.QUEUE_CAPACITY);
    private final MessageBatches batches = new MessageBatches(
            timeout -> timeout > 0 ? queue.poll(timeout, TimeUnit.NANOSECONDS) : queue.poll(), System::nanoTime);
    private final Thread thread;
    private final DurationHistogram iterationTimes = new DurationHistogram();
    private final DurationHistogram writeTimes = new DurationHistogram();
    private volatile CompletableFuture<Void> elected = new CompletableFuture<>();
    private volatile OptionalLong term = OptionalLong.empty();
    private volatile Optional<LeaderClock> leaderClock = Optional.empty();
    private volatile boolean closed;

    /**
     * Creates the loop without starting it.
     *
     * @param reconcilers creates a reconciler for each term as leader
     * @param fatal called on an internal error; must terminate the process
     */
    public ControlLoop(
            Store store,
            Ids ids,
            InstantSource wallClock,
            LongSupplier nanos,
            Supplier<TickSource> reconcilers,
            Consumer<Throwable> fatal) {
        this(store, ids, wallClock, nanos, reconcilers, Optional.empty(), fatal);
    }

    /** Creates the loop without starting it. {@code safeMode} is empty for normal operation. */
    public ControlLoop(
            Store store,
            Ids ids,
            InstantSource wallClock,
            LongSupplier nanos,
            Supplier<TickSource> reconcilers,
            Optional<SafeMode> safeMode,
            Consumer<Throwable> fatal) {
        this.safeMode = safeMode;
        this.quarantines = new Quarantines(wallClock, this::wake);
        this.store = store;
        this.ids = ids;
        this.wallClock = wallClock;
        this.nanos = nanos;
        this.reconcilers = reconcilers;
        this.fatal = fatal;
        this.thread = Thread.ofPlatform().name("control-loop").unstarted(this::run);
    }

    public void start() {
        if (inSafeMode()) {
            LOG.warn(
                    "safe mode: as the leader, this manager only serves reads, backups and rm, and does not reconcile");
        }
        thread.start();
    }

    public Quarantines quarantines() {
        return quarantines;
    }

    public boolean inSafeMode() {
        return safeMode.isPresent();
    }

    /** Terminates the process after a bug that cannot be isolated to one request or workload. */
    void fail(Throwable cause) {
        fatal.accept(cause);
    }

    /** Triggers an iteration. If the queue is full, an iteration follows anyway. */
    private void wake() {
        var _ = queue.offer(new Message.Fence(() -> {}));
    }

    /** Whether this manager believes that it is the leader. */
    public boolean isLeader() {
        return term.isPresent();
    }

    /** Returns the term in which this manager is the leader, or empty if it believes that it is not. */
    public OptionalLong leaderTerm() {
        return term;
    }

    /**
     * Returns the time on the leader's clock, which timestamps in the cluster state use, or empty if this manager is
     * not the leader.
     */
    public Optional<Instant> leaderTime() {
        return leaderClock.map(LeaderClock::now);
    }

    /** The histogram of iteration durations. */
    public DurationHistogram.Snapshot iterationTimes() {
        return iterationTimes.snapshot();
    }

    /** The histogram of Raft commit durations. */
    public DurationHistogram.Snapshot writeTimes() {
        return writeTimes.snapshot();
    }

    /** The number of queued messages. */
    public int queueSize() {
        return queue.size();
    }

    /** Waits until this manager is the leader. */
    public boolean awaitLeading(Duration timeout) throws InterruptedException {
        var deadline = Deadline.after(timeout);
        try {
            // A term can end just after its future was read. By then, the future of the next term has replaced it.
            while (!isLeader()) {
                elected.get(deadline.remaining().toNanos(), TimeUnit.NANOSECONDS);
            }
            return true;
        } catch (TimeoutException e) {
            return isLeader();
        } catch (ExecutionException e) {
            throw new IllegalStateException("the election future never completes exceptionally", e);
        }
    }

    /**
     * Submits a request of the current {@link Principal}, waiting for space in the queue. The outcome completes when
     * the transaction that contains the request has been applied.
     */
    public <T> CompletableFuture<Outcome<T>> submit(Request<T> request) throws InterruptedException {
        var outcome = new CompletableFuture<Outcome<T>>();
        if (closed
                || !queue.offer(
                        new Message.Submission<>(request, outcome, Principal.current()),
                        LoopLimits.QUEUE_TIMEOUT.toMillis(),
                        TimeUnit.MILLISECONDS)) {
            outcome.complete(new Outcome.NotLeader<>());
        }
        return outcome;
    }

    /**
     * Submits a request once this manager is the leader. If a term that is just ending rejects the request or leaves
     * its outcome unknown, the request is submitted again, which is idempotent.
     */
    public <T> CompletableFuture<Outcome<T>> submitWhenLeader(Request<T> request, Duration timeout)
            throws InterruptedException {
        var deadline = Deadline.after(timeout);
        while (awaitLeading(deadline.remaining())) {
            var outcome = submit(request);
            if (!lostLeadership(outcome) || deadline.hasExpired()) {
                return outcome;
            }
        }
        return CompletableFuture.completedFuture(new Outcome.NotLeader<>());
    }

    private static <T> boolean lostLeadership(CompletableFuture<Outcome<T>> outcome) throws InterruptedException {
        try {
            return switch (outcome.get(LoopLimits.REQUEST_TIMEOUT.toMillis(), TimeUnit.MILLISECONDS)) {
                case Outcome.Done<T> _, Outcome.Refused<T> _ -> false;
                case Outcome.NotLeader<T> _, Outcome.Unknown<T> _ -> true;
            };
        } catch (TimeoutException late) {
            return false;
        } catch (ExecutionException e) {
            throw new IllegalStateException("an outcome future never completes exceptionally", e);
        }
    }

    /** Submits a message, waiting for space in the queue. */
    public void post(Message message) throws InterruptedException {
        queue.put(message);
    }

    /** Submits a message unless the queue stays full for the given time. Returns whether it was submitted. */
    public boolean offer(Message message, Duration timeout) throws InterruptedException {
        return queue.offer(message, timeout.toNanos(), TimeUnit.NANOSECONDS);
    }

    /**
     * Waits until all previously submitted messages are processed, or until the timeout. Returns immediately on a
     * follower.
     */
    public void flush(Duration timeout) {
        var done = new CompletableFuture<Void>();
        if (!isLeader() || !queue.offer(new Message.Fence(() -> done.complete(null)))) {
            return;
        }
        try {
            done.get(timeout.toMillis(), TimeUnit.MILLISECONDS);
        } catch (TimeoutException e) {
            // Best effort: flushing only helps the next leader.
        } catch (ExecutionException e) {
            throw new IllegalStateException("a fence future never completes exceptionally", e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    @Override
    public void close() {
        closed = true;
        thread.interrupt();
        try {
            // If the agent fails to start, the daemon closes the loop before starting it.
            if (thread.getState() != Thread.State.NEW) {
                thread.join(Limits.CLOSE_TIMEOUT);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        drain().forEach(ControlLoop::reject);
    }

    private void run() {
        try {
            while (!closed) {
                awaitElection().ifPresent(this::lead);
            }
        } catch (RuntimeException | Error e) {
            term = OptionalLong.empty();
            fatal.accept(e);
        }
    }

    private Optional<Message.LeaderStarted> awaitElection() {
        while (!closed) {
            try {
                switch (queue.take()) {
                    case Message.LeaderStarted started -> {
                        return Optional.of(started);
                    }
                    case Message other -> reject(other);
                }
            } catch (InterruptedException e) {
                return Optional.empty();
            }
        }
        return Optional.empty();
    }

    private void lead(Message.LeaderStarted started) {
        var clock = LeaderClock.startingAt(store.state().at(), wallClock, nanos);
        var leadership = new Leadership(
                store,
                started.term(),
                clock,
                new ContainedReconciler(() -> withWallClock(reconcilers.get(), clock), quarantines, ids),
                quarantines,
                safeMode,
                ids,
                writeTimes);
        leaderClock = Optional.of(clock);
        term = OptionalLong.of(started.term());
        elected.complete(null);
        try {
            runIterations(leadership, clock, started);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } finally {
            elected = new CompletableFuture<>();
            term = OptionalLong.empty();
            leaderClock = Optional.empty();
            leadership.drainUnprocessed().forEach(ControlLoop::reject);
        }
        if (Thread.interrupted()) {
            closed = true;
        }
    }

    private static TickSource withWallClock(TickSource reconciler, LeaderClock clock) {
        return (state, observed, ids) -> reconciler.tick(state, observed.withWallOffset(clock.wallOffset()), ids);
    }

    private void runIterations(Leadership leadership, LeaderClock clock, Message.LeaderStarted started)
            throws InterruptedException {
        Optional<Instant> wakeAt = Optional.of(leadership.now());
        while (!closed && !leadership.isLost()) {
            if (leadership.hasPendingRetries()) {
                long startedAt = System.nanoTime();
                leadership.processNextRetry();
                iterationTimes.recordSince(startedAt);
                wakeAt = Optional.of(leadership.now());
                continue;
            }
            var batch = nextBatch(leadership, wakeAt);
            if (batch.isEmpty() && wakeAt.filter(clock.now()::isBefore).isPresent() && !clock.wallClockWasAdjusted()) {
                continue;
            }
            if (batch.stream().anyMatch(message -> message instanceof Message.LeaderStopped)) {
                batch.forEach(ControlLoop::reject);
                return;
            }
            batch.removeIf(
                    message -> message instanceof Message.LeaderStarted repeated && repeated.term() == started.term());
            long startedAt = System.nanoTime();
            wakeAt = leadership.process(batch);
            iterationTimes.recordSince(startedAt);
        }
    }

    /** Returns the queued messages. Waits for at least one, unless it is time to wake up or to check the wall clock. */
    private List<Message> nextBatch(Leadership leadership, Optional<Instant> wakeAt) throws InterruptedException {
        var first =
                wakeAt.isEmpty() ? queue.take() : queue.poll(waitNanos(leadership, wakeAt.get()), TimeUnit.NANOSECONDS);
        long untilTick = wakeAt.map(due -> waitNanos(leadership, due)).orElse(Long.MAX_VALUE);
        return batches.startingWith(first, store.state().nodes().size(), untilTick);
    }

    private static long waitNanos(Leadership leadership, Instant until) {
        var remaining = Duration.between(leadership.now(), until);
        return remaining.isNegative()
                ? 0
                : (remaining.compareTo(WALL_CLOCK_CHECK_INTERVAL) < 0 ? remaining : WALL_CLOCK_CHECK_INTERVAL)
                        .toNanos();
    }

    private List<Message> drain() {
        var remaining = new ArrayList<Message>();
        queue.drainTo(remaining);
        return remaining;
    }

    private static void reject(Message message) {
        if (message instanceof Message.Submission<?> submission) {
            rejectAsNotLeader(submission);
        } else if (message instanceof Message.Fence(var reached)) {
            reached.run();
        }
    }

    private static <T> void rejectAsNotLeader(Message.Submission<T> submission) {
        submission.outcome().complete(new Outcome.NotLeader<>());
    }
}
