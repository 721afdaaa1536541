package io.stackctl.cli.listing;

import io.stackctl.cluster.Node;
import io.stackctl.report.Replicas;
import io.stackctl.report.ServiceState;
import io.stackctl.spec.Mode;
import java.util.List;

/** The MODE and REPLICAS cells of a service. */
final class ReplicasCell {
    private ReplicasCell() {}

    static String mode(Mode mode) {
        return switch (mode) {
            case Mode.Replicated _ -> "replicated";
            case Mode.Global _ -> "global";
            case Mode.ReplicatedJob _ -> "replicated job";
            case Mode.GlobalJob _ -> "global job";
        };
    }

    /**
     * Formats running and desired tasks, such as {@code 2/3 (max 2 per node)} or {@code 0/0 (stopped)}. Jobs also show
     * their completed tasks.
     */
    static String replicas(ServiceState service, List<Node> nodes) {
        var counts = Replicas.of(service, nodes);
        var ratio = counts.ratio();
        if (service.service().stopped()) {
            return ratio + " (stopped)";
        }
        return service.spec().mode().job()
                ? ratio + " (" + counts.completedRatio() + " completed)"
                : withNodeLimit(ratio, service);
    }

    private static String withNodeLimit(String counts, ServiceState service) {
        int maxPerNode = service.spec().placement().maxReplicasPerNode();
        return maxPerNode > 0 ? counts + " (max " + maxPerNode + " per node)" : counts;
    }
}
