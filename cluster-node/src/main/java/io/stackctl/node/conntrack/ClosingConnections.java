package io.stackctl.node.conntrack;

import java.net.InetAddress;
import java.time.Duration;
import java.util.Collection;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.locks.LockSupport;
import java.util.function.UnaryOperator;

/*
 * When a container has ended, its engine lists all connections of the machine, and then removes those of the container by their clients'
 * addresses and ports. On a busy machine seconds lie between the two. The kernel remembers a closed connection for two minutes, and puts a new
 * one from the same port in its place: the engine would remove that one, and its client get a reset. Nothing happens to it where the old one was
 * forgotten before.
 */
/** Has the connections of tasks that leave forgotten as soon as they are closed. */
public final class ClosingConnections {
    public static final Duration PAUSE = Duration.ofMillis(250);

    /** Ten minutes at least. Who is still connected then may be so for good. */
    static final int MOST_LOOKS = 2_400;

    /** So the looks take a tenth of a core at most, however many connections the kernel knows. */
    private static final int PAUSE_PER_LOOK = 9;

    private final UnaryOperator<Set<InetAddress>> forgetClosed;
    private final Duration pause;

    /** By the task's address. */
    private final Map<InetAddress, Integer> looks = new HashMap<>();

    private boolean working;

    /** {@code forgetClosed}: such as {@link ConnectionTable#forgetClosed}. {@code pause}: between two looks. */
    public ClosingConnections(UnaryOperator<Set<InetAddress>> forgetClosed, Duration pause) {
        this.forgetClosed = forgetClosed;
        this.pause = pause;
    }

    /** {@code tasks}: on this machine, to which no new connection is led. Returns at once. */
    public synchronized void add(Collection<InetAddress> tasks) {
        tasks.forEach(task -> looks.put(task, 0));
        if (!working && !looks.isEmpty()) {
            working = true;
            Thread.ofPlatform().daemon().name("closing-connections").start(this::work);
        }
    }

    synchronized boolean isIdle() {
        return !working;
    }

    private void work() {
        for (var tasks = next(); !tasks.isEmpty(); tasks = next()) {
            long begun = System.nanoTime();
            if (note(forgetClosed.apply(tasks))) {
                LockSupport.parkNanos(Math.max(pause.toNanos(), PAUSE_PER_LOOK * (System.nanoTime() - begun)));
            }
        }
    }

    private synchronized Set<InetAddress> next() {
        looks.replaceAll((_, count) -> count + 1);
        working = !looks.isEmpty();
        return Set.copyOf(looks.keySet());
    }

    /** Whether any needs another look. One that was added meanwhile has had none. */
    private synchronized boolean note(Set<InetAddress> connected) {
        looks.entrySet()
                .removeIf(task ->
                        task.getValue() >= MOST_LOOKS || (task.getValue() > 0 && !connected.contains(task.getKey())));
        return looks.values().stream().anyMatch(count -> count > 0);
    }
}
