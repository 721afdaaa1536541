package io.stackctl.cli.commands.volume;

import io.stackctl.cli.client.ClusterClient;
import io.stackctl.cli.client.VolumeClient;
import io.stackctl.cli.client.connection.ClusterException;
import io.stackctl.cli.client.state.VolumeState;
import io.stackctl.cli.framework.CommandContext;
import java.util.List;
import java.util.Optional;

/** Selects volumes and their copies from a listing. */
final class VolumeCopies {
    /** The status of a standby that is selected for removal. */
    static final String STANDBY = "standby";

    private static final int SHORT_ID_LENGTH = 12;

    private VolumeCopies() {}

    static Optional<VolumeState> findVolume(VolumeClient.Listing listing, String name) {
        return listing.volumes().stream()
                .filter(volume -> volume.name().equals(name))
                .findFirst();
    }

    static String notFoundMessage(String name) {
        return "no such volume: " + name;
    }

    static void printWarnings(CommandContext context, VolumeClient.Listing listing) {
        listing.warnings()
                .forEach(warning -> context.printNotice("warning: " + warning + "; it may have more volumes"));
    }

    /** The copies on the node with that host name, ID or ID prefix; all of them if {@code node} is empty. */
    static List<VolumeState.Copy> onNode(List<VolumeState.Copy> copies, String node) {
        var exact = copies.stream()
                .filter(copy -> node.isEmpty()
                        || copy.hostname().equals(node)
                        || copy.nodeId().equals(node))
                .toList();
        // Match only long ID prefixes, because a short string is more likely the hostname of a node that has no copy.
        return exact.isEmpty() && node.length() >= SHORT_ID_LENGTH
                ? copies.stream().filter(copy -> copy.nodeId().startsWith(node)).toList()
                : exact;
    }

    /** As {@link #onNode}, but selects the standby on a node that has no other copy. */
    static List<VolumeState.Copy> removableOn(VolumeState volume, String node) {
        var copies = onNode(volume.copies(), node);
        if (!copies.isEmpty() || volume.standbyCopy().isEmpty()) {
            return copies;
        }
        var standby = volume.standbyCopy().get();
        return onNode(
                List.of(new VolumeState.Copy(
                        standby.nodeId(), standby.hostname(), STANDBY, true, Optional.empty(), false)),
                node);
    }

    /** Resolves {@code self} to the ID of the connected manager, which only that manager knows. */
    static String resolveNode(ClusterClient client, String name) throws ClusterException, InterruptedException {
        return name.equals("self") ? client.nodes().self() : name;
    }

    static String ambiguousMessage(String name, List<VolumeState.Copy> copies) {
        return "volume " + name + " has several copies: "
                + String.join(
                        ", ",
                        copies.stream()
                                .map(copy ->
                                        copy.hostname() + " (" + copy.status() + ", node ID " + copy.nodeId() + ")")
                                .toList())
                + "; select one with --node";
    }
}
