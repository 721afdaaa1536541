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
import io.stackctl.cluster.reason.TaskWarning;
import io.stackctl.port.TargetChange;
import io.stackctl.release.Release;
import io.stackctl.schedule.Place;
import io.stackctl.spec.ServiceSpec;
import io.stackctl.spec.project.SharedNamespaces;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Keeps a replacement out of service until it is seen to listen as its predecessor did. */
public final class PortReadiness {
    /** A task may have lost a whole range of ports. */
    private static final int MAX_WARNINGS = 4;

    private PortReadiness() {}

    /** Returns the status to record for an agent's report. The agent reports again whenever the task's ports change. */
    public static Status judge(ClusterState state, Task task, Status reported) {
        Status report = PortsOnDemand.resolve(state, task, reported);
        if (report.phase() != Phase.RUNNING) {
            return report;
        }
        boolean becomesReady = task.phase().compareTo(Phase.RUNNING) < 0;
        // A report without ports is no evidence that a lost port has opened.
        ListeningPorts ports = report.activity().ports().equals(ListeningPorts.UNKNOWN)
                ? task.status().activity().ports()
                : report.activity().ports();
        Optional<PortLoss> ofOwner = becomesReady ? lossOfOwner(state, task, ports) : Optional.empty();
        if (ofOwner.isPresent()) {
            return held(report, ofOwner.get());
        }
        if (ports.closed().isEmpty() && ports.unreachable().isEmpty()) {
            return report;
        }
        if (!becomesReady) {
            return state.services()
                    .get(task.service())
                    .filter(_ -> task.serving() instanceof Serving.Pending
                            && report.storedError().isEmpty())
                    .flatMap(service -> lateLoss(state, service, task, ports))
                    .map(loss -> withError(report, Phase.RUNNING, report.activity(), loss))
                    .orElse(report);
        }
        return state.services()
                .get(task.service())
                .flatMap(service -> conclusiveLoss(state, service, task, ports)
                        .filter(_ -> !sidecarAwaits(state, service))
                        .filter(loss ->
                                ports.unreachable().contains(loss.port()) || !keepsSidecarsOut(state, service, task)))
                .map(loss -> held(report, loss))
                .orElse(report);
    }

    private static Optional<PortLoss> lossOfOwner(ClusterState state, Task task, ListeningPorts ports) {
        return state.services()
                .get(task.service())
                .filter(service -> !SharedNamespaces.of(state.spec(service)).isEmpty()
                        && service.progress() instanceof Progress.Rolling
                        && !isRestoring(state, service))
                .flatMap(service -> predecessor(
                                state, state.tasks().of(service.id()).values(), task)
                        .flatMap(previous -> OwnerPorts.loss(state, service, previous, ports)));
    }

    private static Optional<PortLoss> conclusiveLoss(
            ClusterState state, Service service, Task task, ListeningPorts ports) {
        ServiceSpec own = state.spec(task.spec());
        if (isRestoring(state, service)) {
            // The restored version may never have had the port, so only the rejected version waits without a limit.
            return state.spec(service).keepsTasksOf(own) ? Optional.empty() : lossOfRejectedVersion(task, ports);
        }
        return predecessor(state, state.tasks().of(service.id()).values(), task)
                .or(() -> servingPeers(state, service)
                        .filter(peer ->
                                state.spec(service).keepsTasksOf(own) && !own.keepsTasksOf(state.spec(peer.spec())))
                        .findFirst())
                .flatMap(previous -> PortLoss.firstConclusive(PortLoss.between(state, service, previous, ports)));
    }

    /**
     * Why clients cannot reach a running replacement. A task without a health check or a published port runs before it
     * listens, so {@link #judge} cannot keep it from running.
     */
    public static Optional<String> cutOff(ClusterState state, Service service, Task task) {
        return lateLoss(state, service, task, task.status().activity().ports())
                .map(loss -> error(loss).text());
    }

