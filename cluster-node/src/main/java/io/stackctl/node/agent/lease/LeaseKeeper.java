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
    private static final Duration IDLE = Duration.ofHours(1);

    private final ContainerRuntime runtime;
    private final Leases leases;
    private final Supplier<List<TaskAssignment>> tasks;
    private final Consumer<TaskKey> stopped;
    private final Consumer<TaskKey> idle;
    private final Set<TaskKey> ending = ConcurrentHashMap.newKeySet();
    /** Tasks that the engine failed to stop. The stop is retried often, but logged only once. */
    private final Set<TaskKey> failing = ConcurrentHashMap.newKeySet();

    private final WakeSignal wakeUp = new WakeSignal();
    private final Thread thread;

    /**
     * Creates a keeper for one run of the node.
     *
     * @param tasks the tasks that have a lease and have not ended
     * @param stopped called for each task that was stopped
     * @param idle called for each task whose lease has expired and that is not running
     */
    public LeaseKeeper(
            ContainerRuntime runtime,
            Leases leases,
            Supplier<List<TaskAssignment>> tasks,
            Consumer<TaskKey> stopped,
            Consumer<TaskKey> idle) {
        this.runtime = runtime;
        this.leases = leases;
        this.tasks = tasks;
        this.stopped = stopped;
        this.idle = idle;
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
    public void endOverdue(Collection<TaskAssignment> kept) {
        var threads = new ArrayList<Thread>();
        for (var task : kept) {
            if (overdue(task)) {
                threads.add(Thread.ofVirtual().start(() -> end(task)));
            }
        }
        Threads.await(threads, AgentLimits.LEASE_OVERDUE);
    }

    private boolean overdue(TaskAssignment task) {
        return leases.untilStop(task).filter(left -> !left.isPositive()).isPresent();
    }

    private void run() {
        try {
            while (true) {
                wakeUp.await(pass());
            }
        } catch (InterruptedException _) {
            // The daemon is stopping. The next daemon reads the lease times from disk.
        }
    }

    /** Stops overdue tasks and returns the time until the next check. */
    private Duration pass() {
        var wait = IDLE;
        for (var task : tasks.get()) {
            var left = leases.untilStop(task).orElse(IDLE);
            if (!left.isPositive()) {
                left = AgentLimits.LEASE_POLL;
                if (ending.add(task.key())) {
                    Thread.ofVirtual().name("lease-" + task.key().task()).start(() -> {
                        end(task);
                        ending.remove(task.key());
                    });
                }
            }
            wait = left.compareTo(wait) < 0 ? left : wait;
        }
        return wait;
    }

    private void end(TaskAssignment task) {
        try {
            var running = running(task);
            if (running.isEmpty()) {
                idle.accept(task.key());
            } else if (overdue(task)) {
                leases.end(task.key());
                LOG.warn(
                        "stopping task {}: its lease expired without contact with a manager",
                        task.key().task());
                runtime.stop(running.get(), leases.stopGrace(task));
                stopped.accept(task.key());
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

    private Optional<String> running(TaskAssignment task) throws RuntimeFailure {
        var named = runtime.inspect(Labels.containerName(task));
        if (named.isEmpty()) {
            // The container may have been renamed.
            return runtime.containers().stream()
                    .filter(container -> container.running()
                            && container.task().equals(task.key().task().value()))
                    .map(ContainerRuntime.OwnContainer::container)
                    .findFirst();
        }
        return named.filter(state -> state.condition() == Condition.RUNNING
                        && state.label(Labels.TASK)
                                .equals(Optional.of(task.key().task().value())))
                .map(state -> state.container());
    }

    @Override
    public void close() {
        Threads.end(List.of(thread), Limits.CLOSE_WAIT);
    }
}
