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
    public static final Duration PAUSE = Duration.ofMillis(250);

    /** At least ten minutes. A client still connected by then may stay connected indefinitely. */
    static final int MAX_SCANS = 2_400;

    /** Limits scanning to a tenth of a core, however many connections the kernel tracks. */
    private static final int PAUSE_PER_SCAN = 9;

    private final UnaryOperator<Set<InetAddress>> forgetClosed;
    private final Duration pause;

    /** The number of scans so far, by task address. */
    private final Map<InetAddress, Integer> scans = new HashMap<>();

    private boolean working;

    /**
     * {@code forgetClosed} is typically {@link ConnectionTable#forgetClosed}. {@code pause} is the interval between
     * scans.
     */
    public ClosingConnections(UnaryOperator<Set<InetAddress>> forgetClosed, Duration pause) {
        this.forgetClosed = forgetClosed;
        this.pause = pause;
    }

    /** Starts watching local tasks that no longer receive new connections. Does not block. */
    public synchronized void add(Collection<InetAddress> tasks) {
        tasks.forEach(task -> scans.put(task, 0));
        if (!working && !scans.isEmpty()) {
            working = true;
            Thread.ofPlatform().daemon().name("closing-connections").start(this::work);
        }
    }

    synchronized boolean isIdle() {
        return !working;
    }

    private void work() {
        for (var tasks = next(); !tasks.isEmpty(); tasks = next()) {
            long startedAt = System.nanoTime();
            if (note(forgetClosed.apply(tasks))) {
                LockSupport.parkNanos(Math.max(pause.toNanos(), PAUSE_PER_SCAN * (System.nanoTime() - startedAt)));
            }
        }
    }

    private synchronized Set<InetAddress> next() {
        scans.replaceAll((_, count) -> count + 1);
        working = !scans.isEmpty();
        return Set.copyOf(scans.keySet());
    }

    /** Whether any task needs another scan. A task added during this scan has not been scanned yet. */
    private synchronized boolean note(Set<InetAddress> connected) {
        scans.entrySet()
                .removeIf(task ->
                        task.getValue() >= MAX_SCANS || (task.getValue() > 0 && !connected.contains(task.getKey())));
        return scans.values().stream().anyMatch(count -> count > 0);
    }
}
