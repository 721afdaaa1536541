package io.stackctl.node.agent.task;

import io.stackctl.node.docker.ContainerState;
import io.stackctl.node.docker.RuntimeFailure;
import io.stackctl.node.docker.RuntimeFailure.Kind;
import io.stackctl.view.TaskAssignment;
import java.util.Optional;

/** Starts a task's container, at most once. Used by one runner thread. */
final class ContainerStart {
    private final TaskRunnerContext tools;
    private final EngineOutage outage;
    private boolean neverRan;

    ContainerStart(TaskRunnerContext tools, EngineOutage outage) {
        this.tools = tools;
        this.outage = outage;
    }

    /** Records the container's state as the engine reports it. */
    void observed(ContainerState container) {
        neverRan = container.condition() == ContainerState.Condition.CREATED;
    }

    /** Whether the container may be recreated if it is gone: the task still cannot run twice. */
    boolean neverRan() {
        return neverRan;
    }

    /** What the task must wait for; empty if it may start now. */
    Optional<String> obstacle(TaskAssignment task) {
        return tools.leases().allow(task)
                ? tools.staleTasks().obstacle(task)
                : Optional.of("waiting for a manager to confirm this node's lease");
    }

    /** Starts nothing if the task is told to stop, or loses its lease, while it waits for its turn. */
    void run(TaskAssignment task, ContainerState container, StartQueue queue)
            throws RuntimeFailure, InterruptedException {
        var spec = task.spec().container();
        var fromHost = spec.mounts().stream()
                .filter(mount -> !tools.sockets().redirects(spec, mount))
                .toList();
        var missing = MountRules.missing(fromHost, tools.onDisk());
        if (missing.isPresent()) {
            throw new RuntimeFailure(Kind.REFUSED, missing.get());
        }
        tools.sockets().beforeStart(spec);
        var turn = queue.await(task);
        if (turn.isEmpty()) {
            return;
        }
        if (!tools.leases().allow(task)) {
            turn.get().close();
            return;
        }
        outage.starts();
        neverRan = false;
        try {
            tools.runtime().start(container.container());
        } catch (RuntimeFailure failure) {
            throw failure.unreachable() ? failure : failed(container, failure);
        } finally {
            turn.get().close();
        }
    }

    /** A failed start may have run part of the way, so it is retried only if the container or one of its networks was pruned. */
    private RuntimeFailure failed(ContainerState container, RuntimeFailure failure) throws RuntimeFailure {
        var message = "starting container failed: " + failure.text();
        if (!failure.objectRemoved()) {
            return new RuntimeFailure(Kind.REFUSED, message);
        }
        neverRan = true;
        tools.networks().doubt();
        // The container refers to the removed network by ID, so it cannot use a recreated network.
        tools.runtime().remove(container.container());
        return new RuntimeFailure(Kind.BROKEN, message);
    }
}
