package io.stackctl.simulation.invariant;

import io.stackctl.cluster.Change;
import io.stackctl.cluster.Service;
import io.stackctl.cluster.Serving;
import io.stackctl.cluster.Slot;
import io.stackctl.cluster.Task;
import io.stackctl.simulation.engine.World;
import java.util.List;
import java.util.TreeMap;
import java.util.TreeSet;

/** Rebalancing replaces no more serving tasks at a time than the service's update parallelism. */
final class RebalanceRespectsParallelism implements Invariant {
    @Override
    public void committed(World world, List<Change> changes) {
        var moving = new TreeSet<>(changes.stream()
                .filter(Change.PutTask.class::isInstance)
                .map(change -> ((Change.PutTask) change).task())
                .filter(task -> task.occupiesSlot() && task.node().isEmpty())
                .map(Task::service)
                .toList());
        for (var id : moving) {
            world.state.services().get(id).ifPresent(service -> check(world, service));
        }
    }

    private static void check(World world, Service service) {
        int most = world.state.spec(service).update().parallelism();
        var staying = new TreeMap<Slot, Integer>();
        var leaving = new TreeSet<Slot>();
        for (var task : world.state.tasks().of(service.id())) {
            if (task.occupiesSlot() && task.alive() && !UpdateRespectsParallelism.foundNoNode(task)) {
                staying.merge(task.slot(), 1, Integer::sum);
                if (task.moving()
                        && task.serving() instanceof Serving.InRotation
                        && !task.node().map(world::down).orElse(true)) {
                    leaving.add(task.slot());
                }
            }
        }
        long replaced = leaving.stream()
                .filter(slot -> staying.getOrDefault(slot, 0) > 1)
                .count();
        Violation.unless(
                most == 0 || replaced <= most,
                "%s moves %s tasks at once, and %s are allowed",
                service.name(),
                replaced,
                most);
    }
}
