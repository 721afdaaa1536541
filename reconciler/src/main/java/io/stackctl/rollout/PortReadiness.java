package io.stackctl.rollout;

import io.stackctl.cluster.ClusterState;
import io.stackctl.cluster.Phase;
import io.stackctl.cluster.Service;
import io.stackctl.cluster.Serving;
import io.stackctl.cluster.Status;
import io.stackctl.cluster.Task;
import io.stackctl.cluster.reason.ListeningPorts;
import io.stackctl.cluster.reason.TaskActivity;
import io.stackctl.cluster.reason.TaskError;
import io.stackctl.release.Release;
import io.stackctl.schedule.SlotTasks;
import java.time.Instant;
import java.util.Optional;

/**
 * The rule for when a task is ready for traffic.
 *
 * <ol>
 *   <li>The agent reports a task as running once it passes its health check, which the agent runs itself as
 *       soon as the task listens ({@code EarlyHealthChecks}). Without a check, it does so once a published
 *       port opens, at once if there is none, or after a limited wait ({@code ListeningPortCheck}). The leader ends
 *       that wait early if earlier tasks opened the ports only on demand ({@link PortsOnDemand}).
 *   <li>The leader compares a replacement's ports with those of its {@linkplain Predecessors predecessor}. If it has
 *       conclusively lost one ({@link PortHolds}), it is {@linkplain Status#held held}: it remains starting until the
 *       port opens or the progress deadline fails it. Only a report of other ports releases it. See {@link #judge}.
 *   <li>A replacement that already runs when such a loss shows gets no traffic. See {@link #cutOff}.
 *   <li>Any other missing port, or having nothing to observe, delays its traffic for a limited time
 *       ({@link PortWaits}). See {@link #presumedReadyAt}.
 *   <li>Then it serves, and the update ends with a warning for each port that is still missing ({@link PortWarnings}).
 * </ol>
 */
public final class PortReadiness {
    private PortReadiness() {}

    /** Returns the status to record for an agent's report. The agent reports again whenever the task's ports change. */
    public static Status judge(ClusterState state, Task task, Status reported) {
        Status report = PortsOnDemand.resolve(state, task, reported);
        return state.services()
                .get(task.service())
                .filter(_ -> report.phase() == Phase.RUNNING)
                .flatMap(service -> withLoss(state, service, task, report))
                .orElse(report);
    }

    private static Optional<Status> withLoss(ClusterState state, Service service, Task task, Status report) {
        // A report without ports is no evidence that a lost port has opened.
        ListeningPorts ports =
                report.ports().equals(ListeningPorts.UNKNOWN) ? task.status().portsSinceReady() : report.ports();
        if (task.phase().compareTo(Phase.RUNNING) < 0) {
            return PortHolds.lossBeforeRunning(state, service, task, ports).map(loss -> held(report, loss));
        }
        if (!(task.serving() instanceof Serving.Pending) || report.typedError().isPresent()) {
            return Optional.empty();
        }
        return PortHolds.lateLoss(state, service, task, ports)
                .map(loss -> report.judgedAs(Phase.RUNNING, report.activity(), Optional.of(error(loss))));
    }

    private static Status held(Status report, PortLoss loss) {
        return report.judgedAs(Phase.STARTING, TaskActivity.PROCESS_STARTED, Optional.of(error(loss)))
                .withHold(true);
    }

    /**
     * Why clients cannot reach a running replacement. A task without a health check or a published port runs before it
     * listens, so {@link #judge} cannot keep it from running.
     */
    public static Optional<String> cutOff(ClusterState state, Service service, Task task) {
        return PortHolds.lateLoss(state, service, task, task.status().ports())
                .map(loss -> error(loss).text());
    }

    /**
     * When a running replacement may serve although nothing shows that it is ready. Empty if it need not wait. The wait has
     * a limit, because the new version may not be meant to listen, or its agent may be unable to see its ports.
     */
    public static Optional<Instant> presumedReadyAt(
            ClusterState state, Service service, SlotTasks slotTasks, Task task) {
        return PortWaits.end(state, service, slotTasks, task);
    }

    public static boolean isRestoring(ClusterState state, Service service) {
        return service.progress()
                .isRestoring(Release.of(state, service)
                        .filter(release -> release.controlsRolloutOf(service))
                        .flatMap(release -> release.revision().restores())
                        .isPresent());
    }

    private static TaskError error(PortLoss loss) {
        return new TaskError.Other(loss.description() + "; " + loss.remedy());
    }
}
