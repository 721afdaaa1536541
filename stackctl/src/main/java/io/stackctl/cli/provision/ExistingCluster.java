package io.stackctl.cli.provision;

import io.stackctl.cli.client.ClusterClient;
import io.stackctl.cli.client.Responses;
import io.stackctl.cli.client.connection.ClusterException;
import io.stackctl.cli.client.state.NetworkState;
import io.stackctl.cli.client.state.VolumeState;
import io.stackctl.cluster.Node;
import io.stackctl.report.ServiceState;
import io.stackctl.spec.PortSpec;
import java.util.List;
import java.util.Optional;

/**
 * The cluster that hosts are about to join, as it was before any change.
 *
 * @param managers the {@code ADDRESS:PORT} of the managers that respond
 * @param volumes empty unless a node is down, because only a replacement needs them
 */
record ExistingCluster(
        List<Node> nodes,
        List<String> managers,
        List<NetworkState> networks,
        List<ServiceState> services,
        List<VolumeState> volumes,
        boolean volumeFailover) {
    static final ExistingCluster NONE =
            new ExistingCluster(List.of(), List.of(), List.of(), List.of(), List.of(), false);

    static ExistingCluster read(ClusterClient cluster) throws ClusterException, InterruptedException {
        var nodes = cluster.nodes();
        boolean anyDown = nodes.nodes().stream().anyMatch(ExistingCluster::isDown);
        return new ExistingCluster(
                nodes.nodes(),
                managersOf(nodes),
                cluster.networks().list(),
                cluster.tasks(Optional.empty(), List.of()).services(),
                anyDown ? cluster.volumes().list(List.of(), false).volumes() : List.of(),
                cluster.status().volumeFailover().orElse(false));
    }

    static List<String> managersOf(Responses.Nodes cluster) {
        return cluster.nodes().stream()
                .filter(node -> node.role() == Node.Role.MANAGER && cluster.isReachable(node) && !isDown(node))
                .map(node -> node.status().address())
                .toList();
    }

    static boolean isDown(Node node) {
        return node.status().state() == Node.State.DOWN;
    }

    List<Node> readyNodes() {
        return nodes.stream()
                .filter(node -> node.status().state() == Node.State.READY)
                .toList();
    }

    List<PortSpec> publishedPorts() {
        return services.stream()
                .flatMap(service -> service.service().ports().stream())
                .toList();
    }
}