    private static Optional<PortLoss> lateLoss(ClusterState state, Service service, Task task, ListeningPorts ports) {
        boolean unfinished =
                service.progress() instanceof Progress.Rolling || service.progress() instanceof Progress.Paused;
        if (!unfinished || ports.unreachable().isEmpty() || !ports.reachable().isEmpty()) {
            return Optional.empty();
        }
        boolean isCurrent = state.spec(service).keepsTasksOf(state.spec(task.spec()));
        if (isCurrent && (isRestoring(state, service) || sidecarAwaits(state, service))) {
            return Optional.empty();
        }
        return predecessor(state, state.tasks().of(service.id()).values(), task)
                .or(() -> servingPeers(state, service).findFirst())
                .filter(previous -> previous.serving() instanceof Serving.In
                        || task.version().equals(service.version()))
                .flatMap(previous -> PortLoss.firstConclusive(PortLoss.between(state, service, previous, ports)));
    }

    private static Optional<PortLoss> lossOfRejectedVersion(Task task, ListeningPorts ports) {
        boolean staysCutOff = isHeld(task) && ports.reachable().isEmpty();
        return Stream.concat(
                        ports.closed().stream(), ports.unreachable().stream().filter(_ -> staysCutOff))
                .findFirst()
                .map(port -> PortLoss.of(ports, port, ports.closed().contains(port), true));
    }

    /** Whether the agent has reported the task as ready, and only a lost port keeps it from running. */
    public static boolean isHeld(Task task) {
        return task.phase() == Phase.STARTING
                && task.status().activity().ports().isKnown();
    }

    /** A sidecar, which may be the one that listens, cannot join while the old and the new owner both run on its node. */
    private static boolean keepsSidecarsOut(ClusterState state, Service owner, Task task) {
        return !NetworkSidecars.of(state, owner).isEmpty()
                && state.tasks()
                        .of(owner.id())
                        .values()
                        .anyMatch(other -> !other.key().equals(task.key())
                                && other.alive()
                                && other.occupiesSlot()
                                && other.node().equals(task.node()));
    }

    private static boolean sidecarAwaits(ClusterState state, Service owner) {
        return NetworkSidecars.of(state, owner).stream()
                .anyMatch(sidecar -> NetworkSidecars.awaitsOwner(state.spec(sidecar), state.spec(owner)));
    }

    /** Returns the serving tasks of a finished update that lack a port of their predecessors, or leave their owner's {@code closedTarget} closed, each with a warning. The agent's next report removes it. */
    public static List<Task> withWarnings(
            ClusterState state,
            Service service,
            Progress.Rolling rolling,
            List<Place> places,
            Optional<TargetChange> closedTarget) {
        if (isRestoring(state, service) || (service.previous().isEmpty() && closedTarget.isEmpty())) {
            return List.of();
        }
        return places.stream()
                .filter(place -> place.newest().serving() instanceof Serving.In
                        && place.newest().creationOrder().compareTo(rolling.startPosition()) >= 0)
                .flatMap(place -> withWarning(state, service, place, closedTarget).stream())
                .toList();
    }

    private static Optional<Task> withWarning(
            ClusterState state, Service service, Place place, Optional<TargetChange> closedTarget) {
        Task task = place.newest();
        Status status = task.status();
        ListeningPorts ports = status.activity().ports();
        Stream<String> losses = predecessor(state, place.tasks().stream(), task).stream()
                .flatMap(previous -> Stream.concat(
                        PortLoss.between(state, service, previous, ports).stream(),
                        PortLoss.onSomeNetwork(previous, task)))
                .map(PortLoss::description);
        Stream<String> target = closedTarget.stream()
                .map(change ->
                        "nothing in the shared network namespace is listening on the new target port " + change.to());
        List<TaskWarning> added = Stream.concat(target, losses)
                .distinct()
                .limit(MAX_WARNINGS)
                .map(TaskWarning::other)
                .filter(warning -> !status.warnings().contains(warning.text()))
                .toList();
        if (added.isEmpty()) {
            return Optional.empty();
        }
        return Optional.of(task.reporting(status.withTypedWarnings(
                Stream.concat(status.typedWarnings().stream(), added.stream()).toList())));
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
                .flatMap(previous -> Stream.concat(
                                portWaitEnd(state, service, previous, task).stream(),
                                exitWaitEnd(state, service, previous, task).stream())
                        .max(Comparator.naturalOrder()));
    }

