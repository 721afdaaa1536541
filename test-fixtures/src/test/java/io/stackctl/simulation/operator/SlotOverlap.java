package io.stackctl.simulation.operator;

import io.stackctl.cluster.Phase;
import io.stackctl.cluster.Task;
import io.stackctl.simulation.engine.World;
import io.stackctl.simulation.invariant.Invariant;
import java.util.List;

/** Notices whether two tasks of one slot of the edited service ever run together. */
final class SlotOverlap implements Invariant {
    private boolean seen;

    static SlotOverlap watch(EditedCluster cluster) {
        var overlap = new SlotOverlap();
        cluster.world().invariants.add(overlap);
        return overlap;
    }

    @Override
    public void afterStep(World world) {
        List<Task> started = world.service(EditScenario.SERVICE).stream()
                .flatMap(service -> world.state.tasks().of(service.id()).values())
                .filter(task -> task.alive() && task.phase().compareTo(Phase.STARTING) >= 0)
                .toList();
        seen |= started.stream().map(Task::slot).distinct().count() < started.size();
    }

    boolean seen() {
        return seen;
    }
}
