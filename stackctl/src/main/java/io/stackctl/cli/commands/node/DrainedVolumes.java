package io.stackctl.cli.commands.node;

import io.stackctl.cli.client.ClusterClient;
import io.stackctl.cli.client.VolumeClient;
import io.stackctl.cli.client.connection.ClusterException;
import io.stackctl.cli.client.state.VolumeStandby;
import io.stackctl.cli.client.state.VolumeState;
import io.stackctl.cli.framework.CommandContext;
import io.stackctl.cli.transfer.TransferProgress;
import io.stackctl.cluster.NodeId;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/** The volumes that services use on a drained node. */
final class DrainedVolumes {
    /** As the target of a move, lets the leader choose. */
    private static final String ANY_NODE = "";

    private final CommandContext context;
    private final ClusterClient client;
    private final NodeId node;
    private final Set<String> switchedServices = new HashSet<>();
    private final Set<String> attempted = new HashSet<>();
    private boolean moveFailed;

    DrainedVolumes(CommandContext context, ClusterClient client, NodeId node) {
        this.context = context;
        this.client = client;
        this.node = node;
    }

    /** Lists the volumes that the cluster has yet to switch to their standbys; empty if there are none. */
    String switching() throws ClusterException, InterruptedException {
        var names = new ArrayList<String>();
        for (var volume : onNode(List.of())) {
            if (switchesByItself(volume)) {
                switchedServices.addAll(volume.services());
                var error = volume.standby().orElseThrow().error();
                names.add(volume.name() + (error.isEmpty() ? "" : " (last error: " + error + ")"));
            }
        }
        return String.join(", ", names);
    }

    /** Whether {@link #switching} has seen a volume of the service. */
    boolean hasSwitched(String service) {
        return switchedServices.contains(service);
    }

    /** For a node that is down. Returns whether it still has volumes that should have switched to their standbys. */
    boolean reportStranded(String nodeName) throws ClusterException, InterruptedException {
        List<VolumeState> stranded = onNode(List.of()).stream()
                .filter(volume -> volume.standby().isPresent())
                .toList();
        for (var volume : stranded) {
            boolean hasCopy = volume.standby().flatMap(VolumeStandby::copy).isPresent();
            String promote = ", or give up the latest writes with `stackctl volume promote " + volume.name() + "`";
            context.printNotice(nodeName + " is down, and volume " + volume.name()
                    + " has not switched to its standby; bring the node back" + (hasCopy ? promote : ""));
        }
        return !stranded.isEmpty();
    }

    /** Moves the other volumes, each at most once, and continues after a failure. Returns whether it has tried any. */
    boolean moveOthers() throws ClusterException, InterruptedException {
        int before = attempted.size();
        for (var volume : onNode(List.of())) {
            // An earlier move takes the other volumes of its services along.
            if (!switchesByItself(volume)
                    && !onNode(List.of(volume.name())).isEmpty()
                    && attempted.add(volume.name())) {
                moveFailed |= !move(volume.name());
            }
        }
        return attempted.size() > before;
    }

    boolean hasFailedMove() {
        return moveFailed;
    }

    private boolean move(String volume) throws InterruptedException {
        var progress = new TransferProgress(context, false, 0);
        try (progress) {
            client.volumes()
                    .move(
                            volume,
                            node.value(),
                            ANY_NODE,
                            false,
                            new VolumeClient.WriteOptions(false, false),
                            List.of(),
                            progress);
            return true;
        } catch (ClusterException failure) {
            context.printNotice("error while moving " + volume + ": "
                    + progress.withRecoveryHint(failure, volume).getMessage());
            return false;
        }
    }

    private static boolean switchesByItself(VolumeState volume) {
        return volume.standby().filter(VolumeStandby::canSwitch).isPresent();
    }

    private List<VolumeState> onNode(List<String> names) throws ClusterException, InterruptedException {
        return client.volumes().list(names, false).volumes().stream()
                .filter(this::isUsedOnNode)
                .toList();
    }

    private boolean isUsedOnNode(VolumeState volume) {
        return !volume.services().isEmpty()
                && volume.copies().stream()
                        .anyMatch(copy -> copy.isCurrent()
                                && !copy.redundant()
                                && copy.nodeId().equals(node.value()));
    }
}
