package io.stackctl.node.agent.task;

import io.stackctl.node.docker.ContainerState;
import io.stackctl.node.docker.RuntimeFailure;
import io.stackctl.node.docker.RuntimeFailure.Kind;
import io.stackctl.view.TaskAssignment;
import java.util.Optional;

/** Starts a task's container: once, except for a {@link NamespaceRejoin}. Used by one runner thread. */
final class ContainerStart {
    private final TaskRunnerContext context;
    private final EngineOutage outage;
    private boolean neverRan;
    private boolean prepared;

    ContainerStart(TaskRunnerContext context, EngineOutage outage) {
        this.context = context;
        this.outage = outage;
    }

    /** Records the container's state as the engine reports it. */
    void recordState(ContainerState container) {
        neverRan = container.condition() == ContainerState.Condition.CREATED;
    }

    /**
     * Whether the container has never run. If so, recreating it cannot run the task twice.
     */
    boolean neverRan() {
        return neverRan;
    }

    void markPrepared() {
        prepared = true;
    }

    /** A container that was taken over may have lost its files to a reboot, or a network to a prune, and cannot be created again. */
    boolean needsPreparation(TaskAssignment task) {
        return task.origin().isPresent() && !prepared;
    }

    /** What the task must wait for; empty if it may start now. */
    Optional<String> waitReason(TaskAssignment task) {
        return context.leases().allowsStart(task)
                ? context.staleTasks().waitReason(task)
                : Optional.of("waiting for a manager to confirm this node's lease");
    }

    /** Starts nothing if the task is told to stop, or loses its lease, while it waits in the start queue. */
    void run(TaskAssignment task, ContainerState container, StartQueue queue)
            throws RuntimeFailure, InterruptedException {
        var spec = task.spec().container();
        var hostMounts = spec.mounts().stream()
                .filter(mount -> !context.sockets().redirects(spec, mount))
                .toList();
        var missing = MountRules.missingSource(hostMounts, context.pathExists());
        if (missing.isPresent()) {
            throw new RuntimeFailure(Kind.REFUSED, missing.get());
        }
        context.sockets().beforeStart(spec);
        var permit = queue.await(task);
        if (permit.isEmpty()) {
            return;
        }
        if (!context.leases().allowsStart(task)) {
            permit.get().close();
            return;
        }
        context.leases().guards().guard(task, container);
        outage.startRequested();
        neverRan = false;
        try {
            context.runtime().start(container.container());
        } catch (RuntimeFailure failure) {
            throw failure.unreachable() ? failure : handleFailure(task, container, failure);
        } finally {
            permit.get().close();
        }
    }

    /** Starts the exited container of a task that has not ended, unless the task has lost its lease. Returns whether it did. */
    boolean runAgain(TaskAssignment task, ContainerState container) throws RuntimeFailure {
        if (!context.leases().allowsStart(task)) {
            return false;
        }
        context.sockets().beforeStart(task.spec().container());
        context.leases().guards().guard(task, container);
        outage.startRequested();
        context.runtime().start(container.container());
        return true;
    }

    /** A failed start may have run part of the way, so it is retried only if the container or one of its networks was pruned. */
    private RuntimeFailure handleFailure(TaskAssignment task, ContainerState container, RuntimeFailure failure)
            throws RuntimeFailure {
        var message = "starting container failed: " + failure.text();
        if (!failure.objectRemoved()) {
            return new RuntimeFailure(
                    Kind.REFUSED,
                    message
                            + ContainerHandover.advice(context, task)
                                    .map(advice -> "; " + advice)
                                    .orElse(""));
        }
        neverRan = true;
        context.networks().invalidate();
        // The container refers to the removed network by ID, so it cannot use a recreated network.
        prepared = false;
        if (task.origin().isEmpty()) {
            context.runtime().remove(container.container());
        }
        return new RuntimeFailure(Kind.BROKEN, message);
    }
}
