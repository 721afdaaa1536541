package io.stackctl.node.agent.lease;

import io.stackctl.cluster.TaskKey;
import io.stackctl.node.agent.process.BootClock;
import io.stackctl.node.agent.process.KernelClock;
import io.stackctl.node.io.BackgroundWrite;
import io.stackctl.node.limits.AgentLimits;
import io.stackctl.spec.Lease;
import io.stackctl.view.TaskAssignment;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.Comparator;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/*
 * Each renewal is written to a tmpfs, where the guards read it even if the disk is full or stalled. The copy on the disk is
 * for a full tmpfs and for version 1.2.0. It is never synced, because no leased container is running after a reboot.
 */
/**
 * Tracks when the leases of the node's tasks expire. A lease counts from the time this node sent the last heartbeat
 * that a leader acknowledged. That time is saved to a file so that it survives a daemon restart.
 */
public final class Leases {
    private static final Logger LOG = LoggerFactory.getLogger(Leases.class);

    private final BootClock clock;
    private final Path file;
    private final LeaseGuards guards;
    private final String bootId;
    private final Set<TaskKey> expired = ConcurrentHashMap.newKeySet();
    private Optional<Duration> renewedAt;
    private final Set<Path> unwritable = ConcurrentHashMap.newKeySet();
    private final BackgroundWrite diskCopy = new BackgroundWrite();
    private volatile boolean assignmentsCurrent;
    private volatile Runnable onStartUnblocked = () -> {};

    public Leases(BootClock clock, Path file, LeaseGuards guards) {
        this.clock = clock;
        this.file = file;
        this.guards = guards;
        this.bootId = clock.bootId();
        this.renewedAt = Stream.of(file, guards.renewalInMemory())
                .flatMap(saved -> load(saved).stream())
                .max(Comparator.naturalOrder());
        renewedAt.ifPresent(sentAt -> save(guards.renewalInMemory(), sentAt));
    }

    /** Loads the leases that an earlier daemon saved in this file. */
    public static Leases open(Path file, Path guardDirectory) {
        return new Leases(new KernelClock(), file, new LeaseGuards(guardDirectory, file, Path.of("/proc")));
    }

    public LeaseGuards guards() {
        return guards;
    }

    /** Sets the callback to run when a task that waits for its lease may have become able to start. */
    public void onStartUnblocked(Runnable callback) {
        onStartUnblocked = callback;
    }

    public BootClock clock() {
        return clock;
    }

    /** The current time on the clock used for heartbeats and leases. */
    public Duration now() {
        return clock.uptime();
    }

    /** Records that a leader acknowledged the heartbeat sent at this time. */
    public void renew(Duration sentAt) {
        boolean wasStale;
        synchronized (this) {
            if (renewedAt.isPresent() && renewedAt.get().compareTo(sentAt) >= 0) {
                return;
            }
            wasStale =
                    renewedAt.isEmpty() || sentAt.minus(renewedAt.get()).compareTo(AgentLimits.LEASE_STALE_AFTER) > 0;
            renewedAt = Optional.of(sentAt);
            save(guards.renewalInMemory(), sentAt);
        }
        diskCopy.submit(() -> save(file, sentAt));
        if (wasStale) {
            onStartUnblocked.run();
        }
    }

    /** Expires all leases immediately. */
    public synchronized void expireAll() {
        renewedAt = Optional.empty();
    }

    /** Records that the node has received its task assignments in the current session, so they are up to date. */
    public void assignmentsReceived() {
        if (!assignmentsCurrent) {
            assignmentsCurrent = true;
            onStartUnblocked.run();
        }
    }

    /**
     * Marks the assignments as outdated: the managers may now replace a task, and the next session can renew the lease
     * before the node learns of the replacement.
     */
    public void sessionEnded() {
        assignmentsCurrent = false;
    }

    /**
     * Returns whether the task may start: it has no lease, or the current session has confirmed its assignment and its
     * lease is not about to expire.
     */
    public boolean allowsStart(TaskAssignment task) {
        return timeUntilStop(task)
                .map(remaining -> assignmentsCurrent && remaining.compareTo(AgentLimits.MIN_LEASE_TO_START) > 0)
                .orElse(true);
    }

    /** Returns the time until the task must begin stopping: zero or negative if overdue, empty without a lease. */
    Optional<Duration> timeUntilStop(TaskAssignment task) {
        return lease(task)
                .map(lease -> remainingAfterRenewal(
                        lease.stopsAfter(task.spec().container().stopGrace())));
    }

    /** Returns the stop grace period that remains before the task's lease expires. */
    Duration stopGrace(TaskAssignment task) {
        var lease = lease(task).orElseThrow();
        var configured = task.spec().container().stopGrace();
        var overdueBy = remainingAfterRenewal(lease.stopsAfter(configured)).negated();
        var remaining = lease.stopGrace(configured).minus(overdueBy);
        return remaining.isNegative() ? Duration.ZERO : remaining;
    }

    private static Optional<Lease> lease(TaskAssignment task) {
        return task.spec().timings().lease();
    }

    private synchronized Duration remainingAfterRenewal(Duration afterRenewal) {
        return renewedAt
                .map(since -> since.plus(afterRenewal).minus(clock.uptime()))
                .orElse(Duration.ZERO);
    }

    /** Records that the task is being stopped because its lease expired. */
    void markExpired(TaskKey task) {
        expired.add(task);
    }

    public boolean hasExpired(TaskKey task) {
        return expired.contains(task) || guards.hasStopped(task);
    }

    public void forget(TaskKey task) {
        expired.remove(task);
        guards.forget(task);
    }

    private Optional<Duration> load(Path file) {
        try {
            if (!Files.exists(file)) {
                return Optional.empty();
            }
            var fields = Files.readString(file).strip().split(" ", 2);
            if (fields.length < 2 || !fields[0].equals(bootId)) {
                return Optional.empty();
            }
            var sentAt = Duration.ofMillis(Long.parseLong(fields[1]));
            // Ignore a time in the future: a restarted containerized host has a new uptime but keeps the boot ID of the
            // outer host.
            return Optional.of(sentAt).filter(time -> time.compareTo(clock.uptime()) <= 0);
        } catch (IOException | NumberFormatException unreadable) {
            LOG.warn("ignoring a lease renewal: cannot read {}: {}", file, unreadable.toString());
            return Optional.empty();
        }
    }

    private void save(Path target, Duration sentAt) {
        try {
            write(target, sentAt);
            unwritable.remove(target);
        } catch (IOException failure) {
            // The guards read the first file that exists.
            var _ = target.toFile().delete();
            if (unwritable.add(target)) {
                LOG.warn("cannot save leases to {}: {}; they may expire early", target, failure.toString());
            }
        }
    }

    private void write(Path target, Duration sentAt) throws IOException {
        Files.createDirectories(target.toAbsolutePath().resolveSibling(".").normalize());
        var next = target.resolveSibling(target.getFileName() + ".new");
        Files.writeString(next, bootId + " " + sentAt.toMillis());
        Files.move(next, target, StandardCopyOption.ATOMIC_MOVE);
    }
}
