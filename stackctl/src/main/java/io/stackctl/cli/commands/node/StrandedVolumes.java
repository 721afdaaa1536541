package io.stackctl.cli.commands.node;

import io.stackctl.cli.client.ClusterClient;
import io.stackctl.cli.client.connection.ClusterException;
import io.stackctl.cli.client.state.VolumeState;
import io.stackctl.cli.framework.NodeNames;
import io.stackctl.cluster.Node;
import io.stackctl.standby.OnlyCopies;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Warns of the volumes whose only copy is on a node that is being retired. */
final class StrandedVolumes {
    private final ClusterClient client;
    private final String name;

    StrandedVolumes(ClusterClient client, String name) {
        this.client = client;
        this.name = name;
    }

    /** {@code advises} is false if the caller reports the waiting tasks with their own remedies. */
    Optional<String> drainWarning(boolean advises) throws ClusterException, InterruptedException {
        var nodes = client.nodes();
        boolean hasTarget = nodes.nodes().stream()
                .anyMatch(other -> isReady(other) && other.availability() == Node.Availability.ACTIVE);
        Check check = (node, all) -> {
            List<VolumeState> volumes = withOnlyCopyOn(node, all);
            return volumes.isEmpty()
                    ? List.of()
                    : List.of(OnlyCopies.describe(hostname(node), names(volumes))
                            + ". A drain does not move data, and the tasks that need it wait for this node"
                            + (advises && hasTarget && isReady(node) ? moveAdvice(volumes) : ""));
        };
        return warnings(NodeNames.find(nodes, name).only(), check).stream().findFirst();
    }

    /** Must be called before the removal. */
    List<String> removalWarnings() throws ClusterException, InterruptedException {
        Optional<Node> node = NodeNames.find(client.nodes(), name).only();
        return warnings(node, (found, all) -> {
            var warnings = new ArrayList<String>();
            List<VolumeState> stranded = withOnlyCopyOn(found, all);
            if (!stranded.isEmpty()) {
                warnings.add(OnlyCopies.removalWarning(hostname(found), names(stranded)));
            }
            List<String> old = possiblyUniqueOldCopies(found, all);
            if (!old.isEmpty()) {
                warnings.add(OnlyCopies.oldCopiesWarning(hostname(found), old));
            }
            return warnings;
        });
    }

    /** Only a listing with sizes shows that a copy is redundant. It is slow, and needs the node to respond. */
    private List<String> possiblyUniqueOldCopies(Node node, List<VolumeState> all)
            throws ClusterException, InterruptedException {
        List<String> old = withUnprovenOldCopyOn(node, all);
        return old.isEmpty() || !isReady(node)
                ? old
                : withUnprovenOldCopyOn(node, client.volumes().list(old, true).volumes());
    }

    private static List<String> withUnprovenOldCopyOn(Node node, List<VolumeState> volumes) {
        return volumes.stream()
                .filter(volume -> volume.copies().stream()
                        .filter(copy -> copy.nodeId().equals(node.id().value()))
                        .anyMatch(copy -> volume.isLeftover(copy) && !copy.redundant()))
                .map(VolumeState::name)
                .toList();
    }

    private static List<VolumeState> withOnlyCopyOn(Node node, List<VolumeState> all) {
        return all.stream()
                .filter(volume -> !hasStandbyOfCurrentData(volume) && hasDataOn(volume, node))
                .toList();
    }

    private interface Check {
        List<String> warnings(Node node, List<VolumeState> all) throws ClusterException, InterruptedException;
    }

    private List<String> warnings(Optional<Node> node, Check check) throws InterruptedException {
        if (node.isEmpty()) {
            return List.of();
        }
        try {
            return check.warnings(
                    node.get(), client.volumes().list(List.of(), false).volumes());
        } catch (ClusterException failure) {
            return List.of(
                    "cannot tell whether node " + name + " has the only copy of a volume: " + failure.getMessage());
        }
    }

    private static boolean hasStandbyOfCurrentData(VolumeState volume) {
        return volume.standby()
                .filter(standby -> standby.copy().isPresent() && !standby.isOutdated())
                .isPresent();
    }

    /** A current copy on another node does not count, because it holds the data of another replica. */
    private static boolean hasDataOn(VolumeState volume, Node node) {
        return volume.copies().stream()
                .anyMatch(copy -> copy.isCurrent()
                        && !copy.redundant()
                        && copy.nodeId().equals(node.id().value()));
    }

    private String moveAdvice(List<VolumeState> volumes) {
        return volumes.stream()
                .filter(volume ->
                        volume.copies().stream().noneMatch(copy -> copy.status().equals("moving")))
                .findFirst()
                .map(volume -> ". Before you retire the node, move the data, as in `stackctl volume move --from " + name
                        + " " + volume.name() + " NODE`")
                .orElse("");
    }

    private static boolean isReady(Node node) {
        return node.status().state() == Node.State.READY;
    }

    private static String hostname(Node node) {
        return node.description().hostname();
    }

    private static List<String> names(List<VolumeState> volumes) {
        return volumes.stream().map(VolumeState::name).toList();
    }
}
