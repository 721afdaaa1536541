package io.stackctl.simulation.invariant;

import io.stackctl.cluster.Change;
import io.stackctl.cluster.Node;
import io.stackctl.cluster.NodeId;
import io.stackctl.cluster.Phase;
import io.stackctl.cluster.Progress;
import io.stackctl.cluster.ServiceId;
import io.stackctl.cluster.Slot;
import io.stackctl.cluster.Task;
import io.stackctl.cluster.TaskKey;
import io.stackctl.rollout.SlotHealth;
import io.stackctl.simulation.engine.World;
import io.stackctl.spec.Restart;
import io.stackctl.spec.ServiceSpec;
import io.stackctl.spec.project.ProjectLabels;
import io.stackctl.spec.project.ProjectLifecycle;
import io.stackctl.standby.NodeShutdown;
import io.stackctl.standby.StandbyGroups;
import io.stackctl.volume.VolumeMount;
import io.stackctl.volume.VolumeOperations;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** With restart condition {@code none}, a slot starts only one process until a user changes the service or restores its data. */
public final class RunsOnce implements Invariant {
    private record Place(ServiceId service, Slot slot) {}

    private record Start(TaskKey task, ServiceSpec spec, Instant at) {}

    private final Map<Place, Start> starts = new HashMap<>();

    /** The time of the last user request for each service, including resuming an update. */
    private final Map<ServiceId, Instant> requested = new HashMap<>();

    @Override
    public void committed(World world, List<Change> changes) {
        for (var change : changes) {
            if (change instanceof Change.PutService(var service)) {
                var rolling =
                        service.progress() instanceof Progress.Rolling now ? now.startedAt() : service.updatedAt();
                var latest = rolling.isAfter(service.updatedAt()) ? rolling : service.updatedAt();
                requested.merge(service.id(), latest, (one, other) -> one.isAfter(other) ? one : other);
            } else if (change instanceof Change.PutTask(var task)
                    && task.phase() == Phase.ORPHANED
                    && hasStandby(world, task)) {
                requested.put(task.service(), world.now);
            } else if (change instanceof Change.PutTask(var task)
                    && (hasServerOnDrainedNode(world, task) || isInterruptedServer(world, task))) {
                requested.put(task.service(), world.now);
            } else if (change instanceof Change.PutVolume(var volume)
                    && !volume.restores().isEmpty()) {
                VolumeOperations.tasks(world.state, volume.name(), volume::awaitsRestore)
                        .forEach(task -> requested.put(task.service(), world.now));
            } else if (change instanceof Change.PutVolume(var volume)
                    && volume.standby().isPresent()
                    && volume.transfer().isPresent()) {
                // x-standby asks for the service to continue with its data. Jobs and runs are still not repeated.
                VolumeOperations.tasks(
                                world.state, volume.name(), volume.transfer().get()::involves)
                        .filter(task -> !VolumeMount.isOneOff(world.state.spec(task.spec())))
                        .forEach(task -> requested.put(task.service(), world.now));
            }
        }
    }

    /** A drain asks for a project's server without a {@code restart} key to continue elsewhere. */
    private static boolean hasServerOnDrainedNode(World world, Task task) {
        return world.state.specs().get(task.spec()).stream()
                .filter(spec ->
                        ProjectLabels.RESTART_OMITTED.equals(spec.labels().get(ProjectLabels.RESTART_KEY)))
                .filter(spec -> !ProjectLifecycle.isOneShot(spec))
                .flatMap(spec -> world.state
                        .tasks()
                        .of(task.service())
                        .values()
                        .filter(other -> other.alive() && listensOrIsChecked(spec, other)))
                .flatMap(other -> other.node().flatMap(world.state.nodes()::get).stream())
                .anyMatch(node -> node.availability() == Node.Availability.DRAIN);
    }

    /** Such a server also returns after its host has interrupted it. */
    private static boolean isInterruptedServer(World world, Task task) {
        boolean interrupted = task.phase() == Phase.ORPHANED
                || task.node()
                        .flatMap(world.state.nodes()::get)
                        .filter(NodeShutdown::isInProgress)
                        .isPresent();
        return interrupted
                && world.state.specs().get(task.spec()).stream()
                        .filter(spec -> ProjectLabels.RESTART_OMITTED.equals(
                                        spec.labels().get(ProjectLabels.RESTART_KEY))
                                && !ProjectLifecycle.isOneShot(spec))
                        .anyMatch(spec -> world.state
                                .tasks()
                                .of(task.service())
                                .values()
                                .anyMatch(other -> listensOrIsChecked(spec, other)));
    }

    private static boolean listensOrIsChecked(ServiceSpec spec, Task task) {

        return spec.container().healthcheck().isPresent()
                || task.status().health().passed()
                || task.status().ports().listensOnChosenPort();
    }

    private static boolean hasStandby(World world, Task task) {
        return StandbyGroups.of(world.state).stream()
                .flatMap(group -> group.members().stream())
                .anyMatch(member ->
                        member.key().service().equals(task.service()) && SlotHealth.isLongRunning(member.spec()));
    }

    @Override
    public void beforeStart(World world, NodeId node, TaskKey key) {
        var task = world.state.tasks().get(key);
        var service = world.state.services().get(key.service());
        if (task.isEmpty() || service.isEmpty() || !(task.get().slot() instanceof Slot.Replica)) {
            return;
        }
        var spec = world.state.spec(task.get().spec());
        var before = starts.put(new Place(key.service(), task.get().slot()), new Start(key, spec, world.now));
        boolean once = world.state.spec(service.get()).restart().condition() == Restart.Condition.NONE;
        if (once && before != null && !before.task().equals(key) && spec.keepsTasksOf(before.spec())) {
            Violation.unless(
                    !requested.getOrDefault(key.service(), Instant.EPOCH).isBefore(before.at()),
                    "%s runs once, and %s starts on %s after %s",
                    service.get().name(),
                    key,
                    node,
                    before.task());
        }
    }
}
