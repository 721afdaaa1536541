package io.stackctl.schedule;

import java.util.ArrayList;

/**
 * The reasons that a node may be unable to run a task. Filters are checked in declaration order, and the first that
 * rejects a node is reported. Filters are stateless.
 */
enum Filter {
    READY("1 node not available for new tasks", "%d nodes not available for new tasks") {
        @Override
        boolean passes(Demand demand, NodeCandidate seat) {
            return seat.node().takesNewTasks();
        }

        @Override
        String reason(Demand demand, NodeCandidate seat) {
            var node = seat.node();
            return switch (node.status().state()) {
                case READY ->
                    switch (node.availability()) {
                        case ACTIVE -> "out of sync: DNS and load balancer updates are not being applied";
                        case PAUSE -> "paused and not accepting new tasks";
                        case DRAIN -> "drained";
                    };
                case DOWN -> "down";
                case UNKNOWN -> "status unknown: no contact with the node yet";
                case DISCONNECTED -> "disconnected";
            };
        }
    },
    ENGINE("Docker Engine not responding on 1 node", "Docker Engine not responding on %d nodes") {
        @Override
        boolean passes(Demand demand, NodeCandidate seat) {
            return seat.node().description().engine().isPresent();
        }

        @Override
        String reason(Demand demand, NodeCandidate seat) {
            return "Docker Engine is not responding";
        }
    },
    RESOURCES("insufficient resources on 1 node", "insufficient resources on %d nodes") {
        @Override
        boolean passes(Demand demand, NodeCandidate seat) {
            return demand.reservation().isNone() || seat.load().has(demand.reservation());
        }

        @Override
        String reason(Demand demand, NodeCandidate seat) {
            return Filters.shortage(demand.reservation(), seat.load());
        }
    },
    VERSION("outdated daemon on 1 node", "outdated daemon on %d nodes") {
        @Override
        boolean passes(Demand demand, NodeCandidate seat) {
            return seat.node().description().formats() >= demand.format();
        }

        @Override
        String reason(Demand demand, NodeCandidate seat) {
            return "its daemon is too old to load an uploaded image or file, run hooks or request devices; upgrade it";
        }
    },
    PLUGINS("missing plugin on 1 node", "missing plugin on %d nodes") {
        @Override
        boolean passes(Demand demand, NodeCandidate seat) {
            return Filters.missingPlugin(demand, seat.node()).isEmpty();
        }

        @Override
        String reason(Demand demand, NodeCandidate seat) {
            return "missing engine plugin "
                    + Filters.missingPlugin(demand, seat.node()).orElse("");
        }
    },
    CONSTRAINTS("scheduling constraints not satisfied on 1 node", "scheduling constraints not satisfied on %d nodes") {
        @Override
        boolean passes(Demand demand, NodeCandidate seat) {
            return Constraints.match(demand.placement().constraints(), seat.node());
        }

        @Override
        String reason(Demand demand, NodeCandidate seat) {
            var failed = new ArrayList<String>();
            for (var constraint : demand.placement().constraints()) {
                if (!Constraints.matches(constraint, seat.node())) {
                    failed.add(constraint
                            + Constraints.value(constraint.key(), seat.node())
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
        boolean passes(Demand demand, NodeCandidate seat) {
            return Filters.runsOn(demand.placement(), seat.node());
        }

        @Override
        String reason(Demand demand, NodeCandidate seat) {
            var platform = seat.node().description().platform();
            return (Filters.runs(demand.placement().platforms(), platform) ? "the image" : "the service")
                    + " does not run on " + platform.os() + "/" + platform.architecture();
        }
    },

    ENCRYPTION(
            "missing WireGuard for an encrypted network on 1 node",
            "missing WireGuard for an encrypted network on %d nodes") {
        @Override
        boolean passes(Demand demand, NodeCandidate seat) {
            return demand.encrypted().isEmpty() || seat.load().reachesAll(demand);
        }

        @Override
        String reason(Demand demand, NodeCandidate seat) {
            return "missing WireGuard, which is needed to reach other nodes on an encrypted network";
        }
    },
    HOST_PORTS("host-mode port already in use on 1 node", "host-mode port already in use on %d nodes") {
        @Override
        boolean passes(Demand demand, NodeCandidate seat) {
            return demand.hostPorts().stream().allMatch(seat.load()::hasFree);
        }

        @Override
        String reason(Demand demand, NodeCandidate seat) {
            return demand.hostPorts().stream()
                    .filter(port -> !seat.load().hasFree(port))
                    .map(port -> "host-mode port " + port + " is in use")
                    .findFirst()
                    .orElse("");
        }
    },
    MAX_REPLICAS("max replicas per node limit exceed", "max replicas per node limit exceed") {
        @Override
        boolean passes(Demand demand, NodeCandidate seat) {
            int most = demand.placement().maxReplicasPerNode();
            return most == 0 || seat.serviceTasks() < most;
        }

        @Override
        String reason(Demand demand, NodeCandidate seat) {
            return "already at the service's limit of " + demand.placement().maxReplicasPerNode()
                    + " (max replicas per node)";
        }
    };

    private final String one;
    private final String many;

    Filter(String one, String many) {
        this.one = one;
        this.many = many;
    }

    abstract boolean passes(Demand demand, NodeCandidate seat);

    /** Explains why this node was rejected. Called only for a node that does not pass. */
    abstract String reason(Demand demand, NodeCandidate seat);

    /**
     * The summary for a number of rejected nodes in Docker's style, such as {@code 2 nodes not available for new
     * tasks}.
     */
    String explain(int nodes) {
        return nodes == 1 ? one : many.replace("%d", Integer.toString(nodes));
    }
}
