package io.stackctl.simulation.invariant;

import io.stackctl.simulation.engine.World;
import io.stackctl.spec.MountSpec;

/** A task ends before its container only if a successor cannot become a second writer, or a second holder of a lease. */
public final class SurvivorsWriteNothing implements Invariant {
    @Override
    public void afterCommit(World world) {
        for (var agent : world.agents.values()) {
            for (var spec : agent.engine.survivors) {
                Violation.unless(
                        spec.timings().lease().isEmpty()
                                && spec.container().mounts().stream()
                                        .noneMatch(mount -> mount instanceof MountSpec.Volume && !mount.readOnly()),
                        "a task of %s has ended on %s, but its container may still write",
                        spec.name(),
                        agent.node());
            }
        }
    }
}
