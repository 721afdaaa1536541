package io.stackctl.cli.commands.dashboard;

import io.stackctl.cli.client.ClusterClient;
import io.stackctl.cli.client.ListedProblems;
import io.stackctl.cli.client.Responses;
import io.stackctl.cli.client.connection.ClusterException;
import io.stackctl.cli.client.state.BackupOverview;
import io.stackctl.cli.client.state.ServiceState;
import io.stackctl.cluster.Revision;
import io.stackctl.cluster.Stack;
import io.stackctl.inspect.Fields;
import io.stackctl.problem.Problem;
import io.stackctl.template.Json;
import io.stackctl.template.Value;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;

/**
 * Fetches the cluster's state whenever it changes, and shares it among all open dashboard pages. It is idle while it
 * has no subscribers.
 */
final class ClusterWatch implements AutoCloseable {
    private final ClusterClient client;
    private final InstantSource clock;
    private final Thread thread;
    private final ReentrantLock lock = new ReentrantLock();
    private final Condition changed = lock.newCondition();
    private final ProblemStartTimes problemStartTimes = new ProblemStartTimes();
    private int subscribers;
    private volatile Responses.Tasks tasks = new Responses.Tasks(List.of(), Map.of(), List.of(), List.of());
    private List<Stack> stacks = List.of();
    private BackupOverview backups = BackupOverview.NONE;
    private Snapshot latest = new Snapshot(0, "");

    /** A snapshot of the cluster. {@code number} increases with each snapshot. */
    record Snapshot(long number, String json) {}

    ClusterWatch(ClusterClient client, InstantSource clock) {
        this.client = client;
        this.clock = clock;
        this.thread = Thread.ofVirtual().name("watch").start(this::run);
    }

    /** The services of the latest snapshot. */
    List<ServiceState> services() {
        return tasks.services();
    }

    void subscribe() {
        addSubscribers(1);
    }

    void unsubscribe() {
        addSubscribers(-1);
    }

    private void addSubscribers(int delta) {
        lock.lock();
        try {
            subscribers += delta;
            changed.signalAll();
        } finally {
            lock.unlock();
        }
    }

    /** Waits for a snapshot newer than {@code seen}. Returns empty on timeout. */
    Optional<Snapshot> awaitSnapshot(long seen, Duration timeout) throws InterruptedException {
        long remainingNanos = timeout.toNanos();
        lock.lockInterruptibly();
        try {
            while (latest.number() <= seen && remainingNanos > 0) {
                remainingNanos = changed.awaitNanos(remainingNanos);
            }
            return Optional.of(latest).filter(snapshot -> snapshot.number() > seen);
        } finally {
            lock.unlock();
        }
    }

    private void awaitSubscriber() throws InterruptedException {
        lock.lockInterruptibly();
        try {
            while (subscribers == 0) {
                changed.await();
            }
        } finally {
            lock.unlock();
        }
    }

    private void run() {
        var known = Revision.ZERO;
        try {
            while (true) {
                awaitSubscriber();
                long requestedAt = System.nanoTime();
                try {
                    var next = awaitRevision(known);
                    if (next.compareTo(known) > 0) {
                        requestedAt = System.nanoTime();
                        fetch();
                        known = next;
                    }
                    // Countdowns and the reachability of managers change without a new revision, so publish even if
                    // nothing was fetched.
                    publish(snapshot());
                } catch (ClusterException failure) {
                    known = Revision.ZERO;
                    publish(errorJson(failure));
                    TimeUnit.NANOSECONDS.sleep(Limits.RETRY_DELAY.toNanos());
                }
                TimeUnit.NANOSECONDS.sleep(Limits.MIN_FETCH_INTERVAL.toNanos() - (System.nanoTime() - requestedAt));
            }
        } catch (InterruptedException _) {
            // The dashboard is shutting down.
        }
    }

    private void fetch() throws ClusterException, InterruptedException {
        stacks = queryOrFallback(client::stacks, List.<Responses.StackSummary>of()).stream()
                .map(Responses.StackSummary::stack)
                .toList();
        tasks = client.tasks(Optional.empty(), List.of());
        backups = queryOrFallback(client.backups()::describeIfSupported, BackupOverview.NONE);
    }

    private String snapshot() throws ClusterException, InterruptedException {
        var members = queryOrFallback(client::nodes, new Responses.Nodes(List.of(), "", "", List.of(), List.of()));
        List<Problem> problems = queryOrFallback(client.webhooks()::problems, Optional.<List<Problem>>empty())
                .orElseGet(() -> ListedProblems.of(stacks, tasks, backups, clock.instant()));
        return ClusterSnapshot.json(tasks, stacks, members, backups, problems, problemStartTimes, clock.instant());
    }

    private interface Query<T> {
        T run() throws ClusterException, InterruptedException;
    }

    /**
     * Returns {@code fallback} if the client certificate does not permit the call. Use it only for calls whose data the
     * page can omit.
     */
    private static <T> T queryOrFallback(Query<T> query, T fallback) throws ClusterException, InterruptedException {
        try {
            return query.run();
        } catch (ClusterException failure) {
            if (failure.reason() != ClusterException.Reason.REFUSED) {
                throw failure;
            }
            return fallback;
        }
    }

    /** Waits for a new revision. Falls back to polling if the manager is too old to report changes, or refuses to. */
    private Revision awaitRevision(Revision known) throws ClusterException, InterruptedException {
        try {
            return client.revisions().await(known);
        } catch (ClusterException failure) {
            if (failure.reason() != ClusterException.Reason.OTHER
                    && failure.reason() != ClusterException.Reason.NO_CLUSTER
                    && failure.reason() != ClusterException.Reason.UNSUPPORTED
                    && failure.reason() != ClusterException.Reason.REFUSED) {
                throw failure;
            }
            TimeUnit.NANOSECONDS.sleep(Limits.RETRY_DELAY.toNanos());
            return new Revision(known.value() + 1);
        }
    }

    private static String errorJson(ClusterException failure) {
        return Json.compact(new Fields()
                .put("problem", Value.of(String.valueOf(failure.getMessage())))
                .put("refused", Value.of(failure.reason() == ClusterException.Reason.REFUSED))
                .value());
    }

    private void publish(String json) {
        lock.lock();
        try {
            if (!json.equals(latest.json())) {
                latest = new Snapshot(latest.number() + 1, json);
                changed.signalAll();
            }
        } finally {
            lock.unlock();
        }
    }

    @Override
    public void close() {
        thread.interrupt();
    }
}
