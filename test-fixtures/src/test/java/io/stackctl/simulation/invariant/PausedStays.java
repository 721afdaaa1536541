package io.stackctl.simulation.invariant;

import io.stackctl.cluster.Progress;
import io.stackctl.cluster.Service;
import io.stackctl.cluster.ServiceId;
import io.stackctl.cluster.Serving;
import io.stackctl.cluster.Task;
import io.stackctl.cluster.TaskKey;
import io.stackctl.simulation.engine.Images;
import io.stackctl.simulation.engine.World;
import java.util.Map;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;

/** Without faults, a paused rollout does not replace the healthy tasks that were serving when it paused. */
final class PausedStays implements Invariant {
    private record Pause(Service service, SortedSet<TaskKey> serving) {}

    private final Map<ServiceId, Pause> pauses = new TreeMap<>();

    @Override
    public void afterCommit(World world) {
        if (!world.calm) {
            return;
        }
        for (var service : world.state.services()) {
            if (!(service.progress() instanceof Progress.Paused) || comesUp(world, service)) {
                pauses.remove(service.id());
                continue;
            }
            var pause = pauses.get(service.id());
            if (pause == null || !pause.service().version().equals(service.version())) {
                pauses.put(service.id(), new Pause(service, serving(world, service)));
                continue;
            }
            for (var key : pause.serving()) {
                var task = world.state.tasks().get(key);
                Violation.unless(
                        task.isPresent()
                                && !task.get().isTerminating()
                                && task.get().serving() instanceof Serving.InRotation,
                        "%s is paused, but replaces a task: %s",
                        service.name(),
                        task);
            }
        }
    }

    /**
     * As in Docker, a replacement started before the pause may still take over. Only images that never start are
     * checked.
     */
    private static boolean comesUp(World world, Service service) {
        var image = world.state.spec(service).container().image();
        return Images.good(image) || Images.crashes(image) || Images.ends(image);
    }

    private static SortedSet<TaskKey> serving(World world, Service service) {
        var serving = new TreeSet<TaskKey>();
        for (var task : world.state.tasks().of(service.id())) {
            if (task.alive()
                    && !task.isTerminating()
                    && task.serving() instanceof Serving.InRotation
                    && works(world, task)) {
                serving.add(task.key());
            }
        }
        return serving;
    }

    private static boolean works(World world, Task task) {
        return Images.good(world.state.spec(task.spec()).container().image());
    }
}
