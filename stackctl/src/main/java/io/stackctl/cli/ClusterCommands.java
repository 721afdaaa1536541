package io.stackctl.cli;

import static io.stackctl.cli.CommandTree.Branch.leaf;

import io.stackctl.cli.CommandTree.Branch;
import io.stackctl.cli.swarm.BackupClusterCommand;
import io.stackctl.cli.swarm.RecoverClusterCommand;
import io.stackctl.cli.swarm.RestoreClusterCommand;
import java.util.List;

/** The commands that back up, restore and recover a cluster. */
final class ClusterCommands {
    static final List<Branch> ALL = List.of(
            leaf(BackupClusterCommand::new, "backup"),
            leaf(RecoverClusterCommand::new, "recover"),
            leaf(RestoreClusterCommand::new, "restore"));

    private ClusterCommands() {}
}
