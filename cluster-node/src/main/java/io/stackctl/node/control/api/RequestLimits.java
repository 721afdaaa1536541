package io.stackctl.node.control.api;

import io.stackctl.cluster.ClusterState;
import io.stackctl.cluster.Service;
import io.stackctl.spec.ServiceSpec;
import io.stackctl.spec.SpecLimits;
import io.stackctl.spec.StackSpec;
import io.stackctl.wire.DecodeException;
import java.util.HashMap;
import java.util.List;
import java.util.Optional;

/** Applies {@link SpecLimits} to the requests of both APIs, before a registry, a node or the control loop works on them. */
final class RequestLimits {
    private RequestLimits() {}

    static void check(StackSpec stack, ClusterState state) throws DecodeException {
        refuse(SpecLimits.check(stack));
        check(stack.services(), state);
    }

    /** Each requested spec replaces the service of its name, if there is one. */
    static void check(List<ServiceSpec> requested, ClusterState state) throws DecodeException {
        var existing = new HashMap<String, ServiceSpec>();
        long replicas = 0;
        for (Service service : state.services()) {
            if (!service.removing()) {
                var spec = state.spec(service);
                existing.put(service.name(), spec);
                replicas += SpecLimits.replicas(spec);
            }
        }
        long addedReplicas = 0;
        int addedServices = 0;
        for (var spec : requested) {
            var current = Optional.ofNullable(existing.get(spec.name()));
            refuse(SpecLimits.check(spec, current));
            addedReplicas += SpecLimits.replicas(spec)
                    - (long) current.map(SpecLimits::replicas).orElse(0);
            addedServices += current.isEmpty() ? 1 : 0;
        }
        checkTotal("replicas", replicas, addedReplicas, SpecLimits.CLUSTER_REPLICAS);
        checkTotal("services", existing.size(), addedServices, SpecLimits.CLUSTER_SERVICES);
    }

    private static void checkTotal(String noun, long present, long added, int limit) throws DecodeException {
        if (added > 0 && present + added > limit) {
            throw new DecodeException("the cluster would have " + (present + added) + " " + noun + ": the limit is "
                    + limit + "; scale down or remove other services first");
        }
    }

    private static void refuse(List<SpecLimits.Violation> violations) throws DecodeException {
        if (!violations.isEmpty()) {
            throw new DecodeException(violations.getFirst().message());
        }
    }
}
