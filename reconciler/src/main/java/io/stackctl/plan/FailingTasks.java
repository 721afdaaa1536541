package io.stackctl.plan;

import io.stackctl.cluster.ClusterState;
import io.stackctl.cluster.Node;
import io.stackctl.cluster.NodeId;
import io.stackctl.cluster.Phase;
import io.stackctl.cluster.Service;
import io.stackctl.cluster.Task;
import io.stackctl.release.Release;
import io.stackctl.rollout.RestartRules;
import io.stackctl.rollout.SlotHealth;
import io.stackctl.rollout.Thresholds;
import io.stackctl.schedule.SlotTasks;
import io.stackctl.spec.ServiceSpec;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/** Recognizes a service that is down because of its own tasks, as opposed to a stop or the loss of a node. */
public final class FailingTasks {
    private final Function<NodeId, Optional<Node>> nodes;
    private final Service service;
    private final ServiceSpec spec;
    private final Instant now;

    private FailingTasks(Function<NodeId, Optional<Node>> nodes, Service service, ServiceSpec spec, Instant now) {
        this.nodes = nodes;
        this.service = service;
        this.spec = spec;
        this.now = now;
    }

    /** The failing task of each slot that has one. Empty if any replica works, or may still work on a lost node. */
    static List<Task> ifNoneWorks(ClusterState state, Service service, Instant now) {
        return new FailingTasks(state.nodes()::get, service, state.spec(service), now)
                .find(SlotTasks.all(state.tasks().of(service.id())));
    }

    /** The same, for a client that has only what a manager reports. */
    public static List<Task> ifNoneWorks(
            Service service, ServiceSpec spec, List<Task> tasks, List<Node> nodes, Instant now) {
        return new FailingTasks(
                        id -> nodes.stream()
                                .filter(node -> node.id().equals(id))
                                .findFirst(),
                        service,
                        spec,
                        now)
                .find(SlotTasks.all(tasks));
    }

    private List<Task> find(List<SlotTasks> slots) {
        List<SlotTasks> tasksBySlot = slots.stream().filter(SlotTasks::inUse).toList();
        if (service.stopped()
                || !SlotHealth.isLongRunning(spec)
                || tasksBySlot.stream().anyMatch(this::works)) {
            return List.of();
        }
        return tasksBySlot.stream()
                .flatMap(slotTasks -> failingTask(slotTasks).stream())
                .filter(this::isOnReadyNode)
                .toList();
    }

    private boolean works(SlotTasks slotTasks) {
        return slotTasks.occupants().stream()
                .anyMatch(task -> task.phase() == Phase.RUNNING
                        && !task.status().unhealthy()
                        && !task.status().processExited()
                        && !isInCrashLoop(slotTasks, task));
    }

    /** A task without a health check counts as running between its crashes. */
    private boolean isInCrashLoop(SlotTasks slotTasks, Task task) {
        return hasCrashedRepeatedly(task) && SlotHealth.isOnProbation(spec, slotTasks, task, now);
    }

    /** One crash is enough if it has failed the rollout. */
    private boolean hasCrashedRepeatedly(Task task) {
        return SlotHealth.restarts(task) >= Thresholds.CRASH_LOOP
                || Release.failure(service).isPresent();
    }

    private Optional<Task> failingTask(SlotTasks slotTasks) {
        Task task = slotTasks.finalAttempt().orElse(slotTasks.newest());
        if (RestartRules.isStoppedByClient(task)) {
            return Optional.empty();
        }
        boolean neverCameUp =
                task.phase() == Phase.STARTING && Release.failure(service).isPresent();
        if (task.phase().failure() || task.status().unhealthy() || neverCameUp) {
            return Optional.of(task);
        }
        boolean followsFailure = task.alive() && task.attempts().consecutive() > 0;
        return followsFailure
                ? Optional.of(SlotHealth.previousExit(slotTasks, task).orElse(task))
                : Optional.empty();
    }

    private boolean isOnReadyNode(Task task) {
        return task.node()
                .flatMap(nodes)
                .filter(node -> node.status().state() == Node.State.READY)
                .isPresent();
    }
}
