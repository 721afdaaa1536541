package io.stackctl.node.control.loop;

import io.stackctl.cluster.Change;
import io.stackctl.cluster.ClusterState;
import io.stackctl.cluster.Feature;
import io.stackctl.cluster.Node;
import java.util.List;
import java.util.Optional;

/**
 * Selects the Raft log format: the highest format that every manager reports it can read. Managers of two versions can
 * therefore coexist during an upgrade, and a new format is first written after the last old manager is gone. The format
 * never decreases.
 */
public final class LogFormatSelector {
    /** The first format in which an operator could choose whether tasks wait for their volumes. */
    private static final int VOLUME_LOCATIONS_FORMAT = 7;

    private LogFormatSelector() {}

    /**
     * Returns the change that raises the format to the minimum, which must precede every other change. This manager was
     * elected by a majority that reads that format, whatever their stored descriptions say. A cluster whose operator
     * could not yet choose empty volumes gets the default, which is to wait for the data.
     */
    static List<Change> raiseToMinimum(ClusterState state) {
        var settings = state.settings();
        if (settings.id().isEmpty() || settings.format() >= Feature.MINIMUM_FORMAT) {
            return List.of();
        }
        boolean waits = settings.waitsForVolumes() || settings.format() < VOLUME_LOCATIONS_FORMAT;
        return List.of(new Change.PutSettings(
                settings.withFormat(Feature.MINIMUM_FORMAT).waitingForVolumes(waits)));
    }

    /** Returns the change that raises the format, if every manager can read a higher format than the current one. */
    static List<Change> changes(ClusterState state) {
        int readable = state.nodes()
                .values()
                .filter(node -> node.role() == Node.Role.MANAGER)
                .mapToInt(node -> node.description().maxLogFormat())
                .min()
                .orElse(0);
        var settings = state.settings();
        return settings.id().isEmpty() || readable <= settings.format()
                ? List.of()
                : List.of(new Change.PutSettings(settings.withFormat(readable)));
    }

    /** Returns why a node is too old to become a manager, or empty if it is not. */
    public static Optional<String> tooOldReason(ClusterState state, Node node) {
        int clusterFormat = state.settings().format();
        int nodeFormat = node.description().maxLogFormat();
        return nodeFormat >= clusterFormat
                ? Optional.empty()
                : Optional.of("node " + node.id() + " supports Raft log formats up to " + nodeFormat
                        + ", but this cluster uses format " + clusterFormat + ": upgrade its daemon first");
    }
}
