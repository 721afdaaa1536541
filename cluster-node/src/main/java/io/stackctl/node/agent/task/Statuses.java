package io.stackctl.node.agent.task;

import io.stackctl.cluster.Desired;
import io.stackctl.cluster.Phase;
import io.stackctl.cluster.Status;
import io.stackctl.node.docker.ContainerState;
import io.stackctl.node.io.Strings;
import io.stackctl.node.limits.AgentLimits;
import java.time.Instant;
import java.util.Locale;
import java.util.Optional;

/** Builds task statuses, with Docker's messages where they exist. */
public final class Statuses {
    private Statuses() {}

    /** Adds the container's ID and host ports to a status. */
    static Status withContainer(Status before, ContainerState container) {
        return new Status(
                before.phase(),
                before.at(),
                before.message(),
                before.error(),
                before.exitCode(),
                Optional.of(container.container()),
                before.runningSince(),
                container.hostPorts().isEmpty() ? before.hostPorts() : container.hostPorts(),
                false,
                before.warnings(),
                container.anonymousVolumes());
    }

    /**
     * Returns the status of a task whose container was created before the daemon restarted. A container that has not
     * started and was never recorded as ready may lack networks, so it is prepared again.
     */
    static Status adopted(Status recorded, ContainerState container, Instant at) {
        var observedPhase =
                container.condition() == ContainerState.Condition.CREATED ? Phase.PREPARING : Phase.STARTING;
        var status = withContainer(recorded, container);
        return status.phase().compareTo(observedPhase) < 0
                ? status.moved(observedPhase, at, observedPhase.name().toLowerCase(Locale.ROOT))
                : status;
    }

    static Status running(Status before, Instant at) {
        return new Status(
                Phase.RUNNING,
                at,
                "started",
                Optional.empty(),
                Optional.empty(),
                before.container(),
                Optional.of(at),
                before.hostPorts(),
                false,
                before.warnings(),
                before.anonymousVolumes());
    }

    /** The container's process exited on its own. */
    static Status exited(Status before, ContainerState container, Instant at) {
        if (container.exitCode() == 0 && container.error().isEmpty()) {
            return ended(before, Phase.COMPLETE, at, "finished", Optional.empty(), Optional.of(0));
        }
        var error = new StringBuilder(exitMessage(container.exitCode()));
        if (container.outOfMemory()) {
            error.append(": the container ran out of memory");
        }
        container.error().ifPresent(text -> error.append(": ").append(text));
        return failed(before, at, error.toString(), Optional.of(container.exitCode()));
    }

    /** The agent stopped the container because its health check failed. */
    static Status unhealthy(Status before, int exitCode, Optional<String> lastProbe, Instant at) {
        var error = exitMessage(exitCode) + ": dockerexec: unhealthy container" + output(lastProbe);
        return failed(before, at, error, Optional.of(exitCode));
    }

    /** The error of a task that keeps running although its health check fails. */
    static String failingHealthCheckError(Optional<String> lastProbe) {
        return Status.UNHEALTHY + output(lastProbe);
    }

    private static String output(Optional<String> lastProbe) {
        return lastProbe
                .map(String::strip)
                .filter(text -> !text.isEmpty())
                .map(text -> ": " + truncate(text))
                .orElse("");
    }

    /** The agent stopped the container because it lost its address on a network. */
    static Status disconnected(Status before, int exitCode, String network, Instant at) {
        return failed(
                before, at, "task: its container was disconnected from network " + network, Optional.of(exitCode));
    }

    /** The task's container no longer exists. */
    static Status removed(Status before, Desired desired, Instant at) {
        return desired.compareTo(Desired.SHUTDOWN) >= 0
                ? shutdown(before, before.exitCode(), at)
                : failed(before, at, "task: its container was removed outside of stackctl", Optional.empty());
    }

    /** The agent stopped the task because its lease expired. A replacement may already be running elsewhere. */
    public static Status leaseExpired(Status before, Optional<Integer> exitCode, Instant at) {
        var error = "lease expired: this node lost contact with the managers";
        return ended(before, Phase.ORPHANED, at, "lease expired", Optional.of(error), exitCode);
    }

    /** The task has no process and its engine is unreachable, so it is treated like a task on a lost node. */
    static Status engineLost(Status before, Instant at) {
        var error = "the Docker Engine on its node stopped responding";
        return ended(before, Phase.ORPHANED, at, "engine lost", Optional.of(error), Optional.empty());
    }

    /** The agent stopped the task at the managers' request. */
    static Status shutdown(Status before, Optional<Integer> exitCode, Instant at) {
        return ended(before, Phase.SHUTDOWN, at, "shutdown", Optional.empty(), exitCode);
    }

    /** The container cannot be stopped, and no longer blocks a replacement task. */
    static Status abandoned(Status before, boolean requested, Instant at, String error) {
        return ended(
                before,
                requested ? Phase.SHUTDOWN : Phase.FAILED,
                at,
                "abandoned",
                Optional.of(error),
                Optional.empty());
    }

    /** The task cannot continue. It is rejected if it had not reached the starting phase, and failed otherwise. */
    static Status failed(Status before, Instant at, String error, Optional<Integer> exitCode) {
        var phase = before.phase().compareTo(Phase.STARTING) < 0 ? Phase.REJECTED : Phase.FAILED;
        return ended(before, phase, at, before.message(), Optional.of(error), exitCode);
    }

    /** The task is temporarily blocked. It keeps its phase and shows the reason. */
    static Status blocked(Status before, Instant at, String reason) {
        var text = Strings.truncate(reason, io.stackctl.cluster.Limits.MESSAGE_LENGTH);
        // The new error replaces the one that marks the task as unhealthy, so set the halted flag to keep the task out
        // of the load balancers.
        boolean halted = before.halted() || (before.phase() == Phase.RUNNING && before.unhealthy());
        return waiting(before, at, text, Optional.of(text), halted);
    }

    /**
     * Sets the message and error without changing the phase, and clears the halted flag (the process exited during an
     * engine outage) because the engine is responding.
     */
    static Status withMessage(Status before, Instant at, String message, Optional<String> error) {
        return waiting(before, at, message, error, false);
    }

    private static Status waiting(Status before, Instant at, String message, Optional<String> error, boolean halted) {
        return new Status(
                before.phase(),
                at,
                message,
                error,
                before.exitCode(),
                before.container(),
                before.runningSince(),
                before.hostPorts(),
                halted,
                before.warnings(),
                before.anonymousVolumes());
    }

    private static Status ended(
            Status before,
            Phase phase,
            Instant at,
            String message,
            Optional<String> error,
            Optional<Integer> exitCode) {
        return new Status(
                phase,
                at,
                message,
                error.map(text -> Strings.truncate(text, io.stackctl.cluster.Limits.MESSAGE_LENGTH)),
                exitCode,
                before.container(),
                before.runningSince(),
                before.hostPorts(),
                false,
                before.warnings(),
                before.anonymousVolumes());
    }

    private static String exitMessage(int code) {
        return "task: non-zero exit (" + code + ")";
    }

    private static String truncate(String text) {
        return Strings.truncate(text, AgentLimits.MAX_PROBE_OUTPUT_LENGTH);
    }
}
