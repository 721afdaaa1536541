package io.stackctl.plan;

import io.stackctl.cluster.AttachedContainer;
import io.stackctl.cluster.ClusterState;
import io.stackctl.cluster.Network;
import io.stackctl.cluster.Node;
import java.util.List;
import java.util.Optional;

/**
 * Refuses to remove a network that standalone containers use. Their nodes would keep its bridge, and reject the next
 * network with that subnet.
 */
final class StandaloneContainerCheck {
    private static final int MAX_LISTED = 10;

    private StandaloneContainerCheck() {}

    /** Ignores nodes that are down, because they cannot report that a container has stopped. */
    static Optional<Refusal> check(ClusterState state, Network network) {
        List<String> containers = network.ranges().keySet().stream()
                .flatMap(id -> state.nodes().get(id).stream())
                .filter(node -> node.status().state() != Node.State.DOWN)
                .flatMap(node -> node.description().attached().stream()
                        .filter(container -> container.network().equals(network.id()))
                        .map(container -> name(container) + " on node "
                                + node.description().hostname()))
                .toList();
        if (containers.isEmpty()) {
            return Optional.empty();
        }
        int omitted = containers.size() - MAX_LISTED;
        String listed = String.join(", ", containers.stream().limit(MAX_LISTED).toList())
                + (omitted > 0 ? ", and " + omitted + " more" : "");
        return Optional.of(new Refusal.UnfitOption(
                network.name(), "it is in use by standalone containers (" + listed + "); stop or remove them first"));
    }

    private static String name(AttachedContainer container) {
        return container.names().isEmpty()
                ? container.address().toString()
                : container.names().getFirst();
    }
}
