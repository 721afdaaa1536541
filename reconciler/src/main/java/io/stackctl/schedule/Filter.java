package io.stackctl.schedule;

import io.stackctl.cluster.NodeCondition;
import java.util.ArrayList;

/**
 * The reasons that a node may be unable to run a task. Filters are checked in declaration order, and the first that
 * rejects a node is reported. Filters are stateless.
 */
enum Filter {
    /**
     * {@link #READY} also rejects a node with a full disk. This filter comes first so that the message names the cause.
     */
    DISK("disk full on 1 node", "disk full on %d nodes") {
        @Override
        boolean passes(Demand demand, NodeCandidate candidate) {
            var node = candidate.node();
            return !node.has(NodeCondition.Kind.DISK_FULL) || !node.keepsTasks();
        }

        @Override
        String reason(Demand demand, NodeCandidate candidate) {
            return "its disk is full";
        }
    },
    READY("1 node not available for new tasks", "%d nodes not available for new tasks") {
        @Override
        boolean passes(Demand demand, NodeCandidate candidate) {
            return candidate.node().takesNewTasks();
        }

        @Override
        String reason(Demand demand, NodeCandidate candidate) {
            var node = candidate.node();
            return switch (node.status().state()) {
                case READY ->
                    switch (node.availability()) {
                        case ACTIVE ->
                            node.hasAnnouncedShutdown()
                                    ? "shutting down"
                                    : "out of sync: DNS and load balancer updates are not being applied";
                        case PAUSE -> "paused and not accepting new tasks";
                        case DRAIN -> "drained";
                    };
                case DOWN -> "down";
                case UNKNOWN ->
                    "status unknown: "
                            + (node.status().isAliveWithoutSession()
                                    ? node.status().message()
                                    : "no contact with the node yet");
                case DISCONNECTED -> "disconnected";
            };
        }
    },
    ENGINE("Docker Engine not responding on 1 node", "Docker Engine not responding on %d nodes") {
        @Override
        boolean passes(Demand demand, NodeCandidate candidate) {
            return candidate.node().description().engine().isPresent();
        }

        @Override
        String reason(Demand demand, NodeCandidate candidate) {
            return "Docker Engine is not responding";
        }
    },
    RESOURCES("insufficient resources on 1 node", "insufficient resources on %d nodes") {
        @Override
        boolean passes(Demand demand, NodeCandidate candidate) {
            return demand.reservation().isNone() || candidate.load().hasResources(demand.reservation());
        }

        @Override
        String reason(Demand demand, NodeCandidate candidate) {
            return Filters.shortage(demand.reservation(), candidate.load());
        }
    },
    PLUGINS("missing plugin on 1 node", "missing plugin on %d nodes") {
        @Override
        boolean passes(Demand demand, NodeCandidate candidate) {
            return Filters.missingPlugin(demand, candidate.node()).isEmpty();
        }

        @Override
        String reason(Demand demand, NodeCandidate candidate) {
            return "missing engine plugin "
                    + Filters.missingPlugin(demand, candidate.node()).orElse("");
        }
    },
    CONSTRAINTS("scheduling constraints not satisfied on 1 node", "scheduling constraints not satisfied on %d nodes") {
        @Override
        boolean passes(Demand demand, NodeCandidate candidate) {
            return Constraints.match(demand.placement().constraints(), candidate.node());
        }

        @Override
        String reason(Demand demand, NodeCandidate candidate) {
            var failed = new ArrayList<String>();
            for (var constraint : demand.placement().constraints()) {
                if (!Constraints.matches(constraint, candidate.node())) {
                    failed.add(constraint
                            + Constraints.value(constraint.key(), candidate.node())
                                    .map(value -> value.isEmpty()
                                            ? " (not set on the node)"
                                            : " (the node has " + value + ")")
                                    .orElse(" (no such key)"));
                }
            }
            return "does not satisfy " + String.join(", ", failed);
        }
    },
    PLATFORM("unsupported platform on 1 node", "unsupported platform on %d nodes") {
        @Override
        boolean passes(Demand demand, NodeCandidate candidate) {
            return Filters.supportsPlatform(demand.placement(), candidate.node());
        }

        @Override
        String reason(Demand demand, NodeCandidate candidate) {
            var platform = candidate.node().description().platform();
            return (Filters.isCompatible(demand.placement().platforms(), platform) ? "the image" : "the service")
                    + " does not run on " + platform.os() + "/" + platform.architecture();
        }
    },

    ENCRYPTION(
            "missing WireGuard for an encrypted network on 1 node",
            "missing WireGuard for an encrypted network on %d nodes") {
        @Override
        boolean passes(Demand demand, NodeCandidate candidate) {
            return demand.encrypted().isEmpty() || candidate.load().canReachEncryptedPeers(demand);
        }

        @Override
        String reason(Demand demand, NodeCandidate candidate) {
            return "missing WireGuard, which is needed to reach other nodes on an encrypted network";
        }
    },
    HOST_PORTS("host-mode port already in use on 1 node", "host-mode port already in use on %d nodes") {
        @Override
        boolean passes(Demand demand, NodeCandidate candidate) {
            return demand.hostPorts().stream().allMatch(candidate.load()::isPortFree);
        }

        @Override
        String reason(Demand demand, NodeCandidate candidate) {
            return demand.hostPorts().stream()
                    .filter(port -> !candidate.load().isPortFree(port))
                    .map(port -> "host-mode port " + port + " is in use")
                    .findFirst()
                    .orElse("");
        }
    },
    MAX_REPLICAS("max replicas per node limit exceed", "max replicas per node limit exceed") {
        @Override
        boolean passes(Demand demand, NodeCandidate candidate) {
            int limit = demand.placement().maxReplicasPerNode();
            return limit == 0 || candidate.serviceTasks() < limit;
        }

        @Override
        String reason(Demand demand, NodeCandidate candidate) {
            return "already at the service's limit of " + demand.placement().maxReplicasPerNode()
                    + " (max replicas per node)";
        }
    };

    private final String singular;
    private final String plural;

    Filter(String singular, String plural) {
        this.singular = singular;
        this.plural = plural;
    }

    abstract boolean passes(Demand demand, NodeCandidate candidate);

    /** Explains why this node was rejected. Called only for a node that does not pass. */
    abstract String reason(Demand demand, NodeCandidate candidate);

    /**
     * The summary for a number of rejected nodes in Docker's style, such as {@code 2 nodes not available for new
     * tasks}.
     */
    String explain(int nodes) {
        return nodes == 1 ? singular : plural.replace("%d", Integer.toString(nodes));
    }
}
