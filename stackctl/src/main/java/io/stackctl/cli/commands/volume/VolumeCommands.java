package io.stackctl.cli.commands.volume;

import static io.stackctl.cli.framework.CommandTreeNode.leaf;

import io.stackctl.cli.framework.CommandTreeNode;
import java.util.List;

/** The {@code volume} subcommands. */
public final class VolumeCommands {
    public static final List<CommandTreeNode> ALL = List.of(
            leaf(ExportVolumeCommand::new, "export"),
            leaf(ForgetVolumeCommand::new, "forget"),
            leaf(ImportVolumeCommand::new, "import"),
            leaf(InspectVolumesCommand::new, "inspect"),
            leaf(ListVolumesCommand::new, "ls", "list"),
            leaf(MoveVolumeCommand::new, "move"),
            leaf(PromoteVolumeCommand::new, "promote"),
            leaf(RemoveVolumesCommand::new, "rm", "remove"));

    private VolumeCommands() {}
}
