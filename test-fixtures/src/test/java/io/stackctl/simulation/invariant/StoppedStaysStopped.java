package io.stackctl.simulation.invariant;

import io.stackctl.cluster.Change;
import io.stackctl.cluster.ClusterState;
import io.stackctl.cluster.Desired;
import io.stackctl.cluster.Service;
import io.stackctl.cluster.Task;
import io.stackctl.simulation.engine.World;
import java.util.List;

/** A stopped service starts no tasks, and its existing tasks eventually stop. */
final class StoppedStaysStopped implements Invariant {
    private ClusterState before = ClusterState.EMPTY;

    @Override
    public void committed(World world, List<Change> changes) {
        for (var change : changes) {
            if (change instanceof Change.PutTask(var task) && runs(task)) {
                boolean wasLet = before.tasks()
                        .get(task.key())
                        .filter(StoppedStaysStopped::runs)
                        .isPresent();
                Violation.unless(
                        wasLet || !stopped(before, task) || !stopped(world.state, task),
                        "a task of a stopped service is started: %s",
                        task);
            }
        }
        before = world.state;
    }

    private static boolean runs(Task task) {
        return task.occupiesSlot() && (task.desired() == Desired.RUNNING || task.desired() == Desired.COMPLETE);
    }

    private static boolean stopped(ClusterState state, Task task) {
        return state.services().get(task.service()).filter(Service::stopped).isPresent();
    }

    @Override
    public void atTheEnd(World world) {
        for (var task : world.tasks()) {
            Violation.unless(
                    !stopped(world.state, task) || !task.occupiesSlot() || !task.alive(),
                    "a task of a stopped service never stops: %s",
                    task);
        }
    }
}
