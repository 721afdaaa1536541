package io.stackctl.cli.commands.dashboard;

import io.stackctl.cli.client.ClusterClient;
import io.stackctl.cli.client.ListedProblems;
import io.stackctl.cli.client.Responses;
import io.stackctl.cli.client.connection.ClusterException;
import io.stackctl.cli.client.state.BackupOverview;
import io.stackctl.cluster.Grant;
import io.stackctl.cluster.Revision;
import io.stackctl.cluster.Stack;
import io.stackctl.problem.Problem;
import io.stackctl.report.ServiceState;
import io.stackctl.wire.retry.Deadline;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;

/**
 * Fetches the cluster's state whenever it changes, confirms it regularly, and shares it among all open dashboard
 * pages. It is idle while it has no subscribers.
 */
final class ClusterWatch implements AutoCloseable {
    private final ClusterClient client;
    private final InstantSource clock;
    private final UndoSpecs undoSpecs;
    private final Thread refresher;
    private final Thread listener;
    private final Semaphore newRevisions = new Semaphore(0);
    private final ReentrantLock lock = new ReentrantLock();
    private final Condition changed = lock.newCondition();
    private final ProblemStartTimes problemStartTimes = new ProblemStartTimes();
    private int subscribers;
    private volatile Responses.Tasks tasks = new Responses.Tasks(List.of(), Map.of(), List.of(), List.of(), Set.of());
    private List<Stack> stacks = List.of();
    private BackupOverview backups = BackupOverview.NONE;
    private Snapshot latest = Snapshot.NONE;

    /** A snapshot of the cluster. {@code number} increases with each refresh; {@code json} is empty until one succeeds. */
    record Snapshot(long number, String json, SnapshotAge age) {
        static final Snapshot NONE = new Snapshot(0, "", SnapshotAge.UNKNOWN);
    }

    ClusterWatch(ClusterClient client, InstantSource clock) {
        this.client = client;
        this.clock = clock;
        this.undoSpecs = new UndoSpecs(client);
        this.refresher = Thread.ofVirtual().name("watch").start(this::run);
        this.listener = Thread.ofVirtual().name("revisions").start(this::listenForRevisions);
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
        Optional<Revision> known = Optional.empty();
        String json = "";
        var age = SnapshotAge.UNKNOWN;
        try {
            while (true) {
                awaitSubscriber();
                newRevisions.drainPermits();
                var earliestFetch = Deadline.after(Limits.MIN_FETCH_INTERVAL);
                var nextRefresh = Deadline.after(Limits.REFRESH_INTERVAL);
                var startedAt = clock.instant();
                try {
                    Optional<Revision> current = currentRevision();
                    if (current.isEmpty() || !current.equals(known)) {
                        fetch();
                        known = current;
                    }
                    // Countdowns and the reachability of managers change without a new revision.
                    json = snapshot();
                    age = SnapshotAge.confirmed(startedAt);
                } catch (ClusterException failure) {
                    known = Optional.empty();
                    age = age.withFailure(failure);
                }
                publish(json, age);
                if (newRevisions.tryAcquire(nextRefresh.remainingNanos(), TimeUnit.NANOSECONDS)) {
                    TimeUnit.NANOSECONDS.sleep(earliestFetch.remainingNanos());
                }
            }
        } catch (InterruptedException _) {
            // The dashboard is shutting down.
        }
    }

    /** The long poll only hastens a refresh. It confirms nothing, because it keeps waiting when the quorum is lost. */
    private void listenForRevisions() {
        var known = Revision.ZERO;
        try {
            while (true) {
                awaitSubscriber();
                var earliestFetch = Deadline.after(Limits.MIN_FETCH_INTERVAL);
                try {
                    known = client.revisions().await(known);
                    newRevisions.release();
                    TimeUnit.NANOSECONDS.sleep(earliestFetch.remainingNanos());
                } catch (ClusterException _) {
                    // The next refresh reports the failure.
                    TimeUnit.NANOSECONDS.sleep(Limits.RETRY_DELAY.toNanos());
                }
            }
        } catch (InterruptedException _) {
            // The dashboard is shutting down.
        }
    }

    private void fetch() throws ClusterException, InterruptedException {
        stacks = queryOrFallback(client::stacks, List.<Responses.StackSummary>of()).stream()
                .map(Responses.StackSummary::stack)
                .toList();
        tasks = undoSpecs.addTo(client.tasks(Optional.empty(), List.of()), stacks);
        backups = queryOrFallback(client.backups()::describe, BackupOverview.NONE);
    }

    private String snapshot() throws ClusterException, InterruptedException {
        var members = queryOrFallback(
                client::nodes, new Responses.Nodes(List.of(), "", "", List.of(), List.of(), Grant.ADMIN));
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

    /** Like every read, this needs a quorum. Returns empty if the manager is too old to report revisions, or refuses to. */
    private Optional<Revision> currentRevision() throws ClusterException, InterruptedException {
        try {
            return Optional.of(client.revisions().await(Revision.ZERO));
        } catch (ClusterException failure) {
            if (failure.reason() != ClusterException.Reason.OTHER
                    && failure.reason() != ClusterException.Reason.NO_CLUSTER
                    && failure.reason() != ClusterException.Reason.UNSUPPORTED
                    && failure.reason() != ClusterException.Reason.REFUSED) {
                throw failure;
            }
            return Optional.empty();
        }
    }

    private void publish(String json, SnapshotAge age) {
        lock.lock();
        try {
            latest = new Snapshot(latest.number() + 1, json, age);
            changed.signalAll();
        } finally {
            lock.unlock();
        }
    }

    @Override
    public void close() {
        refresher.interrupt();
        listener.interrupt();
    }
}
