package io.stackctl.cli.commands.backup;

import static io.stackctl.cli.framework.CommandTreeNode.group;
import static io.stackctl.cli.framework.CommandTreeNode.leaf;

import io.stackctl.cli.framework.CommandTreeNode;
import java.util.List;

/** The {@code backup} subcommands. */
public final class BackupCommands {
    public static final List<CommandTreeNode> ALL = List.of(
            leaf(ExportDumpCommand::new, "export"),
            leaf(InspectBackupCommand::new, "inspect"),
            leaf(ListBackupsCommand::new, "ls", "list"),
            leaf(CreateBackupCommand::new, "now"),
            leaf(PruneBackupsCommand::new, "prune"),
            group(
                    "repository",
                    "Manage the restic repositories that store backups",
                    List.of(
                            leaf(AddRepositoryCommand::new, "add"),
                            leaf(ListRepositoriesCommand::new, "ls", "list"),
                            leaf(RemoveRepositoryCommand::new, "rm", "remove"),
                            leaf(UpdateRepositoryCommand::new, "update"))),
            leaf(RestoreBackupCommand::new, "restore"),
            leaf(BackupStatusCommand::new, "status"),
            leaf(VerifyBackupCommand::new, "verify"));

    private BackupCommands() {}
}
