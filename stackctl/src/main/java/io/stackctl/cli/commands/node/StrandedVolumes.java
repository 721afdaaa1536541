package io.stackctl.cli.commands.node;

import io.stackctl.cli.client.ClusterClient;
import io.stackctl.cli.client.connection.ClusterException;
import io.stackctl.cli.client.state.VolumeState;
import io.stackctl.cli.framework.NodeNames;
import io.stackctl.cluster.Node;
import io.stackctl.standby.OnlyCopies;
import java.util.List;
import java.util.Optional;
import java.util.function.BiFunction;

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
        return warning(
                NodeNames.find(nodes, name).only(),
                (node, volumes) -> OnlyCopies.describe(hostname(node), names(volumes))
                        + ". A drain does not move data, and the tasks that need it wait for this node"
                        + (advises && hasTarget && isReady(node) ? moveAdvice(volumes) : ""));
    }

    /** Must be called before the removal. */
    Optional<String> removalWarning() throws ClusterException, InterruptedException {
        return warning(
                NodeNames.find(client.nodes(), name).only(),
                (node, volumes) -> OnlyCopies.removalWarning(hostname(node), names(volumes)));
    }

    private Optional<String> warning(Optional<Node> node, BiFunction<Node, List<VolumeState>, String> text)
            throws InterruptedException {
        if (node.isEmpty()) {
            return Optional.empty();
        }
        try {
            List<VolumeState> volumes = client.volumes().list(List.of(), false).volumes().stream()
                    .filter(volume -> !hasStandbyOfCurrentData(volume) && hasDataOn(volume, node.get()))
                    .toList();
            return volumes.isEmpty() ? Optional.empty() : Optional.of(text.apply(node.get(), volumes));
        } catch (ClusterException failure) {
            // A manager that does not support the call does not keep tasks with their volumes.
            return failure.reason() == ClusterException.Reason.UNSUPPORTED
                    ? Optional.empty()
                    : Optional.of("cannot tell whether node " + name + " has the only copy of a volume: "
                            + failure.getMessage());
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
                .anyMatch(copy ->
                        copy.isCurrent() && copy.nodeId().equals(node.id().value()));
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
