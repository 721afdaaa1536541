package io.stackctl.cli;

import static io.stackctl.cli.CommandTree.Branch.leaf;

import io.stackctl.cli.CommandTree.Branch;
import io.stackctl.cli.context.CreateContextCommand;
import io.stackctl.cli.context.InspectContextsCommand;
import io.stackctl.cli.context.ListContextsCommand;
import io.stackctl.cli.context.RemoveContextsCommand;
import io.stackctl.cli.context.ShowContextCommand;
import io.stackctl.cli.context.UpdateContextCommand;
import io.stackctl.cli.context.UseContextCommand;
import java.util.List;

/** The commands that manage contexts (named cluster connections). */
final class ContextCommands {
    static final List<Branch> ALL = List.of(
            leaf(CreateContextCommand::new, "create"),
            leaf(InspectContextsCommand::new, "inspect"),
            leaf(ListContextsCommand::new, "ls", "list"),
            leaf(RemoveContextsCommand::new, "rm", "remove"),
            leaf(ShowContextCommand::new, "show"),
            leaf(UpdateContextCommand::new, "update"),
            leaf(UseContextCommand::new, "use"));

    private ContextCommands() {}
}
