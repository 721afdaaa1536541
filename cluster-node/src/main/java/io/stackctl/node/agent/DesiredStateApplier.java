package io.stackctl.node.agent;

import io.stackctl.cluster.Revision;
import io.stackctl.cluster.Status;
import io.stackctl.cluster.TaskKey;
import io.stackctl.node.agent.task.Reporter;
import io.stackctl.node.agent.thread.Threads;
import io.stackctl.node.agent.thread.WakeSignal;
import io.stackctl.node.dataplane.DataPlane;
import io.stackctl.node.docker.RuntimeFailure;
import io.stackctl.node.limits.AgentLimits;
import io.stackctl.node.limits.Limits;
import io.stackctl.node.metrics.DurationHistogram;
import io.stackctl.view.DesiredNodeState;
import io.stackctl.view.Transit;
import io.stackctl.wire.retry.Backoff;
import io.stackctl.wire.retry.Deadline;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Applies the latest desired node state to DNS and load balancing, saves it to disk, and reports the applied revision.
 * Failures are retried until they succeed or a newer state arrives.
 */
final class DesiredStateApplier implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(DesiredStateApplier.class);

    /** The wait time when no work is pending. */
    private static final Duration IDLE_WAIT = Duration.ofHours(1);

    private final Worker worker;
    private final Reporter reporter;
    private final DataPlane plane;
    private final LocalState disk;
    private final Consumer<Revision> onApplied;
    private final WakeSignal wakeUp = new WakeSignal();
    private final DurationHistogram applyTimes = new DurationHistogram();
    private final SyncStatus sync;
    private final Thread thread;
    private volatile Optional<PendingState> latest = Optional.empty();
    private Optional<DesiredNodeState> savedState = Optional.empty();
    private Map<TaskKey, Status> savedStatuses = Map.of();
    private Deadline nextSave = Deadline.expired();
    private boolean saveFailed;

    /**
     * Set if the creation of a network was postponed, or if a network may have been removed. Its bridge, tunnel and
     * rules must be set up again although the desired state is unchanged.
     */
    private final AtomicBoolean networkMissing = new AtomicBoolean();

    /** {@code fromDisk} means that the state was read from disk and no manager has confirmed it yet. */
    private record PendingState(DesiredNodeState nodeState, boolean fromDisk) {}

    DesiredStateApplier(
            Worker worker, Reporter reporter, DataPlane plane, LocalState disk, Consumer<Revision> onApplied) {
        this.worker = worker;
        this.reporter = reporter;
        this.plane = plane;
        this.disk = disk;
        this.onApplied = onApplied;
        this.sync = new SyncStatus(worker.leases()::now);
        this.thread = Thread.ofVirtual().name("state-applier").unstarted(this::run);
    }

    void start() {
        worker.readiness().blockTasksUntilApplied();
        worker.onNetworkLoss(this::setUpNetworksAgain);
        thread.start();
    }

    private void setUpNetworksAgain() {
        networkMissing.set(true);
        wakeUp.raise();
    }

    /** The time taken to apply each new desired node state. */
    DurationHistogram.Snapshot applyTimes() {
        return applyTimes.snapshot();
    }

    /**
     * Returns whether a cluster state with this precedence (its rank by recency) is at least as recent as every state
     * applied so far, including before a restart.
     */
    boolean mayApply(long precedence) {
        return disk.acceptPrecedence(precedence);
    }

    void apply(DesiredNodeState nodeState) {
        latest = Optional.of(new PendingState(nodeState, false));
        wakeUp.raise();
    }

    /** Applies the saved state until a manager is reachable. */
    void resume(DesiredNodeState saved) {
        latest = Optional.of(new PendingState(saved, true));
        wakeUp.raise();
    }

    Optional<Transit> transit() {
        return latest.flatMap(state -> state.nodeState().transit());
    }

    /** Why the latest desired state is not applied; empty if it is, or has been pending only briefly. */
    String syncError() {
        return sync.cause();
    }

    /** Signals that a task status changed and must be saved with the desired node state. */
    void statusChanged() {
        wakeUp.raise();
    }

    private void run() {
        var applied = Optional.<PendingState>empty();
        var backoff = new Backoff(Limits.MIN_ENGINE_RETRY_DELAY, Limits.MAX_ENGINE_RETRY_DELAY);
        var wait = IDLE_WAIT;
        try {
            while (true) {
                await(wait);
                var pending = latest;
                if (pending.isEmpty()) {
                    continue;
                }
                var nodeState = pending.get().nodeState();
                // Saving and applying are independent. The revision is confirmed once both are done.
                var saving = CompletableFuture.supplyAsync(() -> save(nodeState), Thread::startVirtualThread);
                if (networkMissing.getAndSet(false)) {
                    applied = Optional.empty();
                }
                boolean inSync = pending.equals(applied);
                try {
                    inSync = inSync || applyToDataPlane(pending.get(), backoff, saving);
                } finally {
                    sync.begin(SyncStatus.Step.DISK);
                    wait = saving.join() ? IDLE_WAIT : AgentLimits.STATUS_SAVE_INTERVAL;
                    sync.idle();
                }
                if (inSync) {
                    applied = pending;
                    backoff.reset();
                } else {
                    wait = backoff.next();
                }
            }
        } catch (InterruptedException _) {
            // The daemon is stopping.
        }
    }

    /** Waits for a signal, and compacts the saved state if the node stays idle. */
    private void await(Duration timeout) throws InterruptedException {
        if (!timeout.equals(IDLE_WAIT)) {
            wakeUp.await(timeout);
        } else if (!wakeUp.await(AgentLimits.JOURNAL_COMPACTION_DELAY)) {
            disk.tryToCompact();
            wakeUp.await(IDLE_WAIT);
        }
    }

    /**
     * Saves a new desired state immediately. Statuses arrive in bursts, so their writes are batched. Returns false if
     * data remains to be written.
     */
    private boolean save(DesiredNodeState nodeState) {
        var statuses = reporter.statuses();
        boolean stateChanged = !nodeState.equals(savedState.orElse(null));
        if (!stateChanged && statuses.equals(savedStatuses)) {
            return true;
        }
        if (!stateChanged && !nextSave.hasExpired()) {
            return false;
        }
        nextSave = Deadline.after(AgentLimits.STATUS_SAVE_INTERVAL);
        try {
            disk.write(nodeState, statuses);
            savedState = Optional.of(nodeState);
            savedStatuses = statuses;
            saveFailed = false;
            return true;
        } catch (IOException failure) {
            if (!saveFailed) {
                LOG.warn("cannot save the node's task state to disk: {}; retrying", failure.toString());
            }
            saveFailed = true;
            return false;
        }
    }

    /**
     * Returns false if a retry is needed. A bridge that failed or was postponed does not delay confirming the revision, because no
     * container can be on that bridge yet. Its DNS server starts once the bridge exists.
     */
    private boolean applyToDataPlane(PendingState pending, Backoff backoff, CompletableFuture<Boolean> saving)
            throws InterruptedException {
        var nodeState = pending.nodeState();
        sync.begin(SyncStatus.Step.ENGINE);
        var networks = worker.ensureNetworks();
        var problem = networks.failure().map(RuntimeFailure::text);
        try {
            sync.begin(SyncStatus.Step.KERNEL);
            long startedAt = System.nanoTime();
            if (pending.fromDisk()) {
                plane.resume(nodeState);
            } else {
                plane.apply(nodeState);
                worker.readiness().applied(nodeState, networks.existing());
            }
            worker.routingApplied(nodeState);
            applyTimes.recordSince(startedAt);
            sync.applied();
            sync.begin(SyncStatus.Step.DISK);
            var _ = saving.join();
            onApplied.accept(nodeState.revision());
        } catch (IOException failure) {
            if (!pending.fromDisk() && backoff.attempts() > 0) {
                // A retry has failed too. Let tasks start anyway: the kernel may never accept the part that fails, and
                // everything else is applied.
                worker.readiness().applied(nodeState, networks.existing());
            }
            problem = Optional.of(failure.toString());
            sync.failed(Objects.requireNonNullElse(failure.getMessage(), failure.toString()));
        }
        if (problem.isPresent() && backoff.attempts() == 0) {
            LOG.warn(
                    "DNS and load balancer updates for revision {} are not applied yet: {}",
                    nodeState.revision(),
                    problem.get());
        }
        if (networks.postponed()) {
            setUpNetworksAgain();
        }
        return problem.isEmpty();
    }

    /** After this returns, nothing more is written to disk. */
    @Override
    public void close() {
        boolean ran = thread.isAlive();
        Threads.interruptAndJoin(List.of(thread), Limits.CLOSE_TIMEOUT);
        if (ran && !thread.isAlive()) {
            // The next daemon cannot always tell from a container why its task ended.
            nextSave = Deadline.expired();
            savedState.ifPresent(this::save);
            disk.tryToCompact();
        }
    }
}
