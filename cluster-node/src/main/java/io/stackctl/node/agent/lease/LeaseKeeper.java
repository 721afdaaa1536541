package io.stackctl.node.agent.lease;

import io.stackctl.cluster.TaskKey;
import io.stackctl.node.agent.thread.Threads;
import io.stackctl.node.agent.thread.WakeSignal;
import io.stackctl.node.docker.ContainerRuntime;
import io.stackctl.node.docker.ContainerState.Condition;
import io.stackctl.node.docker.Labels;
import io.stackctl.node.docker.RuntimeFailure;
import io.stackctl.node.limits.AgentLimits;
import io.stackctl.node.limits.Limits;
import io.stackctl.view.TaskAssignment;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/*
 * The keeper stops containers itself, because a task's runner may be blocked by a slow engine or a long stop grace
 * period. It keeps polling while a lease is expired, so it also catches a container that was still starting.
 */
/** Stops tasks early enough that they have exited when their leases expire. */
public final class LeaseKeeper implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(LeaseKeeper.class);
    private static final Duration IDLE_WAIT = Duration.ofHours(1);

    private final ContainerRuntime runtime;
    private final Leases leases;
    private final Supplier<List<TaskAssignment>> tasks;
    private final Consumer<TaskKey> onStopped;
    private final Consumer<TaskKey> onNotRunning;
    private final Set<TaskKey> stopping = ConcurrentHashMap.newKeySet();
    /** Tasks that the engine failed to stop. The stop is retried often, but logged only once. */
    private final Set<TaskKey> failing = ConcurrentHashMap.newKeySet();

    private final WakeSignal wakeUp = new WakeSignal();
    private final Thread thread;

    /**
     * Creates a keeper for one run of the daemon.
     *
     * @param tasks the tasks that have a lease and have not ended
     * @param onStopped called for each task that was stopped
     * @param onNotRunning called for each task whose lease has expired and that is not running
     */
    public LeaseKeeper(
            ContainerRuntime runtime,
            Leases leases,
            Supplier<List<TaskAssignment>> tasks,
            Consumer<TaskKey> onStopped,
            Consumer<TaskKey> onNotRunning) {
        this.runtime = runtime;
        this.leases = leases;
        this.tasks = tasks;
        this.onStopped = onStopped;
        this.onNotRunning = onNotRunning;
        this.thread = Thread.ofVirtual().name("leases").unstarted(this::run);
    }

    public void start() {
        thread.start();
    }

    /** Signals that the set of tasks with a lease may have changed. */
    public void changed() {
        wakeUp.raise();
    }

    /**
     * Stops tasks whose leases expired while the daemon was down. Blocks until they have stopped or a timeout passes.
     */
    public void stopOverdue(Collection<TaskAssignment> savedTasks) {
        var threads = new ArrayList<Thread>();
        for (var task : savedTasks) {
            if (isOverdue(task)) {
                threads.add(Thread.ofVirtual().start(() -> stop(task)));
            }
        }
        Threads.await(threads, AgentLimits.EXPIRED_LEASE_STOP_TIMEOUT);
    }

    private boolean isOverdue(TaskAssignment task) {
        return leases.timeUntilStop(task)
                .filter(remaining -> !remaining.isPositive())
                .isPresent();
    }

    private void run() {
        try {
            while (true) {
                wakeUp.await(checkLeases());
            }
        } catch (InterruptedException _) {
            // The daemon is stopping. The next daemon reads the lease times from disk.
        }
    }

    /** Stops overdue tasks and returns the time until the next check. */
    private Duration checkLeases() {
        var wait = IDLE_WAIT;
        for (var task : tasks.get()) {
            var remaining = leases.timeUntilStop(task).orElse(IDLE_WAIT);
            if (!remaining.isPositive()) {
                remaining = AgentLimits.LEASE_POLL_INTERVAL;
                if (stopping.add(task.key())) {
                    Thread.ofVirtual().name("lease-" + task.key().task()).start(() -> {
                        stop(task);
                        stopping.remove(task.key());
                    });
                }
            }
            wait = remaining.compareTo(wait) < 0 ? remaining : wait;
        }
        return wait;
    }

    private void stop(TaskAssignment task) {
        try {
            var running = runningContainer(task);
            if (running.isEmpty()) {
                onNotRunning.accept(task.key());
            } else if (isOverdue(task)) {
                leases.markExpired(task.key());
                LOG.warn(
                        "stopping task {}: its lease expired without contact with a manager",
                        task.key().task());
                runtime.stop(running.get(), leases.stopGrace(task));
                onStopped.accept(task.key());
            }
            failing.remove(task.key());
        } catch (RuntimeFailure failure) {
            if (failing.add(task.key())) {
                LOG.warn(
                        "cannot stop task {}, so it may run past its lease: {}",
                        task.key().task(),
                        failure.text());
            }
        }
    }

    private Optional<String> runningContainer(TaskAssignment task) throws RuntimeFailure {
        var byName = runtime.inspect(Labels.containerName(task));
        if (byName.isEmpty()) {
            // The container may have been renamed.
            return runtime.containers().stream()
                    .filter(container -> container.running() && container.task().equals(task.containerTask()))
                    .map(ContainerRuntime.ContainerSummary::container)
                    .findFirst();
        }
        return byName.filter(state -> state.condition() == Condition.RUNNING
                        && state.label(Labels.TASK).equals(Optional.of(task.containerTask())))
                .map(state -> state.container());
    }

    @Override
    public void close() {
        Threads.interruptAndJoin(List.of(thread), Limits.CLOSE_TIMEOUT);
    }
}
