package io.stackctl.node.agent.task;

import io.stackctl.node.agent.thread.Threads;
import io.stackctl.node.docker.ContainerRuntime.ContainerSummary;
import io.stackctl.node.docker.ContainerState;
import io.stackctl.node.docker.RuntimeFailure;
import io.stackctl.node.limits.AgentLimits;
import io.stackctl.node.limits.Limits;
import io.stackctl.wire.retry.Deadline;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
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
 * called, which requires a complete and current desired node state: after the cluster was restored from a backup, an
 * unknown container may hold user data.
 */
public final class Sweeper implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(Sweeper.class);

    private final TaskRunnerContext context;
    private final Supplier<SortedSet<String>> knownTasks;
    private final Thread thread;
    private boolean allowed;
    private boolean requested;

    /** When the next low-priority sweep is due. */
    private Optional<Deadline> due = Optional.empty();

    /** {@code knownTasks} supplies the IDs of the tasks that have a runner, and of the tasks that created their containers. */
    public Sweeper(TaskRunnerContext context, Supplier<SortedSet<String>> knownTasks) {
        this.context = context;
        this.knownTasks = knownTasks;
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
            due = Optional.of(Deadline.after(AgentLimits.SWEEP_DELAY));
            notifyAll();
        }
    }

    private void run() {
        var backoff = context.retry().backoff();
        try {
            while (true) {
                awaitRequest();
                try {
                    sweep();
                    backoff.reset();
                } catch (RuntimeFailure | IOException failure) {
                    if (backoff.attempts() == 0) {
                        LOG.warn("cannot clean up unused containers, networks and files yet: {}", failure.getMessage());
                    }
                    TimeUnit.NANOSECONDS.sleep(backoff.next().toNanos());
                    sweepSoon();
                }
            }
        } catch (InterruptedException _) {
            // The daemon is stopping.
        }
    }

    private synchronized void awaitRequest() throws InterruptedException {
        checkInterrupted();
        while (!allowed || (!requested && due.isEmpty())) {
            wait();
        }
        if (due.isPresent()) {
            var _ = due.get().await(this, () -> requested);
        }
        requested = false;
        due = Optional.empty();
    }

    private void sweep() throws RuntimeFailure, IOException, InterruptedException {
        // List containers before tasks, so that a container that a runner creates in between is never seen as unknown.
        var containers = context.runtime().containers();
        var tasks = knownTasks.get();
        checkInterrupted();
        var orphans = containers.stream()
                .filter(container -> !tasks.contains(container.task()))
                .toList();
        context.staleTasks().recordUnknownContainers(orphans);
        var failure = Optional.<RuntimeFailure>empty();
        try (var executor = Executors.newVirtualThreadPerTaskExecutor()) {
            var removals = new ArrayList<Future<?>>();
            for (var orphan : orphans) {
                removals.add(executor.submit(() -> remove(orphan)));
            }
            for (var removal : removals) {
                await(removal);
            }
            context.staleTasks().sweepFinished();
        } catch (RuntimeFailure removalFailure) {
            // A container that cannot be stopped must not prevent the removal of other tasks' files and networks.
            failure = Optional.of(removalFailure);
        }
        checkInterrupted();
        var files = context.files().tasks();
        var owners = knownTasks.get();
        for (var task : files) {
            if (!owners.contains(task)
                    && (failure.isEmpty()
                            || orphans.stream()
                                    .noneMatch(remaining -> remaining.task().equals(task)))) {
                context.files().remove(task);
            }
        }
        context.runs().retain(knownTasks);
        context.networks().sweep();
        if (failure.isPresent()) {
            throw failure.get();
        }
    }

    /**
     * Ends the sweep if the sweeper was closed. An engine call can outlast an interrupt, and a sweep that continued
     * would remove a later worker's containers as unknown.
     */
    private static void checkInterrupted() throws InterruptedException {
        if (Thread.interrupted()) {
            throw new InterruptedException();
        }
    }

    private Void remove(ContainerSummary orphan) throws RuntimeFailure {
        LOG.info("removing container {}: its task is unknown to the managers", orphan.name());
        if (orphan.running()) {
            context.runtime().stop(orphan.container(), AgentLimits.UNKNOWN_TASK_GRACE);
        }
        keepAnonymousVolumes(orphan);
        context.runtime().remove(orphan.container());
        return null;
    }

    /** The task may have been stopped while this node was away, and its data must outlast that. */
    private void keepAnonymousVolumes(ContainerSummary orphan) throws RuntimeFailure {
        boolean hasVolumes = context.runtime().volumes().isPresent()
                && orphan.writableMounts().stream().anyMatch(source -> !source.startsWith("/"));
        Optional<ContainerState> container =
                hasVolumes ? context.runtime().inspect(orphan.container()) : Optional.empty();
        Optional<SlotVolumes> slot = container.flatMap(found -> SlotVolumes.of(context, found));
        if (slot.isPresent()) {
            new AnonymousStorage(context).beforeRemoval(slot.get(), container.orElseThrow());
        }
    }

    private static void await(Future<?> removal) throws RuntimeFailure, InterruptedException {
        try {
            removal.get();
        } catch (ExecutionException failure) {
            if (failure.getCause() instanceof RuntimeFailure engineFailure) {
                throw engineFailure;
            }
            throw new IllegalStateException(failure.getCause());
        }
    }

    /** After this returns, nothing more is removed, unless an engine call outlasts the close timeout. */
    @Override
    public void close() {
        Threads.interruptAndJoin(List.of(thread), Limits.CLOSE_TIMEOUT);
    }
}
