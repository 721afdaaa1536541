package io.stackctl.node.control.containment;

import io.stackctl.cluster.Change;
import io.stackctl.cluster.ClusterState;
import io.stackctl.cluster.Workload;
import java.util.Optional;

/** Finds the workload (stack or standalone service) that a change to the cluster state affects. */
public final class AffectedWorkloads {
    private AffectedWorkloads() {}

    /**
     * Returns empty if the change does not affect a stack, a service or one of their parts, or if the workload does not
     * exist in {@code state}.
     */
    public static Optional<Workload> of(ClusterState state, Change change) {
        return switch (change) {
            case Change.PutStack(var stack) -> Optional.of(new Workload.OfStack(stack.id()));
            case Change.PutService(var service) -> Optional.of(Workload.of(service));
            case Change.PutSpec(var key, var _) -> Workload.of(state, key.service());
            case Change.PutFormerVirtualIps(var former) -> Workload.of(state, former.service());
            case Change.PutLogins(var logins) -> Workload.of(state, logins.service());
            case Change.RemoveLogins(var service) -> Workload.of(state, service);
            case Change.PutTask(var task) -> Workload.of(state, task.service());
            default -> Optional.empty();
        };
    }
}
