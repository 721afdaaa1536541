package io.stackctl.node.control.request;

import io.stackctl.cluster.ClusterState;
import io.stackctl.plan.ObjectKind;
import io.stackctl.plan.PlanStep;
import io.stackctl.plan.Planned;
import io.stackctl.spec.Rollout;
import io.stackctl.spec.ServiceSpec;
import io.stackctl.spec.StackSpec;
import java.util.Collection;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * The start-first services of a deploy whose rollback order may be the client's default. Releases before 1.4.0 stored another
 * default, so the default is no change by itself: it takes effect with the service's next change.
 */
public record DefaultRollbackOrders(Set<String> services) {

    /** {@code stated} are the services whose file is known to set the order. */
    public static DefaultRollbackOrders of(StackSpec stack, Collection<String> stated) {
        Set<String> excluded = Set.copyOf(stated);
        return new DefaultRollbackOrders(stack.services().stream()
                .filter(spec -> spec.update().order() == Rollout.Order.START_FIRST
                        && spec.rollback().order() == Rollout.Order.START_FIRST)
                .map(ServiceSpec::name)
                .filter(name -> !excluded.contains(name))
                .collect(Collectors.toUnmodifiableSet()));
    }

    /** Gives the stored order to those services that a trial plan then leaves unchanged. */
    StackSpec keepIfUnchanged(StackSpec stack, ClusterState state, Function<StackSpec, Planned> trial) {
        Map<String, Rollout.Order> stored = storedOrders(state);
        StackSpec candidate = withOrders(stack, stored);
        if (candidate.equals(stack) || !(trial.apply(candidate) instanceof Planned.Accepted(var plan))) {
            return stack;
        }
        plan.steps().stream()
                .filter(step -> step.subject().kind() == ObjectKind.SERVICE)
                .filter(step -> !(step instanceof PlanStep.Keep) && !step.onlyRestarts())
                .forEach(step -> stored.remove(step.subject().name()));
        return withOrders(stack, stored);
    }

    private Map<String, Rollout.Order> storedOrders(ClusterState state) {
        var orders = new HashMap<String, Rollout.Order>();
        state.services()
                .values()
                .filter(live -> !live.removing() && services.contains(live.name()))
                .forEach(live ->
                        orders.put(live.name(), state.spec(live).rollback().order()));
        return orders;
    }

    private static StackSpec withOrders(StackSpec stack, Map<String, Rollout.Order> orders) {
        return stack.withServices(stack.services().stream()
                .map(spec -> orders.containsKey(spec.name())
                        ? spec.withRollback(spec.rollback().withOrder(orders.get(spec.name())))
                        : spec)
                .toList());
    }
}
