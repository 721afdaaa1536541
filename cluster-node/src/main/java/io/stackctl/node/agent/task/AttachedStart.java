package io.stackctl.node.agent.task;

import io.stackctl.cluster.SpecVersion;
import io.stackctl.node.agent.stream.DrainedCommand;
import io.stackctl.node.agent.stream.RunStream;
import io.stackctl.node.docker.ContainerCommand;
import io.stackctl.node.docker.ContainerRuntime;
import io.stackctl.node.docker.ContainerState;
import io.stackctl.node.docker.RuntimeFailure;
import io.stackctl.node.limits.AgentLimits;
import io.stackctl.spec.project.RunAttachment;
import io.stackctl.view.TaskAssignment;
import java.time.Duration;
import java.util.Optional;

/** Starts the container of {@code stackctl run} only once its client is attached. Used by one runner thread. */
final class AttachedStart {
    static final String WAIT_MESSAGE = "waiting for stackctl run to attach";

    private final TaskRunnerContext context;
    private final RunStream stream;
    private Optional<Duration> waitingSince = Optional.empty();
    private Optional<String> attachedContainer = Optional.empty();
    private boolean started;

    private AttachedStart(TaskRunnerContext context, Runnable signal) {
        this.context = context;
        this.stream = new RunStream(AgentLimits.RUN_CLIENT_TIMEOUT, signal);
    }

    /** Empty for a task that has no client. {@code signal} is called when the client connects. */
    static Optional<AttachedStart> of(TaskRunnerContext context, TaskAssignment task, Runnable signal) {
        return attachment(task) == RunAttachment.NONE
                ? Optional.empty()
                : Optional.of(new AttachedStart(context, signal));
    }

    /** An update of a kept one-off service runs its command again, without a client. */
    static RunAttachment attachment(TaskAssignment task) {
        return task.version().equals(SpecVersion.FIRST) ? RunAttachment.of(task.spec()) : RunAttachment.NONE;
    }

    RunStream stream() {
        return stream;
    }

    /** How much longer the task waits for its client; empty if the client is connected. Fails when the time is over. */
    Optional<Duration> remainingWait() throws RuntimeFailure {
        if (stream.hasClient()) {
            return Optional.empty();
        }
        Duration now = context.leases().clock().uptime();
        Duration since = waitingSince.orElse(now);
        waitingSince = Optional.of(since);
        Duration remaining = AgentLimits.RUN_CLIENT_TIMEOUT.minus(now.minus(since));
        if (!remaining.isPositive()) {
            throw new RuntimeFailure(
                    RuntimeFailure.Kind.REFUSED, "the command was not started, because its client did not attach");
        }
        return Optional.of(remaining);
    }

    void run(TaskAssignment task, ContainerState container, ContainerStart starter, StartQueue queue)
            throws RuntimeFailure, InterruptedException {
        String id = container.container();
        if (attachedContainer.equals(Optional.of(id))) {
            // The end of the first attachment has closed the container's stdin for good.
            throw new RuntimeFailure(
                    RuntimeFailure.Kind.REFUSED,
                    "the command was not started, because the start of its container was interrupted");
        }
        attachedContainer = Optional.of(id);
        ContainerCommand command =
                context.runtime().operations(id).attachBeforeStart(attachment(task) == RunAttachment.INPUT_AND_OUTPUT);
        try {
            starter.run(task, container, queue);
            started = !starter.neverRan();
        } finally {
            if (!started) {
                command.close();
            }
        }
        if (started) {
            stream.begin(
                    DrainedCommand.of(
                            command, process -> context.processes().runsIn(process.container(), process.pid())),
                    new StartedContainer(
                            context.runtime(), id, task.spec().container().stopGrace()));
        }
    }

    /** Handles a container that runs without its stream, as after a daemon restart. Nobody can type into its terminal again. */
    void checkRunning(TaskAssignment task, ContainerState container) throws RuntimeFailure {
        if (started) {
            return;
        }
        stream.refuse("the node lost its connection to the container");
        if (task.spec().container().command().tty()) {
            context.runtime()
                    .stop(container.container(), task.spec().container().stopGrace());
        }
    }

    void taskEnded(Optional<String> error) {
        stream.refuse(error.orElse("the task ended while the node was not attached to it"));
    }

    private record StartedContainer(ContainerRuntime runtime, String id, Duration grace)
            implements RunStream.Container {
        @Override
        public void signal(String name) throws RuntimeFailure {
            runtime.operations(id).signal(name);
        }

        @Override
        public void stop() throws RuntimeFailure {
            runtime.stop(id, grace);
        }
    }
}
