package io.stackctl.cli.commands.image;

import static io.stackctl.cli.framework.Branch.leaf;

import io.stackctl.cli.framework.Branch;
import java.util.List;

/** The {@code image} subcommands. */
public final class ImageCommands {
    public static final List<Branch> ALL = List.of(
            leaf(ListImagesCommand::new, "ls", "list"),
            leaf(PushImagesCommand::new, "push"),
            leaf(RemoveImagesCommand::new, "rm", "remove"));

    private ImageCommands() {}
}
