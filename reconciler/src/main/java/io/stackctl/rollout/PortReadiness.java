package io.stackctl.rollout;

import io.stackctl.cluster.ClusterState;
import io.stackctl.cluster.Phase;
import io.stackctl.cluster.Progress;
import io.stackctl.cluster.Service;
import io.stackctl.cluster.Serving;
import io.stackctl.cluster.Status;
import io.stackctl.cluster.Task;
import io.stackctl.cluster.reason.ListeningPorts;
import io.stackctl.cluster.reason.TaskActivity;
import io.stackctl.cluster.reason.TaskError;
import io.stackctl.port.TargetPorts;
import io.stackctl.release.Release;
import io.stackctl.schedule.Place;
import io.stackctl.spec.PortSpec;
import io.stackctl.spec.ServiceSpec;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Keeps a replacement out of service until it is seen to listen as its predecessor did. */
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
                .flatMap(service -> awaitedPort(state, service, task, closed))
                .map(port -> stillStarting(report, port))
                .orElse(report);
    }

    private static Optional<Integer> awaitedPort(ClusterState state, Service service, Task task, List<Integer> closed) {
        ServiceSpec own = state.spec(task.spec());
        if (isRollingBack(state, service)) {
            // The restored version may never have had the port, so only the rejected version waits without a limit.
            return state.spec(service).keepsTasksOf(own) ? Optional.empty() : Optional.of(closed.getFirst());
        }
        return predecessor(state, state.tasks().of(service.id()).values(), task)
                .or(() -> servingPeers(state, service)
                        .filter(peer ->
                                state.spec(service).keepsTasksOf(own) && !own.keepsTasksOf(state.spec(peer.spec())))
                        .findFirst())
                .flatMap(previous -> lostPort(state, service, previous, closed));
    }

    /**
     * When a running replacement may serve although nothing shows that it is ready. Empty if it need not wait. The wait has
     * a limit, because the new version may not be meant to listen, or its agent may be unable to see its ports.
     */
    public static Optional<Instant> presumedReadyAt(ClusterState state, Service service, Place place, Task task) {
        ServiceSpec spec = state.spec(service);
        if (!SlotHealth.isLongRunning(spec) || spec.restart().periodic()) {
            return Optional.empty();
        }
        return predecessor(state, place.tasks().stream(), task)
                .or(() -> servingPeers(state, service).findFirst())
                .flatMap(previous -> waitLimit(state, service, previous, task))
                .flatMap(limit -> task.status().runningSince().map(since -> since.plus(limit)));
    }

    private static Optional<Duration> waitLimit(ClusterState state, Service service, Task previous, Task task) {
        ServiceSpec spec = state.spec(service);
        ListeningPorts ports = task.status().activity().ports();
        // The agent may have used half of the deadline, and waiting alone must not fail the task.
        Duration longest = spec.pace().progressDeadline().dividedBy(4);
        Duration usual = Collections.min(List.of(longest, Thresholds.LISTEN_WAIT));
        if (lostPort(state, service, previous, ports.closed()).isPresent()) {
            return Optional.of(ports.open().isEmpty() ? longest : usual);
        }
        if (ports.isKnown() || hasHealthCheck(state.spec(task.spec()))) {
            return Optional.empty();
        }
        if (!previous.status().activity().ports().open().isEmpty()) {
            return Optional.of(usual);
        }
        // All that can be observed is whether the program exits at once.
        return previous.occupiesSlot() && previous.slot().equals(task.slot())
                ? Optional.of(Collections.min(
                        List.of(longest, Thresholds.MIN_RUN, spec.update().monitor())))
                : Optional.empty();
    }

    private static boolean hasHealthCheck(ServiceSpec spec) {
        return spec.container().healthcheck().filter(check -> !check.disabled()).isPresent();
    }

    private static Optional<Integer> lostPort(
            ClusterState state, Service service, Task previous, List<Integer> closed) {
        ServiceSpec spec = state.specs().get(service.spec()).orElse(null);
        if (spec == null || !SlotHealth.isLongRunning(spec)) {
            return Optional.empty();
        }
        var targets = new TargetPorts(state, service);
        List<Integer> served = previous.status().activity().ports().open();
        return spec.ports().stream()
                .filter(port -> port.protocol() == PortSpec.Protocol.TCP && closed.contains(port.target()))
                .filter(port ->
                        targets.of(previous, port).filter(served::contains).isPresent())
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

    /** A restart has no predecessor, because nothing would end its wait, unless an older task still fills the slot. */
    private static Optional<Task> predecessor(ClusterState state, Stream<Task> tasks, Task task) {
        return tasks.filter(other -> other.slot().equals(task.slot())
                        && other.creationOrder().compareTo(task.creationOrder()) < 0
                        && other.status().runningSince().isPresent())
                .max(Comparator.comparing(Task::occupiesSlot).thenComparing(Task::creationOrder))
                .filter(other ->
                        other.occupiesSlot() || !state.spec(task.spec()).keepsTasksOf(state.spec(other.spec())));
    }

    /** The tasks that stand in for the predecessor in a slot that an edit has added, or whose replacement has crashed. */
    private static Stream<Task> servingPeers(ClusterState state, Service service) {
        boolean edited = service.progress() instanceof Progress.Rolling rolling
                && (service.previous().isPresent() || rolling.direction() == Progress.Direction.BACK);
        boolean unfinished = edited || service.progress() instanceof Progress.Paused;
        return unfinished
                ? state.tasks().of(service.id()).values().filter(task -> task.serving() instanceof Serving.In)
                : Stream.empty();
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
