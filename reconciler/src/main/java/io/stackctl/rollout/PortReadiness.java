package io.stackctl.rollout;

import io.stackctl.cluster.ClusterState;
import io.stackctl.cluster.Phase;
import io.stackctl.cluster.Progress;
import io.stackctl.cluster.Service;
import io.stackctl.cluster.Status;
import io.stackctl.cluster.Task;
import io.stackctl.cluster.reason.TaskActivity;
import io.stackctl.cluster.reason.TaskError;
import io.stackctl.release.Release;
import io.stackctl.spec.PortSpec;
import io.stackctl.spec.ServiceSpec;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/** Keeps a replacement from counting as running until it listens on the published ports that its predecessor served. */
public final class PortReadiness {
    private PortReadiness() {}

    /** Returns the status to record for an agent's report. The agent reports again whenever the task's ports change. */
    public static Status judge(ClusterState state, Task task, Status report) {
        boolean becomesReady = report.phase() == Phase.RUNNING && task.phase().compareTo(Phase.RUNNING) < 0;
        List<Integer> closed = report.activity().ports().closed();
        if (!becomesReady || closed.isEmpty()) {
            return report;
        }
        return state.services()
                .get(task.service())
                .flatMap(service -> lostPort(state, service, task, closed))
                .map(port -> stillStarting(report, port))
                .orElse(report);
    }

    private static Optional<Integer> lostPort(ClusterState state, Service service, Task task, List<Integer> closed) {
        ServiceSpec spec = state.specs().get(service.spec()).orElse(null);
        Task previous = predecessor(state, task).orElse(null);
        // A rollback must be able to return to a version that did not have the port yet.
        if (spec == null || previous == null || !SlotHealth.isLongRunning(spec) || isRollingBack(state, service)) {
            return Optional.empty();
        }
        return spec.ports().stream()
                .filter(port -> closed.contains(port.target()) && served(state, previous, port))
                .map(PortSpec::target)
                .findFirst();
    }

    private static boolean isRollingBack(ClusterState state, Service service) {
        return service.progress() instanceof Progress.Rolling rolling
                && (rolling.direction() == Progress.Direction.BACK
                        || Release.of(state, service)
                                .filter(release -> release.controlsRolloutOf(service))
                                .flatMap(release -> release.revision().restores())
                                .isPresent());
    }

    /** A restart has no predecessor, because nothing would end its wait. */
    private static Optional<Task> predecessor(ClusterState state, Task task) {
        return state.tasks()
                .of(task.service())
                .values()
                .filter(other -> other.slot().equals(task.slot())
                        && other.status().runningSince().isPresent())
                .max(Comparator.comparing(Task::creationOrder))
                .filter(other ->
                        other.occupiesSlot() || !state.spec(task.spec()).keepsTasksOf(state.spec(other.spec())));
    }

    /** The update may have changed the target of the published port. */
    private static boolean served(ClusterState state, Task previous, PortSpec port) {
        List<Integer> open = previous.status().activity().ports().open();
        return open.contains(port.target())
                || state.spec(previous.spec()).ports().stream()
                        .anyMatch(old -> old.published().isPresent()
                                && old.published().equals(port.published())
                                && open.contains(old.target()));
    }

    private static Status stillStarting(Status report, int port) {
        var error = new TaskError.Other(
                "not listening on port " + port
                        + ", which the previous task served; listen on 0.0.0.0 instead of 127.0.0.1, or stop publishing the port");
        return new Status(
                Phase.STARTING,
                report.at(),
                TaskActivity.PROCESS_STARTED,
                Optional.of(error),
                report.exitCode(),
                report.container(),
                Optional.empty(),
                report.hostPorts(),
                report.processExited(),
                report.typedWarnings(),
                report.anonymousVolumes());
    }
}
