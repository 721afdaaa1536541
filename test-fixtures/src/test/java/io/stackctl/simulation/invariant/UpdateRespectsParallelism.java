package io.stackctl.simulation.invariant;

import io.stackctl.cluster.Progress;
import io.stackctl.cluster.Slot;
import io.stackctl.cluster.Task;
import io.stackctl.cluster.reason.WaitReason;
import io.stackctl.simulation.engine.Images;
import io.stackctl.simulation.engine.World;
import java.util.TreeMap;

/** Without faults, a rollout to a good image replaces no more slots at a time than its parallelism. */
final class UpdateRespectsParallelism implements Invariant {
    /** Such a task must not block other slots. It counts again once it has a node. */
    static boolean foundNoNode(Task task) {
        return task.node().isEmpty()
                && (task.waitsFor(WaitReason.Unschedulable.class)
                        || task.volumeWait().isPresent());
    }

    @Override
    public void afterCommit(World world) {
        if (!world.calm) {
            return;
        }
        for (var service : world.state.services()) {
            if (!(service.progress() instanceof Progress.Rolling rolling)) {
                continue;
            }
            boolean back = rolling.direction() == Progress.Direction.BACK;
            if (!back && service.previous().isEmpty()) {
                continue;
            }
            var spec = world.state.spec(service);
            var policy = back ? spec.rollback() : spec.update();
            if (policy.parallelism() == 0 || !Images.good(spec.container().image())) {
                continue;
            }
            var slots = new TreeMap<Slot, Integer>();
            for (var task : world.state.tasks().of(service.id())) {
                if (task.occupiesSlot() && task.alive() && !foundNoNode(task)) {
                    slots.merge(task.slot(), 1, Integer::sum);
                }
            }
            long inWork = slots.values().stream().filter(count -> count > 1).count();
            Violation.unless(
                    inWork <= policy.parallelism(),
                    "%s is replacing %s slots at a time: %s",
                    service.name(),
                    inWork,
                    rolling);
        }
    }
}
