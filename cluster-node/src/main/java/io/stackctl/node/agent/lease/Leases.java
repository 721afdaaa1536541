package io.stackctl.node.agent.lease;

import io.stackctl.cluster.TaskKey;
import io.stackctl.node.agent.process.BootClock;
import io.stackctl.node.agent.process.KernelClock;
import io.stackctl.node.limits.AgentLimits;
import io.stackctl.spec.Lease;
import io.stackctl.view.TaskAssignment;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/*
 * The file is written on each renewal but never synced. It only has to survive a daemon restart, because no leased
 * container is running after a reboot. A lost write only makes leases expire early.
 */
/**
 * Tracks when the leases of the node's tasks expire. A lease counts from the time this node sent the last heartbeat
 * that a leader acknowledged. That time is saved to a file so that it survives a daemon restart.
 */
public final class Leases {
    private static final Logger LOG = LoggerFactory.getLogger(Leases.class);

    private final BootClock clock;
    private final Path file;
    private final String boot;
    private final Set<TaskKey> ended = ConcurrentHashMap.newKeySet();
    private Optional<Duration> renewed;
    private boolean keeps = true;
    private volatile boolean assignmentsCurrent;
    private volatile Runnable onRevival = () -> {};

    public Leases(BootClock clock, Path file) {
        this.clock = clock;
        this.file = file;
        this.boot = clock.boot();
        this.renewed = kept();
    }

    /** Loads the leases that an earlier daemon saved in this file. */
    public static Leases at(Path file) {
        return new Leases(new KernelClock(), file);
    }

    /** Sets the callback to run when a task that waits for its lease may have become able to start. */
    public void onRevival(Runnable callback) {
        onRevival = callback;
    }

    public BootClock clock() {
        return clock;
    }

    /** The current time on the clock used for heartbeats and leases. */
    public Duration now() {
        return clock.uptime();
    }

    /** Records that a leader acknowledged the heartbeat sent at this time. */
    public void renew(Duration sent) {
        boolean revived;
        synchronized (this) {
            if (renewed.isPresent() && renewed.get().compareTo(sent) >= 0) {
                return;
            }
            revived = renewed.isEmpty() || sent.minus(renewed.get()).compareTo(AgentLimits.LEASE_REVIVED) > 0;
            renewed = Optional.of(sent);
            keep(sent);
        }
        if (revived) {
            onRevival.run();
        }
    }

    /** Expires all leases immediately. */
    public synchronized void lapse() {
        renewed = Optional.empty();
    }

    /** Records that the node's tasks are those that its current session has assigned. */
    public void assignmentsReceived() {
        if (!assignmentsCurrent) {
            assignmentsCurrent = true;
            onRevival.run();
        }
    }

    /** The managers may replace a task from now on, and the next session can renew the lease before it says so. */
    public void sessionEnded() {
        assignmentsCurrent = false;
    }

    /** Returns whether the task may start: it has no lease, or it is known to be wanted and its lease is not about to expire. */
    public boolean allow(TaskAssignment task) {
        return untilStop(task)
                .map(left -> assignmentsCurrent && left.compareTo(AgentLimits.LEASE_START) > 0)
                .orElse(true);
    }

    /** Returns the time until the task must begin stopping: zero or negative if overdue, empty without a lease. */
    Optional<Duration> untilStop(TaskAssignment task) {
        return lease(task)
                .map(lease -> until(lease.stopsAfter(task.spec().container().stopGrace())));
    }

    /** Returns the stop grace period that remains before the task's lease expires. */
    Duration stopGrace(TaskAssignment task) {
        var lease = lease(task).orElseThrow();
        var usual = task.spec().container().stopGrace();
        var late = until(lease.stopsAfter(usual)).negated();
        var left = lease.stopGrace(usual).minus(late);
        return left.isNegative() ? Duration.ZERO : left;
    }

    private static Optional<Lease> lease(TaskAssignment task) {
        return task.spec().pace().lease();
    }

    private synchronized Duration until(Duration afterRenewal) {
        return renewed.map(since -> since.plus(afterRenewal).minus(clock.uptime()))
                .orElse(Duration.ZERO);
    }

    /** Records that the task is being stopped because its lease expired. */
    void end(TaskKey task) {
        ended.add(task);
    }

    public boolean ended(TaskKey task) {
        return ended.contains(task);
    }

    public void forget(TaskKey task) {
        ended.remove(task);
    }

    private Optional<Duration> kept() {
        try {
            if (!Files.exists(file)) {
                return Optional.empty();
            }
            var fields = Files.readString(file).strip().split(" ", 2);
            if (fields.length < 2 || !fields[0].equals(boot)) {
                return Optional.empty();
            }
            var sent = Duration.ofMillis(Long.parseLong(fields[1]));
            // A containerized host has its own uptime but shares the boot ID of the outer host.
            return Optional.of(sent).filter(then -> then.compareTo(clock.uptime()) <= 0);
        } catch (IOException | NumberFormatException unreadable) {
            LOG.warn("treating leases as expired: cannot read {}: {}", file, unreadable.toString());
            return Optional.empty();
        }
    }

    private void keep(Duration sent) {
        try {
            Files.createDirectories(file.toAbsolutePath().resolveSibling("."));
            var next = file.resolveSibling(file.getFileName() + ".new");
            Files.writeString(next, boot + " " + sent.toMillis());
            Files.move(next, file, StandardCopyOption.ATOMIC_MOVE);
            keeps = true;
        } catch (IOException failure) {
            if (keeps) {
                LOG.warn(
                        "cannot save leases to {}: {}; they will expire early if the daemon restarts",
                        file,
                        failure.toString());
            }
            keeps = false;
        }
    }
}
