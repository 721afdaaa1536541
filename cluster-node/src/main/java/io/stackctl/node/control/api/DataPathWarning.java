package io.stackctl.node.control.api;

import io.stackctl.cluster.ClusterState;
import io.stackctl.cluster.Node;
import io.stackctl.cluster.Service;
import io.stackctl.plan.TaskCounts;
import io.stackctl.schedule.Constraints;
import io.stackctl.spec.NetworkAttachment;
import io.stackctl.view.Endpoints;
import io.stackctl.view.StackPhase;
import java.util.List;
import java.util.Optional;

/**
 * Builds the deploy warning about nodes whose containers cannot reach containers on other nodes, if the stack may be
 * affected.
 */
final class DataPathWarning {
    private final ClusterState state;

    private DataPathWarning(ClusterState state) {
        this.state = state;
    }

    /**
     * Returns empty if all tasks that share a network of the stack run on the same node, as in a single-node cluster.
     */
    static Optional<String> warning(ClusterState state, String stack) {
        if (state.nodes().size() < 2 || isolatedNodes(state).isEmpty()) {
            return Optional.empty();
        }
        var warning = new DataPathWarning(state);
        return StackPhase.find(state, stack, false).stream()
                .flatMap(found -> StackPhase.services(state, found).stream())
                .filter(service -> !service.removing())
                .flatMap(service -> state.spec(service).networks().stream())
                .map(NetworkAttachment::network)
                .distinct()
                .sorted()
                .filter(warning::maySpanNodes)
                .findFirst()
                .map(network -> text(network, isolatedNodes(state)));
    }

    private static List<String> isolatedNodes(ClusterState state) {
        return state.nodes()
                .values()
                .filter(node -> Endpoints.address(state, node.id()).isEmpty())
                .map(node -> node.description().hostname())
                .sorted()
                .toList();
    }

    private static String text(String network, List<String> nodes) {
        boolean single = nodes.size() == 1;
        return "containers on " + (single ? "node " : "nodes ") + String.join(", ", nodes)
                + " cannot reach containers on other nodes, and tasks on network " + network
                + " may be scheduled there. Possible causes: the host lacks iproute2, nftables or kernel VXLAN support, or the "
                + "advertised address is a host name or an IPv6 address (set an IPv4 address with swarm join "
                + "--data-path-addr). To keep services on one node, use a placement constraint such as "
                + "node.hostname == NAME";
    }

    private boolean maySpanNodes(String network) {
        var members = state.services()
                .values()
                .filter(service -> !service.removing() && isAttached(service, network))
                .map(state::spec)
                .filter(spec -> TaskCounts.wanted(state, spec) > 0)
                .toList();
        int tasks = members.stream()
                .mapToInt(spec -> TaskCounts.wanted(state, spec))
                .sum();
        long nodes = state.nodes()
                .values()
                .filter(node -> node.availability() != Node.Availability.DRAIN)
                .filter(node -> members.stream()
                        .anyMatch(spec -> Constraints.match(spec.placement().constraints(), node)))
                .count();
        return tasks > 1 && nodes > 1;
    }

    private boolean isAttached(Service service, String network) {
        List<NetworkAttachment> attachments = state.spec(service).networks();
        return attachments.stream().anyMatch(attachment -> attachment.network().equals(network));
    }
}
