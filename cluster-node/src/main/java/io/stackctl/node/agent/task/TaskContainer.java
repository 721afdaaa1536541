package io.stackctl.node.agent.task;

import io.stackctl.cluster.Desired;
import io.stackctl.cluster.Status;
import io.stackctl.node.docker.ContainerState;
import io.stackctl.node.docker.ContainerState.Condition;
import io.stackctl.node.docker.Labels;
import io.stackctl.node.docker.RuntimeFailure;
import io.stackctl.node.limits.AgentLimits;
import io.stackctl.spec.StoredReference;
import io.stackctl.spec.project.ProjectLifecycle;
import io.stackctl.view.TaskAssignment;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Finds a task's container and undoes manual changes to it, such as {@code docker rename}, {@code docker pause} or
 * {@code docker start}. Only its public methods are thread-safe.
 */
public final class TaskContainer {
    private static final Logger LOG = LoggerFactory.getLogger(TaskContainer.class);

    private final TaskRunnerContext context;
    private final ContainerStop stop;
    private final ManualStop manualStop;
    private volatile Optional<String> id;
    private volatile boolean terminated;
    private volatile boolean started;
    private boolean stoppedByAgent;
    private Optional<Duration> pausedSince = Optional.empty();

    /** The host's uptime when this daemon last saw the container before its exit. */
    private Optional<Duration> seenAliveAt = Optional.empty();

    /** {@code recordedId} is the container ID in the task's status from before the daemon restarted. */
    TaskContainer(TaskRunnerContext context, Optional<String> recordedId, ManualStop manualStop) {
        this.manualStop = manualStop;
        this.context = context;
        this.stop = new ContainerStop(context);
        this.id = recordedId;
    }

    ContainerStop stopper() {
        return stop;
    }

    /** Empty until the container has been found. */
    public Optional<String> id() {
        return id;
    }

    /** Whether this daemon has seen that the task has run in its container. */
    public boolean hasStarted() {
        return started;
    }

    public boolean hasId(String container) {
        return id.filter(container::equals).isPresent();
    }

    /** Records that a client of the engine, such as {@code docker stop}, told the container to terminate. */
    public void markTerminated() {
        terminated = true;
    }

    public void markStarted() {
        terminated = false;
    }

    boolean wasStoppedByAgent() {
        return stoppedByAgent;
    }

    /**
     * The task's status after its container exited although no manager asked for that. Many programs exit with 0 on {@code docker stop}.
     * Counting that as success would complete an interrupted job, and leave a service that restarts on failure without a task.
     */
    Status exitStatus(TaskAssignment task, Status before, ContainerState container, HostState host)
            throws RuntimeFailure {
        var status = Statuses.withContainer(before, container);
        var now = context.clock().instant();
        if (context.leases().hasExpired(task.key())) {
            return Statuses.leaseExpired(status, Optional.of(container.exitCode()), now);
        }
        if (host != HostState.UP) {
            return Statuses.hostShutDown(status, Optional.of(container.exitCode()), now);
        }
        if (context.runtime().wasInterrupted(container.container(), sinceSeenAlive())) {
            return Statuses.hostRestarted(status, Optional.of(container.exitCode()), now);
        }
        return container.exitCode() == 0 && wasTerminated(container)
                ? Statuses.failed(status, now, "task: its container was stopped on the node", Optional.of(0))
                : Statuses.exited(status, container, now, ContainerHandover.adviceAfterExit(context, task, container));
    }

    private boolean wasTerminated(ContainerState container) throws RuntimeFailure {
        return terminated || (seenAliveAt.isEmpty() && context.runtime().wasTerminated(container.container()));
    }

    /** The status of a started task whose container no longer exists. A power cut can lose a new container. */
    Status lostStatus(TaskAssignment task, Status before) throws RuntimeFailure {
        Instant now = context.clock().instant();
        Duration age = sinceSeenAlive().orElseGet(() -> Duration.between(before.at(), now));
        boolean interrupted = task.desired().compareTo(Desired.SHUTDOWN) < 0
                && context.runtime().wasInterrupted(Labels.containerName(task), Optional.of(age));
        return interrupted
                ? Statuses.hostRestarted(before, Optional.empty(), now)
                : Statuses.removed(before, task.desired(), now);
    }

    private Optional<Duration> sinceSeenAlive() {
        return seenAliveAt.map(context.leases().now()::minus);
    }

