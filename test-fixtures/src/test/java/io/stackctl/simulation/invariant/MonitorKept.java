package io.stackctl.simulation.invariant;

import io.stackctl.cluster.Phase;
import io.stackctl.cluster.Progress;
import io.stackctl.cluster.Service;
import io.stackctl.cluster.ServiceId;
import io.stackctl.cluster.Task;
import io.stackctl.simulation.engine.World;
import io.stackctl.spec.Rollout;
import java.util.Map;
import java.util.TreeMap;

/** Without faults, a rollout finishes only after each of its tasks has run for the monitor period. */
final class MonitorKept implements Invariant {
    private final Map<ServiceId, Service> before = new TreeMap<>();

    @Override
    public void afterCommit(World world) {
        for (var service : world.state.services()) {
            var was = before.put(service.id(), service);
            boolean done =
                    service.progress() instanceof Progress.Settled || service.progress() instanceof Progress.RolledBack;
            if (world.calm
                    && done
                    && was != null
                    && was.version().equals(service.version())
                    && was.progress() instanceof Progress.Rolling rolling) {
                check(world, service, rolling);
            }
        }
    }

    private static void check(World world, Service service, Progress.Rolling rolling) {
        var spec = world.state.spec(service);
        var policy = rolling.direction() == Progress.Direction.BACK ? spec.rollback() : spec.update();
        for (var task : world.state.tasks().of(service.id())) {
            Violation.unless(
                    !made(service, rolling, task)
                            || watched(world, policy, task)
                            || followsMonitoredRun(world, policy, task),
                    "%s finished %s before the monitor period of this task ended: %s",
                    service.name(),
                    rolling,
                    task);
        }
    }

    private static boolean made(Service service, Progress.Rolling rolling, Task task) {
        return task.creationOrder().compareTo(rolling.startPosition()) >= 0
                && task.version().equals(service.version())
                && task.alive()
                && task.occupiesSlot();
    }

    /** A slot that already failed is not monitored again, nor is a periodic task whose run succeeded. */
    private static boolean watched(World world, Rollout policy, Task task) {
        return task.attempts().early() > 0
                || task.awaitsNextRun(world.now)
                || task.status()
                        .runningSince()
                        .map(since -> !world.now.isBefore(since.plus(policy.monitor())))
                        .orElse(false);
    }

    /** A worker's earlier run in the slot lasted for the monitor period and succeeded. */
    static boolean followsMonitoredRun(World world, Rollout policy, Task task) {
        return world.state
                .tasks()
                .of(task.service())
                .values()
                .filter(run -> run.phase() == Phase.COMPLETE
                        && run.slot().equals(task.slot())
                        && world.state
                                .spec(run.spec())
                                .container()
                                .equals(world.state.spec(task.spec()).container()))
                .anyMatch(run -> run.status()
                        .runningSince()
                        .filter(since -> !run.status().at().isBefore(since.plus(policy.monitor())))
                        .isPresent());
    }
}
