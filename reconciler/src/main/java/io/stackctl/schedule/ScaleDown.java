package io.stackctl.schedule;

import io.stackctl.cluster.NodeId;
import io.stackctl.cluster.Phase;
import io.stackctl.cluster.Service;
import io.stackctl.cluster.Task;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Chooses which slots to keep when scaling down, in Docker's order. Slots are removed first from the nodes with the
 * most slots, non-running before running, and high numbers before low.
 */
public final class ScaleDown {
    private record Ranked(Place place, int nthOnNode) {}

    private ScaleDown() {}

    /** Sorts the slots so that those to keep come first. */
    public static List<Place> keepFirst(List<Place> places) {
        var runningFirst = new ArrayList<>(places);
        runningFirst.sort(Comparator.<Place, Boolean>comparing(place -> !hasRunningTask(place))
                .thenComparing(Place::slot));
        var onNode = new TreeMap<NodeId, Integer>();
        var ranked = new ArrayList<Ranked>();
        for (var place : runningFirst) {
            int nth =
                    node(place).map(node -> onNode.merge(node, 1, Integer::sum)).orElse(Integer.MAX_VALUE);
            ranked.add(new Ranked(place, nth));
        }
        ranked.sort(Comparator.comparingInt(Ranked::nthOnNode));
        return ranked.stream().map(Ranked::place).toList();
    }

    /** For a rollback, in which balancing the nodes could keep an added task that is about to fail. */
    static List<Place> longestRunningFirst(List<Place> places) {
        return places.stream()
                .sorted(Comparator.<Place, Boolean>comparing(place -> !hasRunningTask(place))
                        .thenComparing(place ->
                                runningTask(place).orElse(place.newest()).creationOrder()))
                .toList();
    }

    /** Moves the slots that got a task since the service's last change to the front, and otherwise keeps the order. */
    static List<Place> replacedFirst(Service service, List<Place> places) {
        return places.stream()
                .sorted(Comparator.comparing(place -> !isReplaced(service, place)))
                .toList();
    }

    private static boolean isReplaced(Service service, Place place) {
        Task newest = place.newest();
        return newest.version().equals(service.version()) && !newest.createdAt().isBefore(service.updatedAt());
    }

    private static boolean hasRunningTask(Place place) {
        return runningTask(place).isPresent();
    }

    private static Optional<Task> runningTask(Place place) {
        return place.tasks().stream()
                .filter(task -> task.occupiesSlot() && task.phase() == Phase.RUNNING)
                .findFirst();
    }

    /**
     * The node on which the slot runs, even if an update has added a second task, or else the node that its only task
     * is assigned to.
     */
    private static Optional<NodeId> node(Place place) {
        var staying = place.occupants();
        var current =
                runningTask(place).or(() -> staying.size() == 1 ? Optional.of(staying.getFirst()) : Optional.empty());
        return current.flatMap(Task::node);
    }
}
