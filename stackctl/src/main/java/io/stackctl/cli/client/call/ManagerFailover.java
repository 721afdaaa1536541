package io.stackctl.cli.client.call;

import io.stackctl.cli.client.connection.ClusterException;
import io.stackctl.cli.client.connection.Limits;
import io.stackctl.wire.retry.Deadline;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ExecutorCompletionService;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;

/**
 * Finds the best manager. Attempts start in order at short intervals without waiting for earlier attempts, because a
 * host that is down neither accepts nor refuses connections.
 */
public final class ManagerFailover {
    private ManagerFailover() {}

    /** The states of a reachable daemon, best first. */
    public enum Health {
        READY,
        NO_QUORUM,
        /** It rejects calls, for example as a worker. The command's own call reports the reason. */
        NOT_SERVING
    }

    /** Checks one candidate. It is interrupted when another one is chosen. */
    public interface Probe<H> {
        Health run(H host) throws ClusterException, InterruptedException;
    }

    public record Choice<H>(H host, Health health) {}

    /**
     * Returns the first candidate that is ready, or else the best one.
     *
     * @param headStart how long the first candidate is tried alone
     * @throws ClusterException if none is reachable: the first candidate's failure, with the others as details
     */
    public static <H> Choice<H> choose(List<H> candidates, Duration headStart, Probe<H> probe)
            throws ClusterException, InterruptedException {
        var threads = new ArrayList<Thread>();
        // Not virtual threads, because starting the first one takes longer than a probe.
        var results = new ExecutorCompletionService<Choice<H>>(task ->
                threads.add(Thread.ofPlatform().daemon().name("manager-probe").start(task)));
        var attempts = new ArrayList<Future<Choice<H>>>();
        try {
            boolean foundManager = false;
            int finished = 0;
            while (finished < candidates.size()) {
                if (attempts.size() < candidates.size()) {
                    var next = candidates.get(attempts.size());
                    attempts.add(results.submit(() -> new Choice<>(next, probe.run(next))));
                }
                boolean allStarted = attempts.size() == candidates.size();
                var delay = attempts.size() == 1 || allStarted ? headStart : Limits.FAILOVER_DELAY;
                var done = results.poll(delay.toMillis(), TimeUnit.MILLISECONDS);
                if (done == null) {
                    if (allStarted && foundManager) {
                        // The managers that are missing from the quorum may never respond.
                        break;
                    }
                    continue;
                }
                finished++;
                if (hasHealth(done, Health.READY)) {
                    break;
                }
                foundManager |= hasHealth(done, Health.NO_QUORUM);
            }
            return best(attempts);
        } finally {
            threads.forEach(Thread::interrupt);
            // Let the attempts stop their ssh processes. A DNS lookup cannot be interrupted, hence the limit.
            var deadline = Deadline.after(Limits.FAILOVER_DELAY);
            for (var thread : threads) {
                TimeUnit.NANOSECONDS.timedJoin(thread, deadline.remainingNanos());
            }
        }
    }

    private static <H> boolean hasHealth(Future<Choice<H>> attempt, Health health) {
        return attempt.state() == Future.State.SUCCESS && attempt.resultNow().health() == health;
    }

    private static <H> Choice<H> best(List<Future<Choice<H>>> attempts) throws ClusterException {
        var failures = new ArrayList<ClusterException>();
        for (var attempt : attempts) {
            if (attempt.state() != Future.State.FAILED) {
                continue;
            }
            if (!(attempt.exceptionNow() instanceof ClusterException failure)) {
                throw new IllegalStateException(
                        "unexpected failure while connecting to a manager", attempt.exceptionNow());
            }
            failures.add(failure);
        }
        for (var health : Health.values()) {
            for (var attempt : attempts) {
                if (hasHealth(attempt, health)) {
                    return attempt.resultNow();
                }
            }
        }
        var first = failures.removeFirst();
        throw new ClusterException(
                first.reason(),
                String.valueOf(first.getMessage()),
                failures.stream()
                        .map(other -> String.valueOf(other.getMessage()))
                        .toList());
    }
}
