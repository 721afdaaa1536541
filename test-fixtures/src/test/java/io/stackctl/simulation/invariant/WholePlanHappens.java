package io.stackctl.simulation.invariant;

import io.stackctl.cluster.ClusterState;
import io.stackctl.cluster.NodeId;
import io.stackctl.cluster.Phase;
import io.stackctl.cluster.Service;
import io.stackctl.cluster.Slot;
import io.stackctl.cluster.Task;
import io.stackctl.cluster.TaskKey;
import io.stackctl.plan.PlacementPreview;
import io.stackctl.plan.StackPlan;
import io.stackctl.rehearsal.Forecast;
import io.stackctl.rehearsal.Forecast.TaskChanges;
import io.stackctl.rehearsal.Rehearsal;
import io.stackctl.rehearsal.RehearsedPlan;
import io.stackctl.simulation.engine.Coverage;
import io.stackctl.simulation.engine.Images;
import io.stackctl.simulation.engine.World;
import io.stackctl.spec.ServiceSpec;
import io.stackctl.volume.VolumeReasons;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * {@link PlanHappens} for a quiet cluster: the tasks that a command adds, replaces and removes, their order, their nodes
 * and those left pending are as its rehearsed plan says.
 */
public final class WholePlanHappens implements Invariant {
    /** {@code afterCrash} means that the old task ended because its program always fails. */
    private record Start(NodeId node, boolean afterOldTaskEnded, boolean afterCrash) {}

    private final ClusterState before;
    private final StackPlan plan;
    private final Map<String, Map<Slot, Start>> starts = new TreeMap<>();
    private final List<TaskKey> boundToCrash;

    /** Recorded as it happens, because the task history may drop a task before its slot is updated. */
    private final Set<TaskKey> crashed = new HashSet<>();

    public WholePlanHappens(ClusterState before, StackPlan plan) {
        this.before = before;
        this.plan = plan;
        boundToCrash = before.services()
                .values()
                .flatMap(service -> before.tasks().of(service.id()).values())
                .filter(task ->
                        task.phase() == Phase.RUNNING && Images.alwaysFails(Images.behavior(before.spec(task.spec()))))
                .map(Task::key)
                .toList();
    }

    @Override
    public void afterStep(World world) {
        for (TaskKey key : boundToCrash) {
            if (world.state
                    .tasks()
                    .get(key)
                    .filter(task -> task.phase() == Phase.FAILED)
                    .isPresent()) {
                crashed.add(key);
            }
        }
    }

    @Override
    public void beforeStart(World world, NodeId node, TaskKey key) {
        Optional<Service> service = world.state.services().get(key.service()).filter(this::isPlanned);
        Optional<Task> task = world.state.tasks().get(key);
        if (service.isEmpty() || task.isEmpty() || retriesFailingVersion(world.state, service.get(), task.get())) {
            return;
        }
        List<Task> ended = before.tasks()
                .of(key.service())
                .values()
                .filter(old ->
                        old.slot().equals(task.get().slot()) && old.occupiesSlot() && old.phase() == Phase.RUNNING)
                .filter(old ->
                        world.state.tasks().get(old.key()).filter(Task::alive).isEmpty())
                .toList();
        boolean afterOld = !ended.isEmpty();
        boolean afterCrash = afterOld && ended.stream().allMatch(old -> crashed.contains(old.key()));
        starts.computeIfAbsent(service.get().name(), _ -> new TreeMap<>())
                .putIfAbsent(task.get().slot(), new Start(node, afterOld, afterCrash));
    }

    /** A version that keeps failing is restarted until the command replaces it, which no plan can foresee. */
    private static boolean retriesFailingVersion(ClusterState state, Service service, Task task) {
        ServiceSpec spec = state.spec(task.spec());
        return Images.alwaysFails(Images.behavior(spec)) && !state.spec(service).keepsTasksOf(spec);
    }

    private boolean isPlanned(Service service) {
        return service.name().startsWith(plan.stack() + "_") && !service.preDeploy();
    }

    /** {@code after} is the state in which the command has converged. */
    public void check(ClusterState after, Coverage coverage) {
        RehearsedPlan rehearsed = RehearsedPlan.of(before, plan, Rehearsal.WORK_LIMIT, _ -> {});
        Forecast forecast = rehearsed.forecast();
        require("the result", forecast.extent(), Forecast.Extent.COMPLETE);
        Stream.concat(before.services().values(), after.services().values())
                .filter(this::isPlanned)
                .map(Service::name)
                .distinct()
                .forEach(name -> require("the tasks", forecast.of(name), actual(name, after, forecast.of(name))));

        PlacementPreview placement = rehearsed.plan().placement();
        require(
                "the pending tasks",
                placement.waiting().stream()
                        .mapToLong(PlacementPreview.Waiting::tasks)
                        .sum(),
                after.services()
                        .values()
                        .filter(this::isPlanned)
                        .flatMap(service -> after.tasks().of(service.id()).values())
                        .filter(task -> task.alive()
                                && task.occupiesSlot()
                                && task.waiting().isPresent())
                        .count());
        coverage.count("whole plan compared");
        if (forecast.nodesMayDiffer()) {
            coverage.count(
                    placement.nodes().equals(actualNodes()) ? "uncertain nodes agree" : "uncertain nodes differ");
            return;
        }
        require("the nodes", placement.nodes(), actualNodes());
        coverage.count("nodes compared");
    }

    private TaskChanges actual(String service, ClusterState after, TaskChanges planned) {
        Map<Slot, Start> started = starts.getOrDefault(service, Map.of());
        List<Task> old = before.services()
                .values()
                .filter(candidate -> candidate.name().equals(service))
                .flatMap(found -> before.tasks().of(found.id()).values())
                .toList();
        int replaced = (int) started.keySet().stream()
                .filter(slot -> old.stream().anyMatch(task -> task.slot().equals(slot)))
                .count();
        int removed = (int) old.stream()
                .filter(task -> task.alive() && task.occupiesSlot() && !started.containsKey(task.slot()))
                .filter(task -> after.tasks()
                        .of(task.service())
                        .values()
                        .noneMatch(other -> other.alive() && other.slot().equals(task.slot())))
                .map(Task::slot)
                .distinct()
                .count();
        int endedFirst =
                (int) started.values().stream().filter(Start::afterOldTaskEnded).count();
        int crashedFirst =
                (int) started.values().stream().filter(Start::afterCrash).count();
        // A task that crashes before its successor starts does not show which order the rollout would have used.
        int stoppedFirst = Math.clamp(planned.stoppedFirst(), endedFirst - crashedFirst, endedFirst);
        return new TaskChanges(
                service, started.size() - replaced, replaced, removed, stoppedFirst, planned.lacksNodes());
    }

    private List<PlacementPreview.NodeCount> actualNodes() {
        var counts = new TreeMap<String, Integer>();
        starts.values().stream()
                .flatMap(slots -> slots.values().stream())
                .forEach(start -> counts.merge(VolumeReasons.name(before, start.node()), 1, Integer::sum));
        return counts.entrySet().stream()
                .map(entry -> new PlacementPreview.NodeCount(entry.getKey(), entry.getValue()))
                .toList();
    }

    private static void require(String what, Object planned, Object actual) {
        Violation.unless(planned.equals(actual), "the plan has %s %s, but what happened is %s", what, planned, actual);
    }
}
