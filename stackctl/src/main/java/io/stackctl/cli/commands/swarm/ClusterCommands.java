package io.stackctl.cli.commands.swarm;

import static io.stackctl.cli.framework.CommandTreeNode.group;
import static io.stackctl.cli.framework.CommandTreeNode.leaf;

import io.stackctl.cli.framework.CommandTreeNode;
import java.util.List;

/** The {@code swarm} and {@code cluster} subcommands. */
public final class ClusterCommands {
    public static final List<CommandTreeNode> CLUSTER = List.of(
            leaf(BackupClusterCommand::new, "backup"),
            leaf(CreateClusterCommand::new, "create"),
            leaf(RecoverClusterCommand::new, "recover"),
            leaf(RestoreClusterCommand::new, "restore"),
            leaf(UpgradeClusterCommand::new, "upgrade"));

    public static final List<CommandTreeNode> SWARM = List.of(
            leaf(RootCertificateCommand::new, "ca"),
            group(
                    "client",
                    "Manage client certificates for connecting to the swarm over tcp://",
                    List.of(
                            leaf(CreateClientCommand::new, "create"),
                            leaf(ListClientsCommand::new, "ls", "list"),
                            leaf(RevokeClientsCommand::new, "rm", "remove"),
                            leaf(UpdateClientsCommand::new, "update"))),
            leaf(InitClusterCommand::new, "init"),
            leaf(JoinClusterCommand::new, "join"),
            leaf(JoinTokenCommand::new, "join-token"),
            leaf(LeaveClusterCommand::new, "leave"),
            group(
                    "trust",
                    "Let CI jobs log in with their OIDC tokens",
                    List.of(
                            leaf(AddTrustRuleCommand::new, "add"),
                            leaf(TokenLoginCommand::new, "login"),
                            leaf(ListTrustRulesCommand::new, "ls", "list"),
                            leaf(RemoveTrustRulesCommand::new, "rm", "remove"))),
            leaf(UnlockClusterCommand::new, "unlock"),
            leaf(UnlockKeyCommand::new, "unlock-key"),
            leaf(UpdateClusterCommand::new, "update"));

    private ClusterCommands() {}
}
