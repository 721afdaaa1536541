package io.stackctl.cli.provision;

import io.stackctl.cli.framework.CommandException;
import io.stackctl.cluster.Feature;
import io.stackctl.cluster.Node;
import io.stackctl.wire.UpgradeContract;
import java.util.List;

/** Decides whether a cluster can be upgraded to this version node by node. */
final class UpgradePath {
    private static final int MAX_NAMED_NODES = 10;

    private UpgradePath() {}

    /** A single node has no peer, so it can come from any release. */
    static void check(List<Node> nodes) throws CommandException {
        List<String> older = nodes.stream()
                // A node with format 0 has never connected, which the health check reports.
                .filter(node -> node.description().maxLogFormat() > 0
                        && node.description().maxLogFormat() < Feature.MINIMUM_FORMAT)
                .map(node -> node.description().hostname() + " (" + node.id() + ")")
                .toList();
        if (nodes.size() > 1 && !older.isEmpty()) {
            throw CommandException.error(
                    "these nodes are older than " + UpgradeContract.OLDEST_RELEASE + ": "
                            + String.join(", ", older.subList(0, Math.min(older.size(), MAX_NAMED_NODES)))
                            + (older.size() > MAX_NAMED_NODES ? " and others" : "")
                            + "\nNothing was changed. First run stackctl cluster upgrade with the CLI of "
                            + UpgradeContract.OLDEST_RELEASE_AND_COMMIT
                            + ". Remove a lost node with stackctl node rm, after stackctl node demote if it is a manager. See docs/upgrading.md.");
        }
    }
}
