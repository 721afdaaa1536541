package io.stackctl.rehearsal;

import io.stackctl.cluster.ClusterState;
import io.stackctl.cluster.NodeId;
import io.stackctl.cluster.Phase;
import io.stackctl.cluster.Service;
import io.stackctl.cluster.ServiceId;
import io.stackctl.cluster.Slot;
import io.stackctl.cluster.Task;
import io.stackctl.cluster.TaskTable;
import io.stackctl.rehearsal.Forecast.TaskChanges;
import io.stackctl.schedule.SlotTasks;
import io.stackctl.spec.Immutable;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** Observes a rehearsal, and records the first task that starts in each slot. */
final class TaskStarts implements Consumer<ClusterState> {
    private record Start(NodeId node, boolean replaces, boolean stoppedFirst) {}

    private final ClusterState before;
    private final SortedMap<ServiceId, SortedMap<Slot, Task>> originals = new TreeMap<>();
    private final SortedMap<ServiceId, SortedMap<Slot, Start>> starts = new TreeMap<>();
    private TaskTable seen;

    TaskStarts(ClusterState before) {
        this.before = before;
        this.seen = before.tasks();
    }

    @Override
    public void accept(ClusterState state) {
        TaskTable previous = seen;
        seen = state.tasks();
        previous.byService()
                .forEachChange(
                        seen.byService(),
                        (service, tasks) ->
                                previous.of(service).forEachChange(tasks, (_, task) -> note(state, task), _ -> {}),
                        _ -> {});
    }

    private void note(ClusterState state, Task task) {
        boolean started = task.phase() == Phase.RUNNING || task.phase() == Phase.COMPLETE;
        if (!started || before.tasks().get(task.key()).flatMap(Task::node).isPresent()) {
            return;
        }
        Optional<Task> old = Optional.ofNullable(originals(task.service()).get(task.slot()))
                .filter(original -> !original.id().equals(task.id()));
        boolean stoppedFirst = old.filter(original -> original.phase() == Phase.RUNNING && !isAlive(state, original))
                .isPresent();
        starts.computeIfAbsent(task.service(), _ -> new TreeMap<>())
                .putIfAbsent(task.slot(), new Start(task.node().orElseThrow(), old.isPresent(), stoppedFirst));
    }

    /** The node of each task of the service that has started. */
    Stream<NodeId> nodes(Service service) {
        return startsOf(service).values().stream().map(Start::node);
    }

    /** {@code end} is the last state of the rehearsal. */
    TaskChanges changes(Service service, ClusterState end, boolean lacksNodes) {
        SortedMap<Slot, Start> started = startsOf(service);
        long replaced = started.values().stream().filter(Start::replaces).count();
        long stoppedFirst =
                started.values().stream().filter(Start::stoppedFirst).count();
        long removed = originals(service.id()).values().stream()
                .filter(task -> task.alive() && !started.containsKey(task.slot()) && wasStopped(end, task))
                .count();
        return new TaskChanges(
                service.name(),
                started.size() - (int) replaced,
                (int) replaced,
                (int) removed,
                (int) stoppedFirst,
                lacksNodes);
    }

    private SortedMap<Slot, Start> startsOf(Service service) {
        return starts.getOrDefault(service.id(), Immutable.emptyMap());
    }

    /** The task that filled each slot before the plan. */
    private SortedMap<Slot, Task> originals(ServiceId service) {
        return originals.computeIfAbsent(service, _ -> {
            var tasks = new TreeMap<Slot, Task>();
            for (SlotTasks slotTasks : SlotTasks.all(before.tasks().of(service))) {
                slotTasks.occupants().stream()
                        .findFirst()
                        .or(slotTasks::finalAttempt)
                        .ifPresent(task -> tasks.put(slotTasks.slot(), task));
            }
            return tasks;
        });
    }

    private static boolean isAlive(ClusterState state, Task task) {
        return state.tasks().get(task.key()).filter(Task::alive).isPresent();
    }

    private static boolean wasStopped(ClusterState state, Task task) {
        return state.tasks()
                .get(task.key())
                .filter(later -> later.occupiesSlot() || later.phase() == Phase.COMPLETE)
                .isEmpty();
    }
}
