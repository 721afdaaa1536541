package io.stackctl.node.agent.task;

import io.stackctl.node.agent.thread.Threads;
import io.stackctl.node.docker.ContainerRuntime.OwnContainer;
import io.stackctl.node.docker.RuntimeFailure;
import io.stackctl.node.limits.AgentLimits;
import io.stackctl.node.limits.Limits;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.SortedSet;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Removes this node's containers, networks and files that belong to no known task. Does nothing until {@link #allow} is
 * called, which requires a complete and current desired node state: after a restore, an unknown container may hold user
 * data.
 */
public final class Sweeper implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(Sweeper.class);

    private final TaskRunnerContext context;
    private final Supplier<SortedSet<String>> known;
    private final Thread thread;
    private boolean allowed;
    private boolean requested;

    /** When the next low-priority sweep is due, in {@link System#nanoTime} units. */
    private OptionalLong due = OptionalLong.empty();

    /** {@code known} supplies the IDs of the tasks that have a runner. */
    public Sweeper(TaskRunnerContext context, Supplier<SortedSet<String>> known) {
        this.context = context;
        this.known = known;
        this.thread = Thread.ofVirtual().name("sweeper").unstarted(this::run);
    }

    public void start() {
        thread.start();
    }

    public synchronized void allow() {
        allowed = true;
    }

    public synchronized boolean allowed() {
        return allowed;
    }

    public synchronized void sweepSoon() {
        requested = true;
        notifyAll();
    }

    /**
     * Schedules a delayed sweep for external changes, such as a standalone container leaving a network. Listing all
     * containers is expensive for the engine, so these requests are coalesced.
     */
    public synchronized void sweepLater() {
        if (due.isEmpty()) {
            due = OptionalLong.of(System.nanoTime() + AgentLimits.SWEEP_LATER.toNanos());
            notifyAll();
        }
    }

    private void run() {
        var pauses = context.retry().pauses();
        try {
            while (true) {
                awaitRequest();
                try {
                    sweep();
                    pauses.reset();
                } catch (RuntimeFailure | IOException failure) {
                    if (pauses.tries() == 0) {
                        LOG.warn("cannot clean up unused containers, networks and files yet: {}", failure.getMessage());
                    }
                    TimeUnit.NANOSECONDS.sleep(pauses.next().toNanos());
                    sweepSoon();
                }
            }
        } catch (InterruptedException _) {
            // The daemon is stopping.
        }
    }

    private synchronized void awaitRequest() throws InterruptedException {
        goOnUnlessClosed();
        while (!allowed || (!requested && due.isEmpty())) {
            wait();
        }
        while (!requested && due.getAsLong() - System.nanoTime() > 0) {
            TimeUnit.NANOSECONDS.timedWait(this, due.getAsLong() - System.nanoTime());
        }
        requested = false;
        due = OptionalLong.empty();
    }

    private void sweep() throws RuntimeFailure, IOException, InterruptedException {
        // List containers before tasks, so that a container that a runner creates in between is never seen as unknown.
        var containers = context.runtime().containers();
        var tasks = known.get();
        goOnUnlessClosed();
        var strangers = containers.stream()
                .filter(container -> !tasks.contains(container.task()))
                .toList();
        context.staleTasks().sweeping(strangers);
        var failure = Optional.<RuntimeFailure>empty();
        try (var executor = Executors.newVirtualThreadPerTaskExecutor()) {
            var ends = new ArrayList<Future<?>>();
            for (var unknown : strangers) {
                ends.add(executor.submit(() -> end(unknown)));
            }
            for (var end : ends) {
                finish(end);
            }
            context.staleTasks().swept();
        } catch (RuntimeFailure ofContainer) {
            // A container that cannot be stopped must not keep the files and networks of others on the node.
            failure = Optional.of(ofContainer);
        }
        goOnUnlessClosed();
        var files = context.files().tasks();
        var owners = known.get();
        for (var task : files) {
            if (!owners.contains(task)
                    && (failure.isEmpty()
                            || strangers.stream().noneMatch(left -> left.task().equals(task)))) {
                context.files().remove(task);
            }
        }
        context.networks().sweep();
        if (failure.isPresent()) {
            throw failure.get();
        }
    }

    /** An engine call can outlast an interrupt, and this sweeper would see a later worker's containers as unknown. */
    private static void goOnUnlessClosed() throws InterruptedException {
        if (Thread.interrupted()) {
            throw new InterruptedException();
        }
    }

    private Void end(OwnContainer unknown) throws RuntimeFailure {
        LOG.info("removing container {}: its task is unknown to the managers", unknown.name());
        if (unknown.running()) {
            context.runtime().stop(unknown.container(), AgentLimits.UNKNOWN_TASK_GRACE);
        }
        context.runtime().remove(unknown.container());
        return null;
    }

    private static void finish(Future<?> end) throws RuntimeFailure, InterruptedException {
        try {
            end.get();
        } catch (ExecutionException failure) {
            if (failure.getCause() instanceof RuntimeFailure ofEngine) {
                throw ofEngine;
            }
            throw new IllegalStateException(failure.getCause());
        }
    }

    /** After this returns, nothing more is removed, unless an engine call outlasts the close timeout. */
    @Override
    public void close() {
        Threads.end(List.of(thread), Limits.CLOSE_WAIT);
    }
}
