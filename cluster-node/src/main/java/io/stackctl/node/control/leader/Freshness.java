package io.stackctl.node.control.leader;

import io.stackctl.node.limits.PollIntervals;
import io.stackctl.node.store.Quorum;
import io.stackctl.wire.retry.Deadline;
import java.time.Duration;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/**
 * Tracks how current this manager's state is, using Raft's read index. Checks with a quorum before each linearizable
 * read, and periodically so that a stale read can report its age.
 */
public final class Freshness implements AutoCloseable {
    private final Supplier<Optional<Quorum>> quorum;
    private final Thread thread;
    /** When the last check that a quorum confirmed was started, as a {@link System#nanoTime} value. */
    private volatile OptionalLong confirmedAt = OptionalLong.empty();

    public Freshness(Supplier<Optional<Quorum>> quorum) {
        this.quorum = quorum;
        this.thread = Thread.ofVirtual().name("freshness").unstarted(this::run);
    }

    public void start() {
        thread.start();
    }

    /**
     * Whether the store is replicated, with any number of managers. A store that is not replicated is always current.
     */
    public boolean isReplicated() {
        return quorum.get().isPresent();
    }

    /**
     * Waits until the state includes every write acknowledged before this call. Returns false if no quorum responds in
     * time.
     */
    public boolean await(Duration timeout) throws InterruptedException {
        var deadline = Deadline.after(timeout);
        while (true) {
            if (confirmWithQuorum()) {
                return true;
            }
            if (deadline.hasExpired()) {
                return false;
            }
            TimeUnit.NANOSECONDS.sleep(PollIntervals.LEADER_WAIT.toNanos());
        }
    }

    private boolean confirmWithQuorum() throws InterruptedException {
        var group = quorum.get();
        long startedAt = System.nanoTime();
        if (group.isEmpty() || !group.get().awaitFresh(LeaderLimits.READ_INDEX_TIMEOUT)) {
            return false;
        }
        confirmedAt = OptionalLong.of(startedAt);
        return true;
    }

    /** Returns the time since the state was last confirmed current, or empty if it never was. */
    Optional<Duration> age() {
        var last = confirmedAt;
        return last.isEmpty()
                ? Optional.empty()
                : Optional.of(Duration.ofNanos(Math.max(0, System.nanoTime() - last.getAsLong())));
    }

    private void run() {
        try {
            while (true) {
                var _ = confirmWithQuorum();
                TimeUnit.NANOSECONDS.sleep(PollIntervals.FRESHNESS_CHECK.toNanos());
            }
        } catch (InterruptedException _) {
            // The manager is stopping.
        }
    }

    @Override
    public void close() {
        thread.interrupt();
    }
}
