package io.stackctl.cli.listing;

import io.stackctl.cluster.Lag;
import io.stackctl.cluster.Node;
import java.util.ArrayList;
import java.util.List;

/** Names the nodes that do not keep up, beside a table: scripts know its columns and their words. */
public final class NodesBehind {
    private NodesBehind() {}

    /** The node's lag and its cause, on one line. */
    public static String explain(Node node) {
        return Cells.oneLine(Lag.explain(node));
    }

    public static List<String> warnings(List<Node> nodes) {
        var warnings = new ArrayList<String>();
        for (var node : nodes) {
            if (Lag.of(node) != Lag.NONE) {
                warnings.add("WARNING: node " + Cells.oneLine(node.description().hostname()) + " is " + explain(node));
            }
        }
        return warnings;
    }
}
