package io.stackctl.node.control.api;

import io.stackctl.cluster.ClusterState;
import io.stackctl.cluster.Service;
import io.stackctl.plan.TaskCounts;
import io.stackctl.plan.rules.SpecRules;
import io.stackctl.spec.PortSpec;
import io.stackctl.spec.ServiceSpec;
import io.stackctl.spec.SpecLimits;
import io.stackctl.spec.StackSpec;
import io.stackctl.spec.StandbyPolicy;
import io.stackctl.spec.standby.StandbyConflicts;
import io.stackctl.wire.DecodeException;
import java.time.Duration;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.ToLongFunction;

/**
 * Applies {@link SpecLimits}, {@link SpecRules} and {@link StandbyConflicts} to the requests of the gRPC API and the
 * Docker Engine API, before a registry, a node or the control loop works on them.
 */
final class RequestLimits {
    /** How long the removal of a network waits for nodes to report that its standalone containers are gone. */
    static final Duration DETACHMENT_TIMEOUT = Duration.ofSeconds(5);

    private RequestLimits() {}

    static void check(StackSpec stack, ClusterState state) throws DecodeException {
        throwIfViolated(SpecLimits.check(stack));
        check(stack.services(), state);
    }

    /** Checks the limits, assuming that each requested spec replaces any existing service of the same name. */
    static void check(List<ServiceSpec> requested, ClusterState state) throws DecodeException {
        var existing = new HashMap<String, ServiceSpec>();
        for (Service service : state.services()) {
            if (!service.removing()) {
                existing.put(service.name(), state.spec(service));
            }
        }
        for (var spec : requested) {
            var current = Optional.ofNullable(existing.get(spec.name()));
            throwIfViolated(SpecLimits.check(spec, current));
            var problems = SpecRules.check(spec, current);
            if (!problems.isEmpty()) {
                throw new DecodeException(
                        "service " + spec.name() + ": " + problems.getFirst().text());
            }
        }
        checkStandbys(requested, existing.values());
        checkTotal("replicas", SpecLimits.CLUSTER_REPLICAS, spec -> replicas(spec, state), existing, requested);
        checkTotal(
                "ports in ingress mode",
                SpecLimits.CLUSTER_INGRESS_PORTS,
                RequestLimits::ingressPorts,
                existing,
                requested);
        checkTotal("services", SpecLimits.CLUSTER_SERVICES, _ -> 1, existing, requested);
    }

    private static void checkStandbys(List<ServiceSpec> requested, Collection<ServiceSpec> existing)
            throws DecodeException {
        if (requested.stream().noneMatch(spec -> StandbyPolicy.isDeclaredIn(spec.labels()))) {
            return;
        }
        List<StandbyConflicts.Conflict> conflicts = StandbyConflicts.of(requested, existing);
        if (!conflicts.isEmpty()) {
            throw new DecodeException(
                    conflicts.getFirst().message() + "; " + conflicts.getFirst().remedy());
        }
    }

    private static long replicas(ServiceSpec spec, ClusterState state) {
        return spec.mode().onEachNode() ? TaskCounts.wanted(state, spec) : SpecLimits.replicas(spec);
    }

    private static long ingressPorts(ServiceSpec spec) {
        return spec.ports().stream()
                .filter(port -> port.mode() == PortSpec.PublishMode.INGRESS)
                .count();
    }

    private static void checkTotal(
            String noun,
            int limit,
            ToLongFunction<ServiceSpec> count,
            Map<String, ServiceSpec> existing,
            List<ServiceSpec> requested)
            throws DecodeException {
        long present = existing.values().stream().mapToLong(count).sum();
        long added = 0;
        for (var spec : requested) {
            var current = existing.get(spec.name());
            added += count.applyAsLong(spec) - (current == null ? 0 : count.applyAsLong(current));
        }
        if (added > 0 && present + added > limit) {
            throw new DecodeException("the cluster would have " + (present + added) + " " + noun + ": the limit is "
                    + limit + "; scale down or remove other services first");
        }
    }

    private static void throwIfViolated(List<SpecLimits.Violation> violations) throws DecodeException {
        if (!violations.isEmpty()) {
            throw new DecodeException(violations.getFirst().message());
        }
    }
}
