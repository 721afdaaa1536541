package io.stackctl.cli.commands.service;

import static io.stackctl.cli.framework.CommandTreeNode.leaf;

import io.stackctl.cli.commands.stack.PauseCommand;
import io.stackctl.cli.commands.stack.ResumeCommand;
import io.stackctl.cli.commands.stack.StartCommand;
import io.stackctl.cli.commands.stack.StopCommand;
import io.stackctl.cli.framework.CommandTreeNode;
import java.util.List;

/** The {@code service} subcommands. */
public final class ServiceCommands {
    public static final List<CommandTreeNode> ALL = List.of(
            leaf(CreateServiceCommand::new, "create"),
            leaf(InspectServiceCommand::new, "inspect"),
            leaf(LogsCommand::new, "logs"),
            leaf(ListAllServicesCommand::new, "ls", "list"),
            leaf(PauseCommand::new, "pause"),
            leaf(ListServiceTasksCommand::new, "ps"),
            leaf(RemoveServicesCommand::new, "rm", "remove"),
            leaf(RestartCommand::new, "restart"),
            leaf(ResumeCommand::new, "resume"),
            leaf(RollbackServiceCommand::new, "rollback"),
            leaf(ScaleServicesCommand::new, "scale"),
            leaf(StartCommand::new, "start"),
            leaf(StopCommand::new, "stop"),
            leaf(UpdateServiceCommand::new, "update"));

    private ServiceCommands() {}
}
