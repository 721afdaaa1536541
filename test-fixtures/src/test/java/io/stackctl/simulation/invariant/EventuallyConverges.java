package io.stackctl.simulation.invariant;

import io.stackctl.cluster.Phase;
import io.stackctl.cluster.Progress;
import io.stackctl.cluster.Service;
import io.stackctl.cluster.Serving;
import io.stackctl.simulation.engine.Images;
import io.stackctl.simulation.engine.World;
import io.stackctl.spec.Mode;
import io.stackctl.spec.Restart;

/**
 * Long after the faults stop, every service is settled, paused or rolled back, and no task is pending without a reason.
 */
public final class EventuallyConverges implements Invariant {
    @Override
    public void atTheEnd(World world) {
        for (var service : world.state.services()) {
            Violation.unless(!service.removing(), "%s is never removed", service);
            Violation.unless(
                    !(service.progress() instanceof Progress.Rolling), "the rollout of %s never finishes", service);
            if (service.progress() instanceof Progress.Settled) {
                whole(world, service);
            }
        }
        for (var task : world.tasks()) {
            boolean pending = task.occupiesSlot() && task.alive() && task.node().isEmpty();
            Violation.unless(!pending || task.waiting().isPresent(), "task is pending without a reason: %s", task);
            Violation.unless(!task.isTerminating(), "task never finishes leaving: %s", task);
            boolean stopping = !task.shouldRun() && task.alive();
            Violation.unless(!stopping || task.node().map(world::down).orElse(true), "task never stops: %s", task);
        }
    }

    private static void whole(World world, Service service) {
        var spec = world.state.spec(service);
        if (!Images.good(spec.container().image()) || !(spec.mode() instanceof Mode.Replicated(int replicas))) {
            return;
        }
        int serving = 0;
        int excused = 0;
        for (var task : world.state.tasks().of(service.id())) {
            if (task.occupiesSlot() && task.serving() instanceof Serving.InRotation && task.phase() == Phase.RUNNING) {
                serving++;
            } else if (task.occupiesSlot() && task.alive()) {
                excused++; // The task is pending for a reason, or is waiting for its next attempt.
            }
        }
        boolean givesUp = spec.restart().maxAttempts() > 0 || spec.restart().condition() == Restart.Condition.NONE;
        int wanted = service.stopped() ? 0 : replicas;
        int givenUp = givesUp ? wanted : 0;
        Violation.unless(serving <= wanted, "%s has %s of %s", service, serving, wanted);
        Violation.unless(serving + excused + givenUp >= wanted, "%s settled with %s of %s", service, serving, wanted);
    }
}