    /** The wait counts from the first task of this version that lacks the same ports, so an update spends it only once. */
    private static Optional<Instant> portWaitEnd(ClusterState state, Service service, Task previous, Task task) {
        ServiceSpec own = state.spec(task.spec());
        ListeningPorts ports = task.status().activity().ports();
        List<PortLoss> awaited = PortLoss.between(state, service, previous, ports).stream()
                .filter(loss -> loss.published() || !task.hasHealthCheck(own))
                .filter(loss ->
                        loss.isWorthAwaiting(previous.status().activity().ports(), ports))
                .toList();
        if (awaited.isEmpty() || task.status().runningSince().isEmpty() || keepsSidecarsOut(state, service, task)) {
            return Optional.empty();
        }
        boolean servesNothing =
                ports.open().isEmpty() && awaited.stream().anyMatch(loss -> loss.published() && loss.conclusive());
        Duration limit = portWait(state.spec(service), servesNothing);
        Stream<Task> alike = servingPeers(state, service)
                .filter(peer -> peer.version().equals(task.version()))
                .filter(peer -> awaited.stream()
                        .noneMatch(
                                loss -> openedAtStart(peer.status().activity().ports(), loss.port())));
        return Stream.concat(Stream.of(task), alike)
                .flatMap(other -> other.status().runningSince().stream())
                .min(Comparator.naturalOrder())
                .map(since -> since.plus(limit));
    }

    /** Nothing records when an unpublished port in the ephemeral range opened. */
    private static boolean openedAtStart(ListeningPorts ports, int port) {
        return ports.open().contains(port)
                ? ports.servesSteadily(port)
                : ports.reachable().contains(port);
    }

    /** Without a port or a health check, all that can be observed is whether the program exits at once. */
    private static Optional<Instant> exitWaitEnd(ClusterState state, Service service, Task previous, Task task) {
        boolean observable =
                !task.status().activity().ports().open().isEmpty() || task.hasHealthCheck(state.spec(task.spec()));
        if (observable || !previous.occupiesSlot() || !previous.slot().equals(task.slot())) {
            return Optional.empty();
        }
        ServiceSpec spec = state.spec(service);
        Duration limit = Collections.min(
                List.of(longestWait(spec), Thresholds.MIN_RUN, spec.update().monitor()));
        return task.status().runningSince().map(since -> since.plus(limit));
    }

    /** The longest time for which a running replacement waits for a port. */
    public static Duration portWait(ServiceSpec spec, boolean lacksAllPublishedPorts) {
        return lacksAllPublishedPorts
                ? longestWait(spec)
                : Collections.min(List.of(longestWait(spec), Thresholds.LISTEN_WAIT));
    }

    /** The agent may have used half of the deadline, and waiting alone must not fail the task. */
    private static Duration longestWait(ServiceSpec spec) {
        return spec.pace().progressDeadline().dividedBy(4);
    }

    public static boolean isRestoring(ClusterState state, Service service) {
        return service.progress()
                .isRestoring(Release.of(state, service)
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

    private static TaskError error(PortLoss loss) {
        return new TaskError.Other(loss.description() + "; " + loss.remedy());
    }

    private static Status held(Status report, PortLoss loss) {
        return withError(
                report,
                Phase.STARTING,
                TaskActivity.PROCESS_STARTED.with(report.activity().ports()),
                loss);
    }

    private static Status withError(Status report, Phase phase, TaskActivity activity, PortLoss loss) {
        return rewritten(report, phase, activity, Optional.of(error(loss)));
    }

    static Status rewritten(Status report, Phase phase, TaskActivity activity, Optional<TaskError> error) {
        return new Status(
                phase,
                report.at(),
                activity,
                error,
                report.exitCode(),
                report.container(),
                Optional.empty(),
                report.hostPorts(),
                report.processExited(),
                report.typedWarnings(),
                report.anonymousVolumes(),
                report.writtenStorage());
    }
}
