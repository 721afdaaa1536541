package io.stackctl.simulation.invariant;

import io.stackctl.cluster.Progress;
import io.stackctl.cluster.Serving;
import io.stackctl.cluster.Task;
import io.stackctl.cluster.TaskKey;
import io.stackctl.simulation.engine.World;
import java.util.HashSet;
import java.util.Set;

/** Without faults, a rollback keeps serving tasks that already have the target version. */
final class RollbackKeepsCurrentTasks implements Invariant {
    private final Set<TaskKey> right = new HashSet<>();

    @Override
    public void afterCommit(World world) {
        if (!world.calm) {
            return;
        }
        for (var task : world.tasks()) {
            Violation.unless(
                    !task.isTerminating() || !right.contains(task.key()) || !isRight(world, task),
                    "a task with the target version is being replaced: %s",
                    task);
        }
        right.clear();
        for (var task : world.tasks()) {
            if (task.serving() instanceof Serving.InRotation && task.occupiesSlot() && isRight(world, task)) {
                right.add(task.key());
            }
        }
    }

    /** Counts only services that are rolling back, since another update changes the target version. */
    private static boolean isRight(World world, Task task) {
        var service = world.state.services().get(task.service()).orElseThrow();
        return service.progress() instanceof Progress.Rolling rolling
                && rolling.direction() == Progress.Direction.BACK
                && task.version().equals(service.version());
    }
}
