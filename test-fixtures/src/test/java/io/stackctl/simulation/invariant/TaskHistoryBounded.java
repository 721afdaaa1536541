package io.stackctl.simulation.invariant;

import io.stackctl.cluster.ServiceId;
import io.stackctl.cluster.Slot;
import io.stackctl.simulation.engine.World;
import io.stackctl.spec.project.ProjectLifecycle;
import java.util.HashMap;
import java.util.Map;

/** A crash loop does not grow the state: a slot keeps no more ended tasks than the task history limit, and in a project one more for its container. */
final class TaskHistoryBounded implements Invariant {
    private record Line(ServiceId service, Slot slot) {}

    @Override
    public void afterCommit(World world) {
        Map<Line, Integer> ended = new HashMap<>();
        int most = world.state.settings().taskHistory();
        for (var task : world.tasks()) {
            if (!task.alive()) {
                int count = ended.merge(new Line(task.service(), task.slot()), 1, Integer::sum);
                int kept = ProjectLifecycle.keepsContainers(world.state.spec(task.spec())) ? 1 : 0;
                Violation.unless(count <= most + kept, "the history grows: %s", task);
            }
        }
    }
}
