package io.stackctl.cli.image;

import static io.stackctl.cli.command.Branch.leaf;

import io.stackctl.cli.command.Branch;
import java.util.List;

/** The {@code image} subcommands. */
public final class ImageCommands {
    public static final List<Branch> ALL = List.of(
            leaf(ListImagesCommand::new, "ls", "list"),
            leaf(PushImagesCommand::new, "push"),
            leaf(RemoveImagesCommand::new, "rm", "remove"));

    private ImageCommands() {}
}
