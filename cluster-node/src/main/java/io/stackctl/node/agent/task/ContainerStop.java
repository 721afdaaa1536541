package io.stackctl.node.agent.task;

import io.stackctl.cluster.Phase;
import io.stackctl.cluster.reason.TaskError;
import io.stackctl.node.agent.task.Inbox.Instructions;
import io.stackctl.node.docker.ContainerState;
import io.stackctl.node.docker.ContainerState.Condition;
import io.stackctl.node.docker.RuntimeFailure;
import io.stackctl.node.docker.RuntimeFailure.Kind;
import io.stackctl.node.limits.AgentLimits;
import java.time.Duration;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Stops a task's container, and decides what becomes of the task if that fails. Used by one runner thread. */
final class ContainerStop {
    private static final Logger LOG = LoggerFactory.getLogger(ContainerStop.class);

    private final TaskRunnerContext context;
    private Optional<StuckContainer> stuck = Optional.empty();

    /**
     * {@code graceEnd} is the host uptime at which the stop grace period ends. {@code cause} is the first error, which
     * is kept so that retries do not change the task's status message.
     */
    private record StuckContainer(ContainerState container, Duration graceEnd, String cause) {}

    ContainerStop(TaskRunnerContext context) {
        this.context = context;
    }

    /** Fails with {@link Kind#UNSTOPPABLE} if the engine responds and the container still runs. */
    void run(ContainerState container, Duration grace) throws RuntimeFailure {
        var now = context.leases().now();
        var graceEnd = stuck.map(StuckContainer::graceEnd).orElse(now.plus(grace));
        try {
            context.runtime()
                    .stop(container.container(), graceEnd.compareTo(now) > 0 ? graceEnd.minus(now) : Duration.ZERO);
        } catch (RuntimeFailure failure) {
            if (failure.unreachable() && !failure.isTimeout()) {
                throw failure;
            }
            var running = context.runtime()
                    .inspect(container.container())
                    .filter(state -> state.condition() == Condition.RUNNING);
            if (running.isPresent()) {
                var cause = stuck.map(StuckContainer::cause)
                        .orElse(failure.isTimeout() ? "it survives SIGKILL" : failure.text());
                stuck = Optional.of(new StuckContainer(running.get(), graceEnd, cause));
                throw new RuntimeFailure(Kind.UNSTOPPABLE, cause);
            }
        }
    }

    boolean isStuck() {
        return stuck.isPresent();
    }

    /** Forgets a failed stop. Call it when the container has stopped or no longer has to stop. */
    void reset() {
        stuck = Optional.empty();
    }

    /**
     * Reports the failure of {@link #run}, and once the kill timeout has passed, abandons the task if that is safe: the
     * task is reported as ended although its container remains. The runner keeps trying to stop the container.
     */
    void report(Instructions instructions, TaskStatusTracker tracker) {
        var task = instructions.assignment();
        var state = stuck.orElseThrow();
        var obstacle = TaskAbandonment.reasonToWait(
                task.spec(), task.slot(), state.container().anonymousVolumes().keySet());
        boolean overdue = context.leases().now().minus(state.graceEnd()).compareTo(AgentLimits.KILL_TIMEOUT) >= 0;
        if (!tracker.phase().terminal() && obstacle.isEmpty() && overdue) {
            obstacle = isolate(state.container());
            if (obstacle.isEmpty()) {
                LOG.warn(
                        "abandoning container {}, which cannot be stopped: {}",
                        state.container().name(),
                        state.cause());
                var error = new TaskError.CannotStop("it was disconnected and left on its node: " + state.cause());
                tracker.setStatus(Statuses.abandoned(
                        tracker.status(),
                        instructions.mustStop(),
                        context.clock().instant(),
                        error));
            }
        }
        if (tracker.phase().terminal()) {
            context.staleTasks().ended(task.key());
            return;
        }

        tracker.setBlocked(
                new TaskError.CannotStop(obstacle.map(reason -> reason + ": ").orElse("") + state.cause()));
        if (tracker.phase() == Phase.RUNNING && !tracker.status().processExited()) {
            tracker.setStatus(tracker.status().halt()); // Takes an unhealthy task out of the load balancers.
        }
    }

    /**
     * Frees the container's addresses and ports, which the managers reuse once the task has ended. Returns an error
     * message if that fails.
     */
    private Optional<String> isolate(ContainerState container) {
        for (var network : container.networks()) {
            try {
                if (!network.equals("host") && !network.equals("none")) {
                    context.runtime().disconnect(container.container(), network);
                }
            } catch (RuntimeFailure failure) {
                LOG.warn("cannot disconnect container {}: {}", container.name(), failure.text());
                return Optional.of("it cannot be disconnected from its networks either");
            }
        }
        return Optional.empty();
    }
}
