package io.stackctl.wire.process;

import io.stackctl.wire.retry.Deadline;
import java.io.IOException;
import java.time.Duration;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.locks.ReadWriteLock;
import java.util.concurrent.locks.ReentrantReadWriteLock;

/** The programs that this process has started. Only the CLI stops them all, because a daemon's children may be meant to outlive it. */
public final class ChildProcesses {
    /** How long a program may outlive an interruption of this process. */
    public enum Lifetime {
        /** It is stopped at once. */
        WORK,
        /** It is stopped after the cleanup, which may need it. */
        CONNECTION,
        /** It keeps running. */
        DAEMON
    }

    /** The time between SIGTERM and SIGKILL. CI runners kill a canceled job a few seconds later. */
    private static final Duration GRACE = Duration.ofSeconds(2);

    private static final Duration POLL_INTERVAL = Duration.ofMillis(10);

    private static final Map<Process, Lifetime> CHILDREN = new ConcurrentHashMap<>();

    /** Programs start under the read lock, so that none can start unseen while the last ones are stopped. */
    private static final ReadWriteLock STARTS = new ReentrantReadWriteLock();

    private static boolean ended;

    /** Starts a program. */
    interface Launch {
        Process start() throws IOException;
    }

    private ChildProcesses() {}

    static Process start(Launch launch, Lifetime lifetime) throws IOException {
        CHILDREN.keySet().removeIf(child -> !child.isAlive());
        STARTS.readLock().lock();
        try {
            if (ended) {
                throw new IOException("interrupted");
            }
            Process process = launch.start();
            CHILDREN.put(process, lifetime);
            return process;
        } finally {
            STARTS.readLock().unlock();
        }
    }

    /** Stops every program with its descendants. {@code cleanup} runs once the work has stopped, and may start programs. */
    public static void stopAll(Runnable cleanup) throws InterruptedException {
        stop(running(List.of(Lifetime.WORK)));
        try {
            cleanup.run();
        } finally {
            STARTS.writeLock().lock();
            try {
                ended = true;
            } finally {
                STARTS.writeLock().unlock();
            }
            stop(running(List.of(Lifetime.WORK, Lifetime.CONNECTION)));
        }
    }

    private static List<ProcessHandle> running(List<Lifetime> lifetimes) {
        return CHILDREN.entrySet().stream()
                .filter(child ->
                        lifetimes.contains(child.getValue()) && child.getKey().isAlive())
                .map(child -> child.getKey().toHandle())
                .toList();
    }

    private static void stop(List<ProcessHandle> children) throws InterruptedException {
        // The descendants are listed first, because they cannot be found once their parent has exited.
        Set<ProcessHandle> remaining = new LinkedHashSet<>(children);
        addDescendants(remaining);
        remaining.forEach(ProcessHandle::destroy);
        var deadline = Deadline.after(GRACE);
        while (!remaining.isEmpty() && !deadline.hasExpired()) {
            Thread.sleep(POLL_INTERVAL);
            remaining.removeIf(process -> !process.isAlive());
        }
        addDescendants(remaining);
        remaining.forEach(ProcessHandle::destroyForcibly);
    }

    private static void addDescendants(Set<ProcessHandle> processes) {
        processes.addAll(processes.stream().flatMap(ProcessHandle::descendants).toList());
    }
}
