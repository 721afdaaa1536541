package io.stackctl.cli.commands.node;

import static io.stackctl.cli.framework.CommandTreeNode.leaf;

import io.stackctl.cli.framework.CommandTreeNode;
import java.util.List;

/** The {@code node} subcommands. */
public final class NodeCommands {
    public static final List<CommandTreeNode> ALL = List.of(
            leaf(AddNodesCommand::new, "add"),
            leaf(DemoteNodesCommand::new, "demote"),
            leaf(InspectNodeCommand::new, "inspect"),
            leaf(ListNodesCommand::new, "ls", "list"),
            leaf(PromoteNodesCommand::new, "promote"),
            leaf(ListNodeTasksCommand::new, "ps"),
            leaf(RemoveNodesCommand::new, "rm", "remove"),
            leaf(UpdateNodeCommand::new, "update"));

    private NodeCommands() {}
}
