package io.stackctl.node.store;

import io.stackctl.cluster.ClusterId;
import io.stackctl.cluster.ClusterState;
import io.stackctl.cluster.NodeId;
import io.stackctl.cluster.Revision;
import java.time.Instant;

/**
 * Describes a backup. Stored in its plaintext header.
 *
 * @param takenAt truncated to whole seconds
 * @param manager the node that took the backup
 */
public record BackupLabel(
        ClusterId cluster, Revision revision, Instant takenAt, NodeId manager, String managerName, Counts counts) {
    /** The number of objects of each kind. */
    public record Counts(int nodes, int stacks, int services, int secrets, int configs) {
        @Override
        public String toString() {
            return nodes + " nodes, " + stacks + " stacks, " + services + " services, " + secrets + " secrets, "
                    + configs + " configs";
        }
    }

    /** Returns the label for a state, which must belong to a cluster. */
    public static BackupLabel of(ClusterState state, NodeId manager, Instant now) {
        var name = state.nodes()
                .get(manager)
                .map(node -> node.description().hostname())
                .filter(host -> host.matches("\\S+"))
                .orElse("-");
        return new BackupLabel(
                state.settings().id().orElseThrow(),
                state.revision(),
                Instant.ofEpochSecond(now.getEpochSecond()),
                manager,
                name,
                new Counts(
                        state.nodes().size(),
                        state.stacks().size(),
                        state.services().size(),
                        state.secrets().size(),
                        state.configs().size()));
    }
}
