package io.stackctl.node.agent.task;

import static io.stackctl.cluster.reason.TaskActivity.routine;

import io.stackctl.cluster.Desired;
import io.stackctl.cluster.Limits;
import io.stackctl.cluster.Phase;
import io.stackctl.cluster.Status;
import io.stackctl.cluster.reason.HealthResults;
import io.stackctl.cluster.reason.TaskActivity;
import io.stackctl.cluster.reason.TaskError;
import io.stackctl.node.docker.ContainerState;
import io.stackctl.node.io.Strings;
import io.stackctl.node.limits.AgentLimits;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Optional;

/** Builds task statuses, with Docker's messages where they exist. */
public final class Statuses {
    private Statuses() {}

    /** Adds the container's ID and host ports to a status. */
    static Status withContainer(Status before, ContainerState container) {
        return observedAs(
                before,
                new Status(
                        before.phase(),
                        before.at(),
                        before.activity(),
                        before.typedError(),
                        before.exitCode(),
                        Optional.of(container.container()),
                        before.runningSince(),
                        container.hostPorts().isEmpty() ? before.hostPorts() : container.hostPorts(),
                        false,
                        before.typedWarnings(),
                        container.anonymousVolumes()));
    }

    /**
     * Returns the status of a task whose container was created before the daemon restarted. A container that has not
     * started and was never recorded as ready may lack networks, so it is prepared again.
     */
    static Status adopted(Status recorded, ContainerState container, Instant at) {
        var observedPhase =
                container.condition() == ContainerState.Condition.CREATED ? Phase.PREPARING : Phase.STARTING;
        var status = withContainer(recorded, container);
        var activity = observedPhase == Phase.STARTING ? TaskActivity.PROCESS_STARTED : routine("preparing");
        return status.phase().compareTo(observedPhase) < 0 ? status.withPhase(observedPhase, at, activity) : status;
    }

    static Status running(Status before, Instant at) {
        return new Status(
                Phase.RUNNING,
                at,
                routine("started"),
                Optional.empty(),
                Optional.empty(),
                before.container(),
                Optional.of(at),
                before.hostPorts(),
                false,
                before.typedWarnings(),
                before.anonymousVolumes());
    }

    /** The container's process exited on its own. */
    static Status exited(Status before, ContainerState container, Instant at, Optional<String> advice) {
        if (container.exitCode() == 0 && container.error().isEmpty()) {
            return ended(before, Phase.COMPLETE, at, routine("finished"), Optional.empty(), Optional.of(0));
        }
        var details = new ArrayList<String>();
        if (container.outOfMemory()) {
            details.add("the container ran out of memory");
        }
        container.error().ifPresent(details::add);
        advice.ifPresent(details::add);
        var error = new TaskError.Exited(container.exitCode(), String.join(": ", details));
        return failed(before, at, error, Optional.of(container.exitCode()));
    }

    /** The agent stopped the container because its health check failed. */
    static Status unhealthy(Status before, int exitCode, Optional<String> lastProbe, Instant at) {
        var error = new TaskError.StoppedUnhealthy(exitCode, output(lastProbe));
        return failed(before, at, error, Optional.of(exitCode));
    }

    /** The error of a task that keeps running although its health check fails. */
    static TaskError failingHealthCheckError(Optional<String> lastProbe) {
        return new TaskError.Unhealthy(output(lastProbe));
    }

    private static String output(Optional<String> lastProbe) {
        return Strings.truncate(lastProbe.orElse("").strip(), AgentLimits.MAX_PROBE_OUTPUT_LENGTH);
    }

    /** The agent stopped the container because it lost its address on a network. */
    static Status disconnected(Status before, int exitCode, String network, Instant at) {
        return failed(
                before, at, "task: its container was disconnected from network " + network, Optional.of(exitCode));
    }

    /** The task keeps its slot and its container, which can be started again. */
    static Status stoppedBy(Status before, String caller, Instant at) {
        var error = new TaskError.Stopped(caller + "; continue with `docker start` or `stackctl start`");
        return waiting(before, at, before.activity(), Optional.of(error), true);
    }

    /** The agent restarts the container, which does not serve until then. */
    static Status rejoining(Status before, Instant at) {
        var error = new TaskError.Stopped(
                "its node, which will start it in the new namespaces of the container that it joins");
        return waiting(before, at, before.activity(), Optional.of(error), true);
    }

    /** The task's container no longer exists. */
    static Status removed(Status before, Desired desired, Instant at) {
        return desired.compareTo(Desired.SHUTDOWN) >= 0
                ? shutdown(before, before.exitCode(), at)
                : failed(before, at, "task: its container was removed outside of stackctl", Optional.empty());
    }