    /** Looks the container up by ID first, because {@code docker rename} changes the name. */
    Optional<ContainerState> find(TaskAssignment task) throws RuntimeFailure {
        var name = Labels.containerName(task);
        var found = id.isPresent() ? context.runtime().inspect(id.get()) : Optional.<ContainerState>empty();
        if (found.isEmpty()) {
            found = context.runtime().inspect(name);
        }
        // Ask for the holder last: whatever the next task has done to the container, it has taken it over before.
        found = found.filter(state -> state.label(Labels.TASK).equals(Optional.of(task.containerTask()))
                        && context.runs().holds(task))
                .map(state -> asSeenBy(task, state));
        started |= found.filter(state -> state.condition() != Condition.CREATED).isPresent();
        id = found.map(ContainerState::container);
        if (found.filter(state -> state.condition() == Condition.CREATED || state.condition() == Condition.RUNNING)
                .isPresent()) {
            seenAliveAt = Optional.of(context.leases().now());
        }
        if (found.isPresent() && !found.get().name().equals(name)) {
            restoreName(found.get(), name);
        }
        return found;
    }

    /** The exit of a container's previous run says nothing about the task that has taken it over. */
    private ContainerState asSeenBy(TaskAssignment task, ContainerState state) {
        boolean unstarted = state.condition() == Condition.EXITED
                && context.runs()
                        .of(task)
                        .filter(run -> run.container().equals(Optional.of(state.container()))
                                && run.previousStart().equals(state.startedAt()))
                        .isPresent();
        return unstarted ? state.asUnstarted() : state;
    }

    /** Inspects a new container. The failure limits how often a runner recreates one that is missing or dead. */
    ContainerState requireUsable(TaskAssignment task, String created) throws RuntimeFailure {
        ContainerState container = context.runtime()
                .inspect(created)
                .orElseThrow(() -> new RuntimeFailure(RuntimeFailure.Kind.BROKEN, "the new container was removed"));
        if (container.condition() != Condition.DEAD) {
            return container;
        }
        context.runtime().remove(created);
        String image = task.spec().container().image();
        throw new RuntimeFailure(
                RuntimeFailure.Kind.BROKEN,
                "the engine cannot use the new container, so its image may be damaged;"
                        + " if it can be pulled again, run on the node: docker image rm "
                        + StoredReference.inEngine(image));
    }

    /** Renames the container back, because logs, exec and DNS identify a container by its name. */
    private void restoreName(ContainerState container, String name) throws RuntimeFailure {
        try {
            context.runtime().rename(container.container(), name);
            LOG.info("container {} was renamed to {}; restored its name", name, container.name());
        } catch (RuntimeFailure failure) {
            if (failure.unreachable()) {
                throw failure;
            }
            LOG.warn("cannot rename container {} back to {}: {}", container.name(), name, failure.text());
        }
    }

    /**
     * Stops the container of a task that must not run. Its replacement may already use its address and volumes, so the
     * grace period is short.
     */
    void stopIfRunning(Optional<ContainerState> container) throws RuntimeFailure {
        if (container.isPresent() && container.get().condition() == Condition.RUNNING) {
            if (!stop.isStuck()) {
                LOG.warn(
                        "stopping container {}: its task is not supposed to run",
                        container.get().name());
            }
            stop.run(container.get(), AgentLimits.MANUAL_START_GRACE);
        }
    }

    /** Unpauses a container that stays paused. A short pause is normal: {@code docker commit} and backup tools cause one. */
    void unpauseAfterTimeout(ContainerState container) throws RuntimeFailure {
        if (!container.paused() || context.runtime().isPausedByDaemon(container.container())) {
            pausedSince = Optional.empty();
            return;
        }
        var now = context.leases().clock().uptime();
        var since = pausedSince.orElse(now);
        pausedSince = Optional.of(since);
        if (now.minus(since).compareTo(AgentLimits.PAUSE_TIMEOUT) >= 0) {
            LOG.warn("unpausing container {} after {} s", container.name(), AgentLimits.PAUSE_TIMEOUT.toSeconds());
            context.runtime().unpause(container.container());
            pausedSince = Optional.empty();
        }
    }

    /** The name of a network on which the running container no longer has the task's address. */
    Optional<String> lostNetwork(TaskAssignment task, ContainerState container) {
        return container
                .addresses()
                .flatMap(present -> task.addresses().stream()
                        .filter(assigned -> !present.contains(assigned.address()))
                        .findFirst()
                        .map(assigned -> context.networks()
                                .find(assigned.network())
                                .map(network -> network.spec().name())
                                .orElse(assigned.network().value())));
    }

    /** Stops the container with the task's grace period and returns its exit code. */
    int stop(TaskAssignment task, ContainerState container) throws RuntimeFailure {
        stoppedByAgent = true;
        if (ProjectLifecycle.applies(task.spec())) {
            manualStop.recordStopByAgent();
        }
        stop.run(container, task.spec().container().stopGrace());
        return context.runtime()
                .inspect(container.container())
                .orElse(container)
                .exitCode();
    }
}
