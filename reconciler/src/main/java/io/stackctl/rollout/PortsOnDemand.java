package io.stackctl.rollout;

import io.stackctl.cluster.ClusterState;
import io.stackctl.cluster.Phase;
import io.stackctl.cluster.Status;
import io.stackctl.cluster.Task;
import io.stackctl.cluster.reason.ListeningPorts;
import io.stackctl.cluster.reason.TaskActivity;
import java.util.List;
import java.util.Optional;

/** Ends a node's wait for a task's first published port, if earlier tasks have shown that it opens only on demand. */
final class PortsOnDemand {
    private PortsOnDemand() {}

    /** A node that still waits reports the task as starting, together with its ports. */
    static Status resolve(ClusterState state, Task task, Status report) {
        ListeningPorts ports = report.ports();
        if (report.phase() != Phase.STARTING || ports.closed().isEmpty()) {
            return report;
        }
        List<ListeningPorts> earlier = state.tasks()
                .of(task.service())
                .values()
                .filter(other -> other.creationOrder().compareTo(task.creationOrder()) < 0
                        && other.status().runningSince().isPresent())
                .map(other -> other.status().ports())
                .toList();
        if (!ports.closed().stream().allMatch(port -> opensOnDemand(port, earlier))) {
            return report;
        }
        return report.judgedAs(Phase.RUNNING, TaskActivity.routine("started"), Optional.empty());
    }

    private static boolean opensOnDemand(int port, List<ListeningPorts> earlier) {
        return earlier.stream().noneMatch(ports -> ports.servesSteadily(port))
                && earlier.stream()
                        .anyMatch(ports ->
                                ports.closed().contains(port) || ports.open().contains(port));
    }
}
