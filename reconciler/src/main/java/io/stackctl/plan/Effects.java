package io.stackctl.plan;

import io.stackctl.cluster.ClusterState;
import io.stackctl.cluster.Service;
import io.stackctl.cluster.Slot;
import io.stackctl.rollout.SlotUpdates;
import io.stackctl.spec.Rollout;
import io.stackctl.spec.ServiceSpec;

/** Computes the effect of a new spec on a service's tasks. */
final class Effects {
    private Effects() {}

    /** {@code service} is the service as planned. */
    static Effect of(ClusterState state, Service service, ServiceSpec running, ServiceSpec wanted) {
        int replaced = SlotUpdates.count(state, service, wanted)
                + new StartedTasks(state, service, running, wanted).movedGlobalTasks();
        if (replaced > 0 || Replacement.needed(running, wanted)) {
            boolean back = service.progress().isRollingBack();
            Rollout policy = back ? wanted.rollback() : wanted.update();
            Rollout.Order order = SlotUpdates.keepsSingleWriter(service, wanted, running, new Slot.Replica(1))
                    ? Rollout.Order.STOP_FIRST
                    : wanted.order(policy);
            return new Effect.TasksReplaced(replaced, order, policy.parallelism(), false);
        }
        int before = TaskCounts.wanted(state, service, running);
        int after = TaskCounts.wanted(state, service, wanted);
        return before == after ? Effect.IN_PLACE : new Effect.Scaled(before, after);
    }
}
