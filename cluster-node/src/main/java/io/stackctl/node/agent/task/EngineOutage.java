package io.stackctl.node.agent.task;

import io.stackctl.cluster.Phase;
import io.stackctl.cluster.Status;
import io.stackctl.node.agent.process.BootClock;
import io.stackctl.node.agent.process.Processes;
import io.stackctl.node.docker.ContainerState;
import io.stackctl.node.docker.ContainerState.Condition;
import io.stackctl.node.limits.AgentLimits;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;

/*
 * A restarting or upgraded engine is back within seconds, and with live-restore its containers are unaffected. An
 * outage is therefore ignored while the container's process is alive. Once the process has exited, the task stops
 * serving; the engine can still supply the exit status if it returns soon. After the grace period the task is marked as
 * lost, like a task on a lost node, and is rescheduled. A task that may still be running is never marked as lost,
 * because two tasks could then share one volume.
 */
/** Determines a task's status while the engine is unreachable. Used by one runner; not thread-safe. */
final class EngineOutage {
    private final Processes processes;
    private final BootClock clock;
    private Optional<Processes.ProcessIdentity> process = Optional.empty();
    private Optional<Duration> unreachableSince = Optional.empty();
    /** The container may have been started, and the engine has not reported its state since. */
    private boolean mayHaveStarted;

    /**
     * The container runs but its process was not found, so a missing process later does not prove that it has exited.
     */
    private boolean processNotVisible;

    /** {@code newOnNode} means that the task has never been on this node. */
    EngineOutage(Processes processes, BootClock clock, boolean newOnNode) {
        this.mayHaveStarted = !newOnNode;
        this.processes = processes;
        this.clock = clock;
    }

    /** Records the container state that the engine reported; empty if there is no container. */
    void recordState(Optional<ContainerState> container) {
        var running = container.filter(state -> state.condition() == Condition.RUNNING);
        mayHaveStarted = running.isPresent();
        process = running.flatMap(processes::mainProcess);
        processNotVisible = running.isPresent() && process.isEmpty();
    }

    /** Records that the engine is being asked to start the container. */
    void startRequested() {
        mayHaveStarted = true;
        process = Optional.empty();
    }

    /** Records that the engine is responding. */
    void engineResponded() {
        unreachableSince = Optional.empty();
    }

    /** Returns the status to report while the engine is unreachable. {@code stopping} means that the task should stop. */
    Status statusDuringOutage(Status status, boolean stopping, Instant now) {
        var since = unreachableSince.orElseGet(clock::uptime);
        unreachableSince = Optional.of(since);
        if (status.phase().terminal() || !hasNoProcess(status)) {
            return status;
        }
        if (stopping) {
            return Statuses.shutdown(status, Optional.empty(), now);
        }
        if (clock.uptime().minus(since).compareTo(AgentLimits.ENGINE_GRACE) >= 0) {
            return Statuses.engineLost(status, now);
        }
        return status.phase() == Phase.RUNNING ? status.halt() : status;
    }

    /** Returns true only if the task is known to have no process. */
    private boolean hasNoProcess(Status status) {
        if (processNotVisible) {
            return false;
        }
        return !mayHaveStarted
                || process.map(identity -> !processes.isAlive(identity))
                        .orElseGet(() -> status.container()
                                .filter(processes::hasNoProcess)
                                .isPresent());
    }
}
