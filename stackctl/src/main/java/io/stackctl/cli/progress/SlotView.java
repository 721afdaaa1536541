package io.stackctl.cli.progress;

import io.stackctl.cli.client.state.ServiceState;
import io.stackctl.cli.client.state.StackStatus;
import io.stackctl.cluster.Node;
import io.stackctl.cluster.NodeId;
import io.stackctl.cluster.Phase;
import io.stackctl.cluster.Serving;
import io.stackctl.cluster.Slot;
import io.stackctl.cluster.Task;
import io.stackctl.schedule.Place;
import io.stackctl.schedule.Slots;
import io.stackctl.spec.Restart;
import io.stackctl.spec.project.ProjectLifecycle;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/**
 * One slot of a service and the task that determines its state.
 *
 * @param task empty if the slot never had a task
 * @param failedPredecessor the previous task, if this task replaces it because it failed
 */
record SlotView(Slot slot, Optional<Task> task, Optional<Task> failedPredecessor, Stage stage) {
    /** The progress of a slot. */
    enum Stage {
        /** The task is serving, or has completed successfully, possibly until its next periodic run. */
        DONE,
        IN_PROGRESS,
        /** The last task failed and will not be replaced. */
        FAILED
    }

    /**
     * Returns the service's desired slots in order. If very many slots have no task yet, only a limited number of those
     * empty slots are included.
     */
    static List<SlotView> of(StackStatus status, ServiceState service) {
        return of(status, service, slots(status, service));
    }

    static Slots slots(StackStatus status, ServiceState service) {
        return Slots.of(service.service(), service.spec(), Place.all(service.tasks()), status.nodes());
    }

    static List<SlotView> of(StackStatus status, ServiceState service, Slots slots) {
        var views = new ArrayList<SlotView>();
        for (var place : slots.kept()) {
            if (!(place.slot() instanceof Slot.OnNode(NodeId id) && isDownOrOutOfSync(id, status.nodes()))) {
                views.add(of(service, place, status.at()));
            }
        }
        slots.missing()
                .forEach(slot -> views.add(new SlotView(slot, Optional.empty(), Optional.empty(), Stage.IN_PROGRESS)));
        views.sort(Comparator.comparing(SlotView::slot));
        return List.copyOf(views);
    }

    /** A global service's task on a node that is down or out of sync is not waited for. */
    private static boolean isDownOrOutOfSync(NodeId id, List<Node> nodes) {
        return nodes.stream()
                .anyMatch(node ->
                        node.id().equals(id) && (node.status().state() == Node.State.DOWN || node.isOutOfSync()));
    }

    private static SlotView of(ServiceState service, Place place, Instant now) {
        var newestFirst = place.tasks().reversed();
        var current = newestFirst.stream()
                .filter(task -> task.occupiesSlot() && task.alive())
                .findFirst();
        if (current.isEmpty()) {
            var last = place.newest();
            return new SlotView(place.slot(), Optional.of(last), Optional.empty(), stageAfterExit(service, last));
        }
        var task = current.get();
        boolean serving = task.serving() instanceof Serving.In
                && !service.spec().mode().job()
                && !ProjectLifecycle.isOneShot(service.spec());
        var failure = newestFirst.stream()
                .filter(other -> !other.alive() && task.attempts().total() > 0)
                .findFirst()
                .filter(other -> other.phase().failure());
        return new SlotView(
                place.slot(), current, failure, serving || task.awaitsNextRun(now) ? Stage.DONE : Stage.IN_PROGRESS);
    }

    private static Stage stageAfterExit(ServiceState service, Task task) {
        var restart = service.spec().restart();
        boolean canComplete =
                service.spec().mode().job() || restart.condition() != Restart.Condition.ANY || restart.periodic();
        if (task.phase() == Phase.COMPLETE && canComplete) {
            return Stage.DONE;
        }
        // A run-once task that was lost or stopped is not replaced either.
        boolean finished = !task.alive() && !task.shouldRun();
        return finished || task.phase().failure() || task.phase() == Phase.COMPLETE ? Stage.FAILED : Stage.IN_PROGRESS;
    }

    /** Returns a label such as {@code task 3}, or {@code task on node-b} for a global service. */
    String label(List<Node> nodes) {
        Optional<String> node = task.flatMap(Task::node).map(id -> TaskDescriptions.hostname(id, nodes));
        return switch (slot) {
            case Slot.Replica(int number) ->
                "task " + number + node.map(name -> " on " + name).orElse("");
            case Slot.OnNode(NodeId id) -> "task on " + TaskDescriptions.hostname(id, nodes);
        };
    }
}
