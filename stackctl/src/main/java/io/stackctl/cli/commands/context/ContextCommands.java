package io.stackctl.cli.commands.context;

import static io.stackctl.cli.framework.CommandTreeNode.leaf;

import io.stackctl.cli.framework.CommandTreeNode;
import java.util.List;

/** The commands that manage contexts (named cluster connections). */
public final class ContextCommands {
    public static final List<CommandTreeNode> ALL = List.of(
            leaf(CreateContextCommand::new, "create"),
            leaf(InspectContextsCommand::new, "inspect"),
            leaf(ListContextsCommand::new, "ls", "list"),
            leaf(RemoveContextsCommand::new, "rm", "remove"),
            leaf(ShowContextCommand::new, "show"),
            leaf(UpdateContextCommand::new, "update"),
            leaf(UseContextCommand::new, "use"));

    private ContextCommands() {}
}
