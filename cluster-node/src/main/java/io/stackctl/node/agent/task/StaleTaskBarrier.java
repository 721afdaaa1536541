package io.stackctl.node.agent.task;

import io.stackctl.cluster.TaskKey;
import io.stackctl.node.agent.thread.Threads;
import io.stackctl.node.docker.ContainerRuntime.ContainerSummary;
import io.stackctl.node.limits.AgentLimits;
import io.stackctl.node.limits.Limits;
import io.stackctl.storage.WrittenStorage;
import io.stackctl.view.TaskAssignment;
import io.stackctl.wire.retry.Deadline;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/*
 * While a node is disconnected, a stack may be removed and redeployed. On reconnecting, the node is then told to start
 * a task while the old task still runs, possibly on the same volume. The managers cannot order the two, because they do
 * not wait for a lost node. They do order the changes that a connected node receives, so a connected node's tasks never
 * wait here.
 */
/**
 * Prevents a reconnecting node from starting tasks until its stale tasks have stopped. The wait has a timeout, which
 * keeps restarting while the engine is unreachable, because stale containers may still run and cannot be stopped.
 * After the timeout, a task still waits for stale containers that write the same storage.
 */
public final class StaleTaskBarrier implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(StaleTaskBarrier.class);

    private final Duration timeout;
    private final BooleanSupplier engineResponds;
    private final TreeSet<TaskKey> stopping = new TreeSet<>();

    /** The storage that each stale task writes, by task ID. It stays reserved after the timeout. */
    private final Map<String, Set<String>> writtenByTasks = new TreeMap<>();

    private Map<String, Set<String>> writtenByUnknownContainers = Map.of();

    private boolean sweepPending;
    private Duration maxWait = Duration.ZERO;
    private Deadline deadline = Deadline.expired();
    private Optional<Thread> waiter = Optional.empty();
    private Runnable onOpen = () -> {};

    /** {@code timeout} is the extra time allowed beyond the stop grace period. {@code engineResponds} may block. */
    public StaleTaskBarrier(Duration timeout, BooleanSupplier engineResponds) {
        this.timeout = timeout;
        this.engineResponds = engineResponds;
    }

    /** Sets the callback to run, on any thread, when waiting tasks may start. */
    public synchronized void onOpen(Runnable callback) {
        onOpen = callback;
    }

    /**
     * Starts waiting for the tasks that became stale while the node was disconnected.
     *
     * @param staleTasks the tasks that must stop
     * @param mayHaveUnknown whether containers unknown to the managers may exist; {@link #sweepFinished} reports that none are left
     */
    public synchronized void begin(Map<TaskKey, TaskAssignment> staleTasks, boolean mayHaveUnknown) {
        if (staleTasks.isEmpty() && !mayHaveUnknown) {
            return;
        }
        var minGrace = mayHaveUnknown ? AgentLimits.UNKNOWN_TASK_GRACE : Duration.ZERO;
        var maxGrace = staleTasks.values().stream()
                .map(task -> task.spec().container().stopGrace())
                .reduce(minGrace, (a, b) -> a.compareTo(b) > 0 ? a : b);
        maxWait = maxGrace.plus(timeout);
        deadline = Deadline.after(maxWait);
        stopping.addAll(staleTasks.keySet());
        staleTasks.forEach((key, task) -> writtenByTasks.put(
                key.task().value(),
                WrittenStorage.of(task.spec(), task.slot()).stream()
                        .map(WrittenStorage::name)
                        .collect(Collectors.toSet())));
        sweepPending |= mayHaveUnknown;
        if (waiter.isEmpty()) {
            waiter = Optional.of(Thread.ofVirtual().name("stale-tasks").start(this::await));
        }
    }

    /** Records that a task has ended. May be called for any task. */
    public void ended(TaskKey task) {
        synchronized (this) {
            boolean wrote = writtenByTasks.remove(task.task().value()) != null;
            if (stopping.remove(task)) {
                notifyAll();
                return;
            }
            if (!wrote) {
                return;
            }
        }
        callback().run();
    }

    /** Records the containers that are unknown to the managers and not yet removed. */
    void recordUnknownContainers(List<ContainerSummary> containers) {
        var written = new TreeMap<String, Set<String>>();
        containers.stream()
                .filter(ContainerSummary::running)
                .forEach(container -> written.put(container.task(), container.writableMounts()));
        synchronized (this) {
            if (written.equals(writtenByUnknownContainers)) {
                return;
            }
            writtenByUnknownContainers = written;
        }
        callback().run();
    }

    /** Records that no container unknown to the managers is left. */
    void sweepFinished() {
        recordUnknownContainers(List.of());
        synchronized (this) {
            sweepPending = false;
            notifyAll();
        }
    }

    /** Returns why this task may not start yet, if there is a reason. */
    synchronized Optional<String> waitReason(TaskAssignment task) {
        return waitReason()
                .or(() -> Stream.concat(
                                writtenByTasks.entrySet().stream(), writtenByUnknownContainers.entrySet().stream())
                        .flatMap(stale -> WrittenStorage.of(task.spec(), task.slot()).stream()
                                .filter(storage -> stale.getValue().contains(storage.name()))
                                .map(storage -> "waiting for exclusive use of " + storage.description()
                                        + ": the container of task " + stale.getKey() + " has not stopped"))
                        .findFirst());
    }

    /** Returns why tasks may not start yet, if there is a reason. */
    synchronized Optional<String> waitReason() {
        if (!stopping.isEmpty()) {
            return Optional.of("waiting for stale tasks on this node to stop: task "
                    + stopping.first().task()
                    + (stopping.size() == 1 ? "" : " and " + (stopping.size() - 1) + " more"));
        }
        return sweepPending ? Optional.of("waiting for this node to check for stale containers") : Optional.empty();
    }

    private void await() {
        try {
            while (!awaitOpen(engineResponds.getAsBoolean())) {
                // The wait happens in awaitOpen().
            }
            callback().run();
        } catch (InterruptedException _) {
            // The daemon is stopping.
        }
    }

    private synchronized Runnable callback() {
        return onOpen;
    }

    /** Waits briefly and returns whether the barrier is open. */
    private synchronized boolean awaitOpen(boolean responds) throws InterruptedException {
        if (!responds) {
            deadline = Deadline.after(maxWait);
        } else if (deadline.hasExpired()) {
            waitReason().ifPresent(reason -> LOG.warn("starting tasks after a timeout; they were still {}", reason));
            stopping.clear();
            sweepPending = false;
        }
        if (waitReason().isPresent()) {
            long pollNanos = AgentLimits.STALE_TASK_POLL_INTERVAL.toNanos();
            TimeUnit.NANOSECONDS.timedWait(this, Math.clamp(deadline.remainingNanos(), 1, pollNanos));
        }
        if (waitReason().isPresent()) {
            return false;
        }
        waiter = Optional.empty();
        return true;
    }

    @Override
    public void close() {
        List<Thread> threads;
        synchronized (this) {
            threads = waiter.stream().toList();
        }
        Threads.interruptAndJoin(threads, Limits.CLOSE_TIMEOUT);
    }
}
