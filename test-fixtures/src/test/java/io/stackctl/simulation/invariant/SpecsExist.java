package io.stackctl.simulation.invariant;

import io.stackctl.simulation.engine.World;

/** The spec of every service and task exists. */
public final class SpecsExist implements Invariant {
    @Override
    public void afterCommit(World world) {
        for (var service : world.state.services()) {
            Violation.unless(world.state.specs().contains(service.spec()), "no spec for %s", service);
        }
        for (var task : world.tasks()) {
            Violation.unless(world.state.specs().contains(task.spec()), "no spec for %s", task);
        }
    }
}
