package io.stackctl.node.control.request;

import io.stackctl.cluster.ClusterState;
import io.stackctl.node.control.loop.ForwardingRequest;
import io.stackctl.node.control.loop.Request;
import io.stackctl.node.control.loop.RequestError;
import io.stackctl.plan.HazardText;
import io.stackctl.plan.PlanContext;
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
        return switch (request.plan(state, context)) {
            case Planned.Refused<T>(var error)
            when error.kind() == RequestError.Kind.HAZARD ->
                new Planned.Refused<>(HazardGate.refusal(
                        "this service was not changed, but any earlier steps of the deploy remain",
                        error.hazards(),
                        HazardText::withLabel));
            case Planned.Refused<T> refused -> refused;
            case Planned.Accepted<T>(var changes, var reply) -> {
                var planContext = new PlanContext(context.now(), context.ids(), "", "", Optional.empty());
                yield new Planned.Accepted<>(
                        removes
                                ? StepwiseDeploy.removed(state, changes, stack, planContext)
                                : StepwiseDeploy.joined(state, changes, stack, planContext),
                        reply);
            }
        };
    }
}
