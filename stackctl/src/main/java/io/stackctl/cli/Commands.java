package io.stackctl.cli;

import static io.stackctl.cli.framework.CommandTreeNode.group;
import static io.stackctl.cli.framework.CommandTreeNode.leaf;

import io.stackctl.cli.client.state.ContentKind;
import io.stackctl.cli.commands.backup.BackupCommands;
import io.stackctl.cli.commands.content.ContentCommands;
import io.stackctl.cli.commands.context.ContextCommands;
import io.stackctl.cli.commands.doctor.DoctorCommand;
import io.stackctl.cli.commands.files.CopyCommand;
import io.stackctl.cli.commands.image.ImageCommands;
import io.stackctl.cli.commands.migration.ImportCommand;
import io.stackctl.cli.commands.network.NetworkCommands;
import io.stackctl.cli.commands.node.NodeCommands;
import io.stackctl.cli.commands.notify.NotifyCommands;
import io.stackctl.cli.commands.service.AttachCommand;
import io.stackctl.cli.commands.service.ExecCommand;
import io.stackctl.cli.commands.service.LogsCommand;
import io.stackctl.cli.commands.service.PortForwardCommand;
import io.stackctl.cli.commands.service.RestartCommand;
import io.stackctl.cli.commands.service.RunCommand;
import io.stackctl.cli.commands.service.ScaleServicesCommand;
import io.stackctl.cli.commands.service.ServiceCommands;
import io.stackctl.cli.commands.stack.AbortCommand;
import io.stackctl.cli.commands.stack.DeployCommand;
import io.stackctl.cli.commands.stack.DiffCommand;
import io.stackctl.cli.commands.stack.ExportCommand;
import io.stackctl.cli.commands.stack.HistoryCommand;
import io.stackctl.cli.commands.stack.ListServicesCommand;
import io.stackctl.cli.commands.stack.ListStacksCommand;
import io.stackctl.cli.commands.stack.ListTasksCommand;
import io.stackctl.cli.commands.stack.PromoteCommand;
import io.stackctl.cli.commands.stack.RebalanceCommand;
import io.stackctl.cli.commands.stack.RemoveStacksCommand;
import io.stackctl.cli.commands.stack.RollbackCommand;
import io.stackctl.cli.commands.stack.StartCommand;
import io.stackctl.cli.commands.stack.StatusCommand;
import io.stackctl.cli.commands.stack.StopCommand;
import io.stackctl.cli.commands.swarm.ClusterCommands;
import io.stackctl.cli.commands.system.DialStdioCommand;
import io.stackctl.cli.commands.system.EventsCommand;
import io.stackctl.cli.commands.system.InfoCommand;
import io.stackctl.cli.commands.system.InspectCommand;
import io.stackctl.cli.commands.system.VersionCommand;
import io.stackctl.cli.commands.volume.VolumeCommands;
import io.stackctl.cli.completion.CompletionCommand;
import io.stackctl.cli.compose.ConfigCommand;
import io.stackctl.cli.compose.ConvertCommand;
import io.stackctl.cli.compose.ExplainCommand;
import io.stackctl.cli.compose.ValidateCommand;
import io.stackctl.cli.framework.CommandTreeNode;
import io.stackctl.cli.usage.TopCommand;
import java.util.List;

/** Registers every command with its name and aliases. */
public final class Commands {
    private static final CommandTreeNode DEPLOY = leaf(DeployCommand::new, "deploy", "up");
    private static final CommandTreeNode REMOVE = leaf(RemoveStacksCommand::new, "rm", "remove", "down");
    private static final CommandTreeNode LIST_STACKS = leaf(ListStacksCommand::new, "ls", "list");
    private static final CommandTreeNode SERVICES = leaf(ListServicesCommand::new, "services");
    private static final CommandTreeNode TASKS = leaf(ListTasksCommand::new, "ps");
    private static final CommandTreeNode CONFIG = leaf(ConfigCommand::new, "config");

    static final List<CommandTreeNode> ALL = List.of(
            DEPLOY,
            leaf(DiffCommand::new, "diff"),
            leaf(StatusCommand::new, "status"),
            leaf(HistoryCommand::new, "history"),
            leaf(RollbackCommand::new, "rollback"),
            leaf(PromoteCommand::new, "promote"),
            leaf(AbortCommand::new, "abort"),
            leaf(StopCommand::new, "stop"),
            leaf(StartCommand::new, "start"),
            leaf(RestartCommand::new, "restart"),
            leaf(ScaleServicesCommand::new, "scale"),
            leaf(RebalanceCommand::new, "rebalance"),
            REMOVE,
            LIST_STACKS,
            TASKS,
            SERVICES,
            leaf(LogsCommand::new, "logs"),
            leaf(ExecCommand::new, "exec"),
            leaf(AttachCommand::new, "attach"),
            leaf(CopyCommand::new, "cp"),
            leaf(PortForwardCommand::new, "port-forward"),
            leaf(TopCommand::new, "top"),
            leaf(RunCommand::new, "run"),
            leaf(EventsCommand::new, "events"),
            leaf(DashboardCommand::new, "dashboard"),
            new CommandTreeNode(CONFIG.names(), CONFIG.factory(), ContentCommands.of(ContentKind.CONFIG)),
            leaf(ConvertCommand::new, "convert"),
            leaf(ExportCommand::new, "export"),
            leaf(ImportCommand::new, "import"),
            leaf(ValidateCommand::new, "validate"),
            leaf(ExplainCommand::new, "explain"),
            group("secret", "Manage secrets", ContentCommands.of(ContentKind.SECRET)),
            group("service", "Manage services", ServiceCommands.ALL),
            group("network", "Manage networks", NetworkCommands.ALL),
            group("volume", "Manage volumes", VolumeCommands.ALL),
            group("backup", "Back up and restore volumes and database dumps", BackupCommands.ALL),
            group("image", "Manage the images that the cluster stores", ImageCommands.ALL),
            group("node", "Manage nodes", NodeCommands.ALL),
            group("notify", "Manage the webhooks that are notified of problems", NotifyCommands.ALL),
            group("swarm", "Manage the swarm", ClusterCommands.SWARM),
            group("cluster", "Create, upgrade, back up and recover the cluster", ClusterCommands.CLUSTER),
            group("stack", "Manage stacks", List.of(DEPLOY, REMOVE, LIST_STACKS, TASKS, SERVICES, CONFIG)),
            group("context", "Manage contexts (named cluster connections)", ContextCommands.ALL),
            leaf(InspectCommand::new, "inspect"),
            leaf(DialStdioCommand::new, "dial-stdio"),
            leaf(DoctorCommand::new, "doctor"),
            leaf(InfoCommand::new, "info"),
            leaf(VersionCommand::new, "version"),
            leaf(HelpCommand::new, "help"),
            leaf(CompletionCommand::new, "completion"),
            leaf(CompleteCommand::new, "__complete"));

    private Commands() {}
}
