package io.stackctl.node.dataplane.conntrack;

import java.net.InetAddress;
import java.time.Duration;
import java.util.Collection;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.locks.LockSupport;
import java.util.function.UnaryOperator;

/*
 * When a container exits, the engine lists all of the host's connections and then deletes the container's entries by
 * client address and port. On a busy host, seconds pass between these steps. The kernel keeps a closed connection for
 * two minutes and replaces it with a new one from the same port. The engine would then delete the new entry, and its
 * client would get a reset. Deleting the old entry first prevents that.
 */
/** Deletes the connection tracking entries of draining tasks as soon as the connections close. */
public final class ClosingConnections {
    public static final Duration SCAN_INTERVAL = Duration.ofMillis(250);

    /**
     * A task is no longer watched after this many scans (at least ten minutes), because a client that is still
     * connected by then may stay connected indefinitely.
     */
    static final int MAX_SCANS = 2_400;

    /** Limits scanning to a tenth of a core, however many connections the kernel tracks. */
    private static final int PAUSE_TO_SCAN_RATIO = 9;

    private final UnaryOperator<Set<InetAddress>> deleteClosed;
    private final Duration interval;

    /** The number of scans so far, by task address. */
    private final Map<InetAddress, Integer> scans = new HashMap<>();

    private boolean running;

    /**
     * {@code deleteClosed} is typically {@link ConnectionTable#deleteClosed}. {@code interval} is the interval between
     * scans.
     */
    public ClosingConnections(UnaryOperator<Set<InetAddress>> deleteClosed, Duration interval) {
        this.deleteClosed = deleteClosed;
        this.interval = interval;
    }

    /** Starts watching local tasks that no longer receive new connections. Does not block. */
    public synchronized void add(Collection<InetAddress> tasks) {
        tasks.forEach(task -> scans.put(task, 0));
        if (!running && !scans.isEmpty()) {
            running = true;
            Thread.ofPlatform().daemon().name("closing-connections").start(this::work);
        }
    }

    synchronized boolean isIdle() {
        return !running;
    }

    private void work() {
        for (var tasks = startScan(); !tasks.isEmpty(); tasks = startScan()) {
            long startedAt = System.nanoTime();
            if (recordScan(deleteClosed.apply(tasks))) {
                LockSupport.parkNanos(
                        Math.max(interval.toNanos(), PAUSE_TO_SCAN_RATIO * (System.nanoTime() - startedAt)));
            }
        }
    }

    private synchronized Set<InetAddress> startScan() {
        scans.replaceAll((_, count) -> count + 1);
        running = !scans.isEmpty();
        return Set.copyOf(scans.keySet());
    }

    /**
     * Stops watching tasks without open connections, and returns whether any scanned task remains. A task added during
     * this scan has a count of 0 and is kept.
     */
    private synchronized boolean recordScan(Set<InetAddress> connected) {
        scans.entrySet()
                .removeIf(task ->
                        task.getValue() >= MAX_SCANS || (task.getValue() > 0 && !connected.contains(task.getKey())));
        return scans.values().stream().anyMatch(count -> count > 0);
    }
}
