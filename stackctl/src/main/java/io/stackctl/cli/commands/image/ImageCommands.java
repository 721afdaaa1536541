package io.stackctl.cli.commands.image;

import static io.stackctl.cli.framework.CommandTreeNode.leaf;

import io.stackctl.cli.framework.CommandTreeNode;
import java.util.List;

/** The {@code image} subcommands. */
public final class ImageCommands {
    public static final List<CommandTreeNode> ALL = List.of(
            leaf(ListImagesCommand::new, "ls", "list"),
            leaf(PushImagesCommand::new, "push"),
            leaf(RemoveImagesCommand::new, "rm", "remove"));

    private ImageCommands() {}
}
