package io.stackctl.node.agent.task;

import io.stackctl.node.docker.ContainerState;
import io.stackctl.node.docker.ContainerState.Condition;
import io.stackctl.node.docker.RuntimeFailure;
import io.stackctl.node.limits.AgentLimits;
import io.stackctl.rollout.SlotHealth;
import io.stackctl.spec.project.ProjectLifecycle;
import io.stackctl.spec.project.SharedNamespaces;
import io.stackctl.view.TaskAssignment;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/*
 * A restarted container keeps its ID and its task, but gets new namespaces, so the managers see no reason to replace the
 * tasks that joined the old ones. Restarting the same container keeps its volumes and its writable layer, and does not
 * depend on the restart policy.
 */
/** Restarts a task's container after a Docker client has restarted the owner of its namespaces. Used by one runner thread. */
final class NamespaceRejoin {
    private static final int KILLED = 137;
    private static final NextStep POLL = NextStep.onSignalOrAfter(AgentLimits.NAMESPACE_POLL_INTERVAL);

    private final TaskRunnerContext context;
    private final TaskStatusTracker tracker;
    private final ContainerStart starter;
    private final ContainerStop stopper;
    private final ManualStop manualStop;

    /** Whether the container has to be started again. This stands in for the record on disk if that cannot be written. */
    private boolean pending;

    /** The owners' start times at the last rejoin. They prevent a restart loop after the clock was set back. */
    private List<Instant> joinedStarts = List.of();

    NamespaceRejoin(
            TaskRunnerContext context,
            TaskStatusTracker tracker,
            ContainerStart starter,
            ContainerStop stopper,
            ManualStop manualStop) {
        this.context = context;
        this.tracker = tracker;
        this.starter = starter;
        this.stopper = stopper;
        this.manualStop = manualStop;
    }

    /** Stops a running container that is left in an owner's former namespaces. Returns whether it did. */
    boolean stopIfStranded(TaskAssignment task, ContainerState container) throws RuntimeFailure {
        pending = false;
        if (!applies(task, container) || container.paused() || !anyStartedAfter(container, runningOwners(container))) {
            return false;
        }
        begin();
        stopper.run(container, task.spec().container().stopGrace());
        return true;
    }

    /** For an exited container: starts it once its owners run, if it was stopped to rejoin them. Otherwise returns empty. */
    Optional<NextStep> resume(TaskAssignment task, ContainerState container) throws RuntimeFailure {
        if (!applies(task, container) || !(pending || manualStop.wasStoppedToRejoin())) {
            return Optional.empty();
        }
        List<ContainerState> owners = runningOwners(container);
        if (areAll(owners, container)) {
            try {
                if (starter.runAgain(task, container)) {
                    // If the process exits at once, the restart policy decides what follows.
                    pending = false;
                    manualStop.forget();
                    joinedStarts = startTimes(owners);
                    return Optional.of(NextStep.NOW);
                }
            } catch (RuntimeFailure failure) {
                // An owner that has just stopped again is no reason to fail the task.
                if (failure.unreachable()
                        || startTimes(runningOwners(container)).equals(startTimes(owners))) {
                    throw failure;
                }
            }
        }
        return Optional.of(POLL);
    }

    /** The kernel kills the processes of a PID namespace when its owner stops. Returns empty for any other exit. */
    Optional<NextStep> afterKill(TaskAssignment task, ContainerState container) throws RuntimeFailure {
        if (!applies(task, container)
                || container.exitCode() != KILLED
                || !SharedNamespaces.of(task.spec()).containsKey(SharedNamespaces.Kind.PID)) {
            return Optional.empty();
        }
        List<ContainerState> owners = runningOwners(container);
        if (!areAll(owners, container) || anyStartedAfter(container, owners)) {
            begin();
            return Optional.of(NextStep.NOW);
        }
        // The engine reports the owner's exit only after this one.
        return manualStop.awaitsEvent()
                ? Optional.of(NextStep.onSignalOrAfter(ManualStop.EVENT_DELAY))
                : Optional.empty();
    }

    private void begin() {
        pending = true;
        manualStop.recordStopToRejoin();
        tracker.setStatus(Statuses.rejoining(tracker.status(), context.clock().instant()));
    }

    /** A job or a one-off command must not run twice. */
    private static boolean applies(TaskAssignment task, ContainerState container) {
        return !container.namespaceOwners().isEmpty()
                && ProjectLifecycle.applies(task.spec())
                && SlotHealth.isLongRunning(task.spec());
    }

    private List<ContainerState> runningOwners(ContainerState container) throws RuntimeFailure {
        var running = new ArrayList<ContainerState>();
        for (String owner : container.namespaceOwners()) {
            context.runtime()
                    .inspect(owner)
                    .filter(state -> state.condition() == Condition.RUNNING)
                    .ifPresent(running::add);
        }
        return running;
    }

    private static boolean areAll(List<ContainerState> owners, ContainerState container) {
        return owners.size() == container.namespaceOwners().size();
    }

    private boolean anyStartedAfter(ContainerState container, List<ContainerState> owners) {
        Instant own = container.startedAt().orElse(Instant.MAX);
        return startTimes(owners).stream().anyMatch(start -> start.isAfter(own) && !joinedStarts.contains(start));
    }

    private static List<Instant> startTimes(List<ContainerState> containers) {
        return containers.stream()
                .flatMap(container -> container.startedAt().stream())
                .toList();
    }
}
