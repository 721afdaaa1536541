package io.stackctl.cli.progress;

import io.stackctl.cli.client.ServiceState;
import io.stackctl.cli.client.StackStatus;
import io.stackctl.cluster.Node;
import io.stackctl.cluster.NodeId;
import io.stackctl.cluster.Phase;
import io.stackctl.cluster.Serving;
import io.stackctl.cluster.Slot;
import io.stackctl.cluster.Task;
import io.stackctl.schedule.Place;
import io.stackctl.schedule.Slots;
import io.stackctl.spec.Restart;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/**
 * One slot of a service and the task that tells how it stands.
 *
 * @param task empty when the slot was never filled
 * @param failure the task before it, if it is there because that one failed
 */
record SlotView(Slot slot, Optional<Task> task, Optional<Task> failure, Stage stage) {
    /** How far a slot is. */
    enum Stage {
        /** Its task serves, or did its work and ended well, be it until its next turn. */
        DONE,
        UNDER_WAY,
        /** Its last task failed, and no other follows. */
        FAILED
    }

    /** The slots that a service wants, in order; the first of them where a great many have no task yet. */
    static List<SlotView> of(StackStatus status, ServiceState service) {
        return of(status, service, slots(status, service));
    }

    static Slots slots(StackStatus status, ServiceState service) {
        return Slots.of(service.service(), service.spec(), Place.all(service.tasks()), status.nodes());
    }

    static List<SlotView> of(StackStatus status, ServiceState service, Slots slots) {
        var views = new ArrayList<SlotView>();
        for (var place : slots.kept()) {
            if (!(place.slot() instanceof Slot.OnNode(NodeId id) && isLeftOut(id, status.nodes()))) {
                views.add(of(service, place, status.at()));
            }
        }
        slots.missing()
                .forEach(slot -> views.add(new SlotView(slot, Optional.empty(), Optional.empty(), Stage.UNDER_WAY)));
        views.sort(Comparator.comparing(SlotView::slot));
        return List.copyOf(views);
    }

    /** What a global service has on a node that is down or behind is not waited for. */
    private static boolean isLeftOut(NodeId id, List<Node> nodes) {
        return nodes.stream()
                .anyMatch(node -> node.id().equals(id) && (node.status().state() == Node.State.DOWN || node.behind()));
    }

    private static SlotView of(ServiceState service, Place place, Instant now) {
        var newestFirst = place.tasks().reversed();
        var current = newestFirst.stream()
                .filter(task -> task.staying() && task.alive())
                .findFirst();
        if (current.isEmpty()) {
            var last = place.newest();
            return new SlotView(place.slot(), Optional.of(last), Optional.empty(), ended(service, last));
        }
        var task = current.get();
        boolean serves =
                task.serving() instanceof Serving.In && !service.spec().mode().job();
        var failure = newestFirst.stream()
                .filter(other -> !other.alive() && task.attempts().total() > 0)
                .findFirst()
                .filter(other -> other.phase().failure());
        return new SlotView(place.slot(), current, failure, serves || task.rests(now) ? Stage.DONE : Stage.UNDER_WAY);
    }

    private static Stage ended(ServiceState service, Task task) {
        var restart = service.spec().restart();
        boolean mayEnd =
                service.spec().mode().job() || restart.condition() != Restart.Condition.ANY || restart.periodic();
        if (task.phase() == Phase.COMPLETE && mayEnd) {
            return Stage.DONE;
        }
        // One that was lost or stopped, and runs only once, is followed by none either.
        boolean over = !task.alive() && !task.wanted();
        return over || task.phase().failure() || task.phase() == Phase.COMPLETE ? Stage.FAILED : Stage.UNDER_WAY;
    }

    /** {@code task 3}, or {@code task on node-b} of a global service. */
    String label(List<Node> nodes) {
        Optional<String> node = task.flatMap(Task::node).map(id -> Words.hostname(id, nodes));
        return switch (slot) {
            case Slot.Replica(int number) ->
                "task " + number + node.map(name -> " on " + name).orElse("");
            case Slot.OnNode(NodeId id) -> "task on " + Words.hostname(id, nodes);
        };
    }
}
