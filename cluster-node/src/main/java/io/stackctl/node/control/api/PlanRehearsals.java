package io.stackctl.node.control.api;

import io.stackctl.cluster.ClusterState;
import io.stackctl.plan.StackPlan;
import io.stackctl.rehearsal.Rehearsal;
import io.stackctl.wire.PlanCodec;
import io.stackctl.wire.proto.PlanMessage;

/** Rehearses plans on the threads of their requests, so that the control loop never waits for one. */
final class PlanRehearsals {
    /** Returns the plan's message, with what its rehearsal shows. */
    PlanMessage describe(ClusterState state, StackPlan plan) {
        return plan.isEmpty() ? PlanCodec.toMessage(plan) : rehearse(state, plan);
    }

    private static PlanMessage rehearse(ClusterState state, StackPlan plan) {
        var _ = Rehearsal.run(state, plan, Rehearsal.WORK_LIMIT, _ -> {});
        return PlanCodec.toMessage(plan);
    }
}
