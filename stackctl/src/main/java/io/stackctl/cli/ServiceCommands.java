package io.stackctl.cli;

import static io.stackctl.cli.CommandTree.Branch.leaf;

import io.stackctl.cli.CommandTree.Branch;
import io.stackctl.cli.service.CreateServiceCommand;
import io.stackctl.cli.service.InspectServiceCommand;
import io.stackctl.cli.service.ListAllServicesCommand;
import io.stackctl.cli.service.ListServiceTasksCommand;
import io.stackctl.cli.service.LogsCommand;
import io.stackctl.cli.service.RemoveServicesCommand;
import io.stackctl.cli.service.RollbackServiceCommand;
import io.stackctl.cli.service.ScaleServicesCommand;
import io.stackctl.cli.service.UpdateServiceCommand;
import io.stackctl.cli.stack.PauseCommand;
import io.stackctl.cli.stack.ResumeCommand;
import io.stackctl.cli.stack.StartCommand;
import io.stackctl.cli.stack.StopCommand;
import java.util.List;

/** The {@code service} subcommands. */
final class ServiceCommands {
    static final List<Branch> ALL = List.of(
            leaf(CreateServiceCommand::new, "create"),
            leaf(InspectServiceCommand::new, "inspect"),
            leaf(LogsCommand::new, "logs"),
            leaf(ListAllServicesCommand::new, "ls", "list"),
            leaf(PauseCommand::new, "pause"),
            leaf(ListServiceTasksCommand::new, "ps"),
            leaf(RemoveServicesCommand::new, "rm", "remove"),
            leaf(ResumeCommand::new, "resume"),
            leaf(RollbackServiceCommand::new, "rollback"),
            leaf(ScaleServicesCommand::new, "scale"),
            leaf(StartCommand::new, "start"),
            leaf(StopCommand::new, "stop"),
            leaf(UpdateServiceCommand::new, "update"));

    private ServiceCommands() {}
}
