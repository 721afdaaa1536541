package io.stackctl.cli.listing;

import io.stackctl.cluster.Node;
import io.stackctl.cluster.SyncLag;
import java.util.ArrayList;
import java.util.List;

/**
 * Warns about out-of-sync nodes. The warnings are separate from the table because scripts depend on its columns and
 * values.
 */
public final class OutOfSyncNodes {
    private OutOfSyncNodes() {}

    /** Returns the node's sync problem and its cause, on one line. */
    public static String explain(Node node) {
        return Cells.oneLine(SyncLag.explain(node));
    }

    /**
     * Returns the node's status message for display. For an out-of-sync node, returns the explanation instead of the
     * stored message.
     */
    public static String statusMessage(Node node) {
        return SyncLag.of(node) == SyncLag.NONE ? node.status().message() : explain(node);
    }

    public static List<String> warnings(List<Node> nodes) {
        var warnings = new ArrayList<String>();
        for (var node : nodes) {
            if (SyncLag.of(node) != SyncLag.NONE) {
                warnings.add("WARNING: node " + Cells.oneLine(node.description().hostname()) + " is " + explain(node));
            } else if (node.status().isAliveWithoutSession()) {
                warnings.add("WARNING: node " + Cells.oneLine(node.description().hostname()) + " receives no updates: "
                        + Cells.oneLine(node.status().message()));
            }
        }
        return warnings;
    }
}
