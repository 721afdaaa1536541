package io.stackctl.simulation.invariant;

import io.stackctl.cluster.Phase;
import io.stackctl.report.TaskWaits;
import io.stackctl.simulation.engine.World;
import java.time.Duration;

/** The CLI shows a reason for every task that has a node and has made no progress toward running for some time. */
public final class WaitsHaveReasons implements Invariant {
    private static final Duration LONG = Duration.ofSeconds(15);

    @Override
    public void afterCommit(World world) {
        for (var task : world.tasks()) {
            if (task.phase().compareTo(Phase.RUNNING) < 0
                    && task.occupiesSlot()
                    && task.node().isPresent()
                    && task.waiting().isEmpty()
                    && task.status().error().isEmpty()
                    && world.now.isAfter(task.status().at().plus(LONG))
                    && world.now.isAfter(task.notBefore().plus(LONG))) {
                var others = world.state.tasks().of(task.service()).values().toList();
                Violation.unless(
                        TaskWaits.reason(task, others, world.now).isPresent(),
                        "no reason is shown for %s, among %s",
                        task,
                        others);
            }
        }
    }
}
