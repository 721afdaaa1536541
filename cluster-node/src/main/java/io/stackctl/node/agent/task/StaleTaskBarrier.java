package io.stackctl.node.agent.task;

import io.stackctl.cluster.TaskKey;
import io.stackctl.node.agent.thread.Threads;
import io.stackctl.node.limits.AgentLimits;
import io.stackctl.node.limits.Limits;
import io.stackctl.storage.WrittenStorage;
import io.stackctl.view.TaskAssignment;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/*
 * While a node is disconnected, a stack may be removed and redeployed. On reconnecting, the node is then told to start
 * a task while the old task still runs, possibly on the same volume. The managers cannot order the two, because they do
 * not wait for a lost node. They do order the changes that a connected node receives, so those never wait here.
 */
/**
 * Prevents a reconnecting node from starting tasks until its stale tasks have stopped. The wait has a timeout, which
 * keeps restarting while the engine is unreachable, because stale containers may still run and cannot be stopped.
 */
public final class StaleTaskBarrier implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(StaleTaskBarrier.class);

    private final Duration patience;
    private final BooleanSupplier engineAnswers;
    private final TreeSet<TaskKey> ending = new TreeSet<>();

    /** Stale tasks whose container cannot be stopped. Their storage stays reserved after the timeout. */
    private final Map<TaskKey, TaskAssignment> stuck = new TreeMap<>();

    private boolean strangers;
    private Duration allowed = Duration.ZERO;
    private long deadline;
    private Optional<Thread> waiting = Optional.empty();
    private Runnable onOver = () -> {};

    /** {@code patience} is the extra time allowed beyond the stop grace period. {@code engineAnswers} may block. */
    public StaleTaskBarrier(Duration patience, BooleanSupplier engineAnswers) {
        this.patience = patience;
        this.engineAnswers = engineAnswers;
    }

    /** Sets the callback to run, on any thread, when waiting tasks may start. */
    public synchronized void onOver(Runnable callback) {
        onOver = callback;
    }

    /**
     * Starts waiting for the tasks that became stale while the node was disconnected.
     *
     * @param unwanted the tasks that must stop, with their stop grace periods
     * @param unknown whether containers unknown to the managers may exist; {@link #swept} reports that none are left
     */
    public synchronized void begin(Map<TaskKey, Duration> unwanted, boolean unknown) {
        if (unwanted.isEmpty() && !unknown) {
            return;
        }
        var least = unknown ? AgentLimits.STRANGER_GRACE : Duration.ZERO;
        var longest = unwanted.values().stream().reduce(least, (a, b) -> a.compareTo(b) > 0 ? a : b);
        allowed = longest.plus(patience);
        deadline = System.nanoTime() + allowed.toNanos();
        ending.addAll(unwanted.keySet());
        strangers |= unknown;
        if (waiting.isEmpty()) {
            waiting = Optional.of(Thread.ofVirtual().name("stale-tasks").start(this::await));
        }
    }

    /** Records that a task has ended. May be called for any task. */
    public synchronized void ended(TaskKey task) {
        if (ending.remove(task)) {
            notifyAll();
        }
    }

    /** Records that a task's container cannot be stopped. May be called for any task. */
    synchronized void stuck(TaskAssignment task) {
        if (ending.contains(task.key())) {
            stuck.put(task.key(), task);
        }
    }

    /** Records that such a container has exited after all. */
    void unstuck(TaskKey task) {
        synchronized (this) {
            if (stuck.remove(task) == null) {
                return;
            }
        }
        callback().run();
    }

    /** Returns why this task may not start yet, if there is a reason. */
    synchronized Optional<String> obstacle(TaskAssignment task) {
        return stuck.values().stream()
                .flatMap(stale -> WrittenStorage.of(stale.spec(), stale.slot()).stream()
                        .filter(storage -> storage.isWrittenBy(task.spec(), task.slot()))
                        .map(storage -> "waiting for exclusive use of " + storage.description()
                                + ": the container of task " + stale.key().task() + " cannot be stopped"))
                .findFirst()
                .or(this::obstacle);
    }

    /** Records that no container unknown to the managers is left. */
    synchronized void swept() {
        strangers = false;
        notifyAll();
    }

    /** Returns why tasks may not start yet, if there is a reason. */
    synchronized Optional<String> obstacle() {
        if (!ending.isEmpty()) {
            return Optional.of("waiting for stale tasks on this node to stop: task "
                    + ending.first().task() + (ending.size() == 1 ? "" : " and " + (ending.size() - 1) + " more"));
        }
        return strangers ? Optional.of("waiting for this node to check for stale containers") : Optional.empty();
    }

    private void await() {
        try {
            while (!over(engineAnswers.getAsBoolean())) {
                // The wait happens in over().
            }
            callback().run();
        } catch (InterruptedException _) {
            // The daemon is stopping.
        }
    }

    private synchronized Runnable callback() {
        return onOver;
    }

    /** Waits briefly and returns whether the barrier is open. */
    private synchronized boolean over(boolean answers) throws InterruptedException {
        long now = System.nanoTime();
        if (!answers) {
            deadline = now + allowed.toNanos();
        } else if (deadline - now <= 0) {
            obstacle().ifPresent(left -> LOG.warn("starting tasks after a timeout; they were still {}", left));
            ending.clear();
            strangers = false;
        }
        if (obstacle().isPresent()) {
            long look = AgentLimits.STALE_TASK_LOOK.toNanos();
            TimeUnit.NANOSECONDS.timedWait(this, Math.clamp(deadline - now, 1, look));
        }
        if (obstacle().isPresent()) {
            return false;
        }
        waiting = Optional.empty();
        return true;
    }

    @Override
    public void close() {
        List<Thread> threads;
        synchronized (this) {
            threads = waiting.stream().toList();
        }
        Threads.end(threads, Limits.CLOSE_WAIT);
    }
}
