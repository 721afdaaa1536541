package io.stackctl.rollout;

import io.stackctl.cluster.ClusterState;
import io.stackctl.cluster.Service;
import io.stackctl.cluster.Task;
import io.stackctl.cluster.reason.ListeningPorts;
import io.stackctl.schedule.SlotTasks;
import io.stackctl.spec.ServiceSpec;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** The limited waits of a running replacement that has not shown that it is ready. See {@link PortReadiness}. */
public final class PortWaits {
    private PortWaits() {}

    /** When the last of the waits that apply to the task ends. */
    static Optional<Instant> end(ClusterState state, Service service, SlotTasks slotTasks, Task task) {
        ServiceSpec spec = state.spec(service);
        if (!SlotHealth.isLongRunning(spec) || spec.restart().periodic()) {
            return Optional.empty();
        }
        return Predecessors.of(state, slotTasks.tasks().stream(), task)
                .or(() -> Predecessors.servingPeers(state, service).findFirst())
                .flatMap(previous -> Stream.concat(
                                portWaitEnd(state, service, previous, task).stream(),
                                exitWaitEnd(state, service, previous, task).stream())
                        .max(Comparator.naturalOrder()));
    }

    /** The wait counts from the first task of this version that lacks the same ports, so an update spends it only once. */
    private static Optional<Instant> portWaitEnd(ClusterState state, Service service, Task previous, Task task) {
        ServiceSpec own = state.spec(task.spec());
        ListeningPorts ports = task.status().ports();
        List<PortLoss> awaited = PortLoss.between(state, service, previous, ports).stream()
                .filter(loss -> loss.published() || !task.hasHealthCheck(own))
                .filter(loss -> loss.isWorthAwaiting(previous.status().ports(), ports))
                .toList();
        if (awaited.isEmpty()
                || task.status().runningSince().isEmpty()
                || PortHolds.keepsSidecarsOut(state, service, task)) {
            return Optional.empty();
        }
        boolean servesNothing =
                ports.open().isEmpty() && awaited.stream().anyMatch(loss -> loss.published() && loss.conclusive());
        Duration limit = portWait(state.spec(service), servesNothing);
        Stream<Task> alike = Predecessors.servingPeers(state, service)
                .filter(peer -> peer.version().equals(task.version()))
                .filter(peer -> awaited.stream()
                        .noneMatch(loss -> openedAtStart(peer.status().ports(), loss.port())));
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
        boolean observable = !task.status().ports().open().isEmpty() || task.hasHealthCheck(state.spec(task.spec()));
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
        return spec.timings().progressDeadline().dividedBy(4);
    }
}