    /** The agent stopped the task because its lease expired. A replacement may already be running elsewhere. */
    public static Status leaseExpired(Status before, Optional<Integer> exitCode, Instant at) {
        var error = new TaskError.Other("lease expired: this node lost contact with the managers");
        return ended(before, Phase.ORPHANED, at, routine("lease expired"), Optional.of(error), exitCode);
    }

    /** The task has no process and its engine is unreachable, so it is treated like a task on a lost node. */
    static Status engineLost(Status before, Instant at) {
        var error = new TaskError.Other("the Docker Engine on its node stopped responding");
        return ended(before, Phase.ORPHANED, at, routine("engine lost"), Optional.of(error), Optional.empty());
    }

    static Status hostShutDown(Status before, Optional<Integer> exitCode, Instant at) {
        return interrupted(before, "its host was shut down", exitCode, at);
    }

    static Status hostRestarted(Status before, Optional<Integer> exitCode, Instant at) {
        return interrupted(before, "its host or Docker Engine was restarted", exitCode, at);
    }

    private static Status interrupted(Status before, String cause, Optional<Integer> exitCode, Instant at) {
        return ended(
                before, Phase.ORPHANED, at, routine("interrupted"), Optional.of(new TaskError.Other(cause)), exitCode);
    }

    /** The agent stopped the task at the managers' request. */
    static Status shutdown(Status before, Optional<Integer> exitCode, Instant at) {
        // The output explains why a task that never became healthy was given up.
        var health = HealthResults.NONE.withFailedCheck(before.health().failedCheck());
        return ended(before, Phase.SHUTDOWN, at, routine("shutdown"), Optional.empty(), exitCode)
                .withHealth(health);
    }

    /** The container cannot be stopped, and no longer blocks a replacement task. */
    static Status abandoned(Status before, boolean requested, Instant at, TaskError error) {
        return ended(
                before,
                requested ? Phase.SHUTDOWN : Phase.FAILED,
                at,
                routine("abandoned"),
                Optional.of(error),
                Optional.empty());
    }

    /** The task cannot continue. It is rejected if it had not reached the starting phase, and failed otherwise. */
    static Status failed(Status before, Instant at, String error, Optional<Integer> exitCode) {
        return failed(before, at, new TaskError.Other(error), exitCode);
    }

    private static Status failed(Status before, Instant at, TaskError error, Optional<Integer> exitCode) {
        var phase = before.phase().compareTo(Phase.STARTING) < 0 ? Phase.REJECTED : Phase.FAILED;
        return observedAs(before, ended(before, phase, at, before.activity(), Optional.of(error), exitCode));
    }

    /** The task is temporarily blocked. It keeps its phase and shows the reason. */
    static Status blocked(Status before, Instant at, TaskError reason) {
        var error = truncate(reason);
        // An overloaded engine must neither cost an unhealthy task the traffic that it has, nor make it look healthy.
        boolean unhealthy = before.phase() == Phase.RUNNING && before.unhealthy();
        boolean staysUnhealthy = unhealthy && !(error instanceof TaskError.CannotStop);
        boolean halted = before.processExited() || (unhealthy && !staysUnhealthy);
        return waiting(
                        before,
                        at,
                        TaskActivity.waiting(error.text()),
                        staysUnhealthy ? before.typedError() : Optional.of(error),
                        halted)
                .withHealth(before.health().withFailedCheck(Optional.empty()));
    }

    /**
     * Sets the message and error without changing the phase, and clears the halted flag (the process exited during an
     * engine outage) because the engine is responding.
     */
    static Status withMessage(Status before, Instant at, TaskActivity activity, Optional<TaskError> error) {
        return waiting(before, at, activity, error, false);
    }

    private static Status waiting(
            Status before, Instant at, TaskActivity activity, Optional<TaskError> error, boolean halted) {
        return observedAs(
                before,
                new Status(
                        before.phase(),
                        at,
                        activity,
                        error,
                        before.exitCode(),
                        before.container(),
                        before.runningSince(),
                        before.hostPorts(),
                        halted,
                        before.typedWarnings(),
                        before.anonymousVolumes()));
    }

    /** Returns {@code next} with the ports and health results of {@code before}. */
    private static Status observedAs(Status before, Status next) {
        return next.withPorts(before.ports()).withHealth(before.health());
    }

    private static Status ended(
            Status before,
            Phase phase,
            Instant at,
            TaskActivity activity,
            Optional<TaskError> error,
            Optional<Integer> exitCode) {
        return new Status(
                phase,
                at,
                activity,
                error.map(Statuses::truncate),
                exitCode,
                before.container(),
                before.runningSince(),
                before.hostPorts(),
                false,
                before.typedWarnings(),
                before.anonymousVolumes());
    }

    private static TaskError truncate(TaskError error) {
        return error.withDetail(Strings.truncate(error.detail(), error.maxDetailLength(Limits.MESSAGE_LENGTH)));
    }
}
