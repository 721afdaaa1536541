package io.stackctl.node.control.loop;

import io.stackctl.cluster.ClusterState;
import io.stackctl.cluster.Node;
import io.stackctl.cluster.NodeId;
import io.stackctl.schedule.Constraints;
import io.stackctl.spec.ServiceSpec;
import java.util.List;
import java.util.Optional;

/** Explains a host's new name, which can stop tasks although nobody has changed the cluster. */
final class HostRenames {
    private static final int MAX_NAMES = 20;

    private HostRenames() {}

    /**
     * The line for the leader's log; empty unless a new name excludes a service. Other changes of the name are normal:
     * a node joins with its daemon's host name, which may differ from the engine's.
     */
    static Optional<String> notice(ClusterState state, NodeId id, Node.Description reported) {
        return state.nodes()
                .get(id)
                .filter(node -> !node.description().hostname().equals(reported.hostname()))
                .flatMap(node -> Optional.of(excludedServices(state, node, node.with(reported, node.updatedAt())))
                        .filter(services -> !services.isEmpty())
                        .map(services -> "node %s was renamed from %s to %s"
                                        .formatted(
                                                id.value(), node.description().hostname(), reported.hostname())
                                + consequence(services)));
    }

    private static List<String> excludedServices(ClusterState state, Node before, Node after) {
        return state.services()
                .values()
                .flatMap(service -> state.specs().get(service.spec()).stream())
                .filter(spec -> Constraints.match(spec.placement().constraints(), before)
                        && !Constraints.match(spec.placement().constraints(), after))
                .map(ServiceSpec::name)
                .sorted()
                .toList();
    }

    private static String consequence(List<String> services) {
        int omitted = services.size() - MAX_NAMES;
        return ", and no longer meets the placement constraints of "
                + String.join(", ", services.stream().limit(MAX_NAMES).toList())
                + (omitted > 0 ? " and " + omitted + " more" : "")
                + "; their tasks there may be stopped, and no new ones start there until you change the constraints"
                + " or restore the name";
    }
}
