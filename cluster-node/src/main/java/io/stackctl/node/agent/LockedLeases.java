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
 * Stops the tasks whose leases end while a manager is locked. It hears nobody and starts nothing, but its containers may
 * run on, and the other managers count on the leases. What it takes lies on the disk in clear: the node's last tasks, and
 * when its leases were renewed.
 */
public final class LockedLeases implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(LockedLeases.class);

    private final LocalState disk;
    private final Leases leases;
    private final InstantSource clock;
    private final LocalState.Kept kept;
    private final TreeMap<TaskKey, Status> statuses;
    private final TreeMap<TaskKey, TaskAssignment> tasks = new TreeMap<>();
    private final LeaseKeeper keeper;
    private boolean closed;

    private LockedLeases(
            ContainerRuntime runtime, LocalState disk, LocalState.Kept kept, Leases leases, InstantSource clock) {
        this.disk = disk;
        this.leases = leases;
        this.clock = clock;
        this.kept = kept;
        this.statuses = new TreeMap<>(kept.statuses());
        kept.picture().tasks().forEach((key, task) -> {
            if (task.spec().pace().lease().isPresent()) {
                tasks.put(key, task);
            }
        });
        // What does not run stays like that: there is nobody to start it.
        this.keeper = new LeaseKeeper(runtime, leases, this::tasks, this::stopped, this::done);
    }

    /**
     * Begins at once; to be closed before the node's worker takes over. Empty when the node had nothing to do.
     *
     * @throws IOException what was kept cannot be read
     */
    public static Optional<LockedLeases> keep(
            Owner owner, ContainerRuntime runtime, LocalState disk, Leases leases, InstantSource clock)
            throws IOException {
        var locked = disk.read(owner.node()).map(kept -> new LockedLeases(runtime, disk, kept, leases, clock));
        locked.ifPresent(found -> found.keeper.start());
        return locked;
    }

    /** Those that may still have to be stopped. */
    synchronized List<TaskAssignment> tasks() {
        return List.copyOf(tasks.values());
    }

    private synchronized void done(TaskKey task) {
        tasks.remove(task);
    }

    /** Kept on the disk, so that the unlocked node does not take it for a task that ended by itself. */
    private synchronized void stopped(TaskKey task) {
        done(task);
        if (closed) {
            return;
        }
        var now = clock.instant();
        var before = Optional.ofNullable(statuses.get(task)).orElseGet(() -> Status.of(Phase.RUNNING, now, "started"));
        statuses.put(task, Statuses.leaseOver(before, Optional.empty(), now));
        try {
            disk.write(kept.picture(), statuses);
        } catch (IOException failure) {
            LOG.warn("cannot keep on disk that task {} was stopped: {}", task.task(), failure.toString());
        }
    }

    /** Stops all of them: from now on nobody looks after their leases. */
    public void giveUp() {
        leases.lapse();
        keeper.endOverdue(tasks());
    }

    /** When this returns, nothing is written to the disk any more. */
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
