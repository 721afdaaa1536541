package io.stackctl.node.control.request;

import io.stackctl.cluster.ClusterState;
import io.stackctl.node.control.loop.ForwardingRequest;
import io.stackctl.node.control.loop.Request;
import io.stackctl.node.control.loop.Risk;
import io.stackctl.plan.PlanContext;
import io.stackctl.plan.Planned;
import io.stackctl.plan.StackPlanner;
import io.stackctl.plan.StepwiseDeploy;
import java.util.List;
import java.util.Optional;

/**
 * Wraps a request for one object of a stack that is being deployed one API call at a time.
 *
 * @param stack the name of the stack
 * @param removes whether the request removes the object
 */
public record PartOfStack<T>(Request<T> request, String stack, boolean removes) implements ForwardingRequest<T> {

    @Override
    public String reason() {
        return request.reason() + " of stack " + stack;
    }

    @Override
    public Planned<T> plan(ClusterState state, Context context) {
        var busyRefusal = StackPlanner.busy(state, stack).filter(_ -> !removes);
        if (busyRefusal.isPresent()) {
            return new Planned.Refused<>(PlanRefusals.refusal(List.of(busyRefusal.get())));
        }
        var planContext = new PlanContext(context.now(), context.ids(), "", "", Optional.empty());
        return request.plan(state, context)
                .mapRisk(Risk::asStepOfDeploy)
                .mapChanges(changes -> removes
                        ? StepwiseDeploy.removed(state, changes, stack, planContext)
                        : StepwiseDeploy.joined(state, changes, stack, planContext));
    }
}
