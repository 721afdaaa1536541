package io.stackctl.node.agent;

import io.stackctl.cluster.Phase;
import io.stackctl.cluster.Status;
import io.stackctl.cluster.TaskKey;
import io.stackctl.node.agent.lease.LeaseKeeper;
import io.stackctl.node.agent.lease.Leases;
import io.stackctl.node.agent.task.Statuses;
import io.stackctl.node.docker.ContainerRuntime;
import io.stackctl.node.docker.Owner;
import io.stackctl.view.TaskAssignment;
import java.io.IOException;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Stops tasks whose leases expire while this manager is locked (autolock) and waits for its unlock key. A locked
 * manager has no session and starts nothing, but its containers may still run, and the other managers assume that they
 * stop when their leases expire. The data needed here, the node's last tasks and the last lease renewal, is stored
 * unencrypted.
 */
public final class LockedLeases implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(LockedLeases.class);

    private final LocalState disk;
    private final Leases leases;
    private final InstantSource clock;
    private final LocalState.SavedState saved;
    private final TreeMap<TaskKey, Status> statuses;
    private final TreeMap<TaskKey, TaskAssignment> tasks = new TreeMap<>();
    private final LeaseKeeper keeper;
    private boolean closed;

    private LockedLeases(
            ContainerRuntime runtime,
            LocalState disk,
            LocalState.SavedState saved,
            Leases leases,
            InstantSource clock) {
        this.disk = disk;
        this.leases = leases;
        this.clock = clock;
        this.saved = saved;
        this.statuses = new TreeMap<>(saved.statuses());
        saved.nodeState().tasks().forEach((key, task) -> {
            if (task.spec().timings().lease().isPresent()) {
                tasks.put(key, task);
            }
        });
        // A task that is not running stays stopped, because a locked node starts nothing.
        this.keeper = new LeaseKeeper(runtime, leases, this::tasks, this::recordStopped, this::forget);
    }

    /**
     * Starts enforcing leases; empty if the node has no saved state. Close the result before the node's worker starts.
     *
     * @throws IOException if the saved state cannot be read
     */
    public static Optional<LockedLeases> start(
            Owner owner, ContainerRuntime runtime, LocalState disk, Leases leases, InstantSource clock)
            throws IOException {
        var locked = disk.read(owner.node()).map(saved -> new LockedLeases(runtime, disk, saved, leases, clock));
        locked.ifPresent(found -> found.keeper.start());
        return locked;
    }

    /** The tasks that may still have to be stopped. */
    synchronized List<TaskAssignment> tasks() {
        return List.copyOf(tasks.values());
    }

    private synchronized void forget(TaskKey task) {
        tasks.remove(task);
    }

    /** Saves the status, so that the node does not assume after unlocking that the task exited by itself. */
    private synchronized void recordStopped(TaskKey task) {
        forget(task);
        if (closed) {
            return;
        }
        var now = clock.instant();
        var before = Optional.ofNullable(statuses.get(task)).orElseGet(() -> Status.of(Phase.RUNNING, now, "started"));
        statuses.put(task, Statuses.leaseExpired(before, Optional.empty(), now));
        try {
            disk.write(saved.nodeState(), statuses);
        } catch (IOException failure) {
            LOG.warn("cannot save to disk that task {} was stopped: {}", task.task(), failure.toString());
        }
    }

    /** Stops all tasks with a lease, because their leases will no longer be enforced. */
    public void stopAll() {
        leases.expireAll();
        keeper.stopOverdue(tasks());
    }

    /** After this returns, nothing more is written to disk. */
    @Override
    public void close() {
        synchronized (this) {
            if (!closed) {
                disk.tryToCompact();
            }
            closed = true;
        }
        keeper.close();
    }
}
