package io.stackctl.node.control.leader;

import io.grpc.StatusException;
import io.stackctl.node.control.containment.Bug;
import io.stackctl.node.control.loop.ControlLoop;
import io.stackctl.node.control.rpc.StreamingCalls.Work;
import io.stackctl.wire.retry.Deadline;
import java.time.Duration;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Runs the background work of one feature: polls while this manager leads, and contains failures and bugs. */
public final class LeaderJobs implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(LeaderJobs.class);

    /** In a large cluster, the pause between polls grows to this multiple of the time taken to find the work. */
    private static final int POLL_INTERVAL_FACTOR = 50;

    /** Lets an interrupted job stop its programs. Restic would leave its lock if the daemon's exit killed it. */
    private static final Duration CLEANUP_TIMEOUT = Duration.ofSeconds(2);

    private final ControlLoop loop;
    private final String purpose;
    private final ExecutorService polls;
    private final ExecutorService jobs;
    private String lastBug = "";

    /** Finds and starts the work that is due. */
    public interface Poll {
        /** Returns the time taken to find the work. */
        Duration run(LeaderTerm term) throws StatusException, InterruptedException;
    }

    /** {@code purpose} follows "cannot" in the log, as in "run backups". */
    public LeaderJobs(ControlLoop loop, String purpose) {
        this.loop = loop;
        this.purpose = purpose;
        ThreadFactory threads = Thread.ofVirtual().name(purpose).factory();
        this.polls = Executors.newThreadPerTaskExecutor(threads);
        this.jobs = Executors.newThreadPerTaskExecutor(threads);
    }

    /**
     * Polls on the leader, except in safe mode, in which it could not record any result. A pause lasts from one to
     * {@code maxIntervals} intervals.
     */
    public void poll(Duration interval, int maxIntervals, Poll poll) {
        pollOnEveryManager(interval, () -> {
            LeaderTerm term = LeaderTerm.of(loop);
            if (term.isCurrent() && !loop.inSafeMode()) {
                Thread.sleep(extraPause(interval, maxIntervals, poll.run(term)));
            }
        });
    }

    static Duration extraPause(Duration interval, int maxIntervals, Duration searchTime) {
        long shortest = interval.toNanos();
        long pause = Math.clamp(searchTime.toNanos() * POLL_INTERVAL_FACTOR, shortest, maxIntervals * shortest);
        return Duration.ofNanos(pause - shortest);
    }

    /** Also polls on followers and in safe mode, so the work must not change the cluster state. */
    public void pollOnEveryManager(Duration interval, Work work) {
        polls.execute(() -> {
            while (!polls.isShutdown() && !Thread.currentThread().isInterrupted()) {
                attempt(() -> {
                    Thread.sleep(interval);
                    work.run();
                });
            }
        });
    }

    /** Runs a job that a poll has found on its own thread. */
    public void start(Work job) {
        jobs.execute(() -> attempt(job));
    }

    /** Runs the work on this thread. Failed work is recorded in the cluster state, or a later poll finds it again. */
    public void attempt(Work work) {
        Bug.catching(() -> {
                    try {
                        work.run();
                    } catch (StatusException failure) {
                        // The description may hold a command's output, which may be secret.
                        LOG.debug(
                                "cannot {} now: {}",
                                purpose,
                                failure.getStatus().getCode());
                    } catch (InterruptedException _) {
                        // The manager is stopping.
                        Thread.currentThread().interrupt();
                    }
                })
                .ifPresent(this::report);
    }

    private synchronized void report(Bug bug) {
        if (!polls.isShutdown() && !bug.cause().equals(lastBug)) {
            lastBug = bug.cause();
            LOG.error("cannot {} because of an internal error", purpose, bug.trace());
        }
    }

    /** Interrupts the polls, waits a limited time for them and for the jobs, and then interrupts the jobs. */
    public void closeWithin(Duration timeout) {
        polls.shutdownNow();
        jobs.shutdown();
        awaitTermination(timeout);
        jobs.shutdownNow();
        awaitTermination(CLEANUP_TIMEOUT);
    }

    private void awaitTermination(Duration timeout) {
        Deadline deadline = Deadline.after(timeout);
        try {
            var _ = polls.awaitTermination(deadline.remainingNanos(), TimeUnit.NANOSECONDS)
                    && jobs.awaitTermination(deadline.remainingNanos(), TimeUnit.NANOSECONDS);
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
    }

    @Override
    public void close() {
        closeWithin(Duration.ZERO);
    }
}
