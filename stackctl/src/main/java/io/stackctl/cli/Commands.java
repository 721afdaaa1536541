package io.stackctl.cli;

import static io.stackctl.cli.command.Branch.group;
import static io.stackctl.cli.command.Branch.leaf;

import io.stackctl.cli.client.ContentKind;
import io.stackctl.cli.command.Branch;
import io.stackctl.cli.completion.CompletionCommand;
import io.stackctl.cli.compose.ConfigCommand;
import io.stackctl.cli.compose.ConvertCommand;
import io.stackctl.cli.compose.ExplainCommand;
import io.stackctl.cli.compose.ValidateCommand;
import io.stackctl.cli.content.ContentCommands;
import io.stackctl.cli.context.ContextCommands;
import io.stackctl.cli.doctor.DoctorCommand;
import io.stackctl.cli.files.CopyCommand;
import io.stackctl.cli.image.ImageCommands;
import io.stackctl.cli.migration.ImportCommand;
import io.stackctl.cli.network.NetworkCommands;
import io.stackctl.cli.node.NodeCommands;
import io.stackctl.cli.notify.NotifyCommands;
import io.stackctl.cli.service.AttachCommand;
import io.stackctl.cli.service.ExecCommand;
import io.stackctl.cli.service.LogsCommand;
import io.stackctl.cli.service.RunCommand;
import io.stackctl.cli.service.ServiceCommands;
import io.stackctl.cli.stack.AbortCommand;
import io.stackctl.cli.stack.DeployCommand;
import io.stackctl.cli.stack.DiffCommand;
import io.stackctl.cli.stack.ExportCommand;
import io.stackctl.cli.stack.HistoryCommand;
import io.stackctl.cli.stack.ListServicesCommand;
import io.stackctl.cli.stack.ListStacksCommand;
import io.stackctl.cli.stack.ListTasksCommand;
import io.stackctl.cli.stack.PromoteCommand;
import io.stackctl.cli.stack.RebalanceCommand;
import io.stackctl.cli.stack.RemoveStacksCommand;
import io.stackctl.cli.stack.RollbackCommand;
import io.stackctl.cli.stack.StartCommand;
import io.stackctl.cli.stack.StopCommand;
import io.stackctl.cli.swarm.ClusterCommands;
import io.stackctl.cli.system.DialStdioCommand;
import io.stackctl.cli.system.EventsCommand;
import io.stackctl.cli.system.InfoCommand;
import io.stackctl.cli.system.InspectCommand;
import io.stackctl.cli.system.VersionCommand;
import io.stackctl.cli.usage.TopCommand;
import io.stackctl.cli.volume.VolumeCommands;
import java.util.List;

/** Registers every command with its name and aliases. */
public final class Commands {
    private static final Branch DEPLOY = leaf(DeployCommand::new, "deploy", "up");
    private static final Branch REMOVE = leaf(RemoveStacksCommand::new, "rm", "remove", "down");
    private static final Branch LIST_STACKS = leaf(ListStacksCommand::new, "ls", "list");
    private static final Branch SERVICES = leaf(ListServicesCommand::new, "services");
    private static final Branch TASKS = leaf(ListTasksCommand::new, "ps");
    private static final Branch CONFIG = leaf(ConfigCommand::new, "config");

    static final List<Branch> ALL = List.of(
            DEPLOY,
            leaf(DiffCommand::new, "diff"),
            leaf(HistoryCommand::new, "history"),
            leaf(RollbackCommand::new, "rollback"),
            leaf(PromoteCommand::new, "promote"),
            leaf(AbortCommand::new, "abort"),
            leaf(StopCommand::new, "stop"),
            leaf(StartCommand::new, "start"),
            leaf(RebalanceCommand::new, "rebalance"),
            REMOVE,
            LIST_STACKS,
            TASKS,
            SERVICES,
            leaf(LogsCommand::new, "logs"),
            leaf(ExecCommand::new, "exec"),
            leaf(AttachCommand::new, "attach"),
            leaf(CopyCommand::new, "cp"),
            leaf(TopCommand::new, "top"),
            leaf(RunCommand::new, "run"),
            leaf(EventsCommand::new, "events"),
            leaf(DashboardCommand::new, "dashboard"),
            new Branch(CONFIG.names(), CONFIG.factory(), ContentCommands.of(ContentKind.CONFIG)),
            leaf(ConvertCommand::new, "convert"),
            leaf(ExportCommand::new, "export"),
            leaf(ImportCommand::new, "import"),
            leaf(ValidateCommand::new, "validate"),
            leaf(ExplainCommand::new, "explain"),
            group("secret", "Manage secrets", ContentCommands.of(ContentKind.SECRET)),
            group("service", "Manage services", ServiceCommands.ALL),
            group("network", "Manage networks", NetworkCommands.ALL),
            group("volume", "Manage volumes", VolumeCommands.ALL),
            group("image", "Manage the images that the cluster stores", ImageCommands.ALL),
            group("node", "Manage nodes", NodeCommands.ALL),
            group("notify", "Manage the webhooks that are notified of problems", NotifyCommands.ALL),
            group("swarm", "Manage the swarm", ClusterCommands.SWARM),
            group("cluster", "Back up, restore and recover the cluster", ClusterCommands.CLUSTER),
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
