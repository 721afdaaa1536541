package io.stackctl.cli;

import static io.stackctl.cli.CommandTree.Branch.leaf;

import io.stackctl.cli.CommandTree.Branch;
import io.stackctl.cli.volume.ExportVolumeCommand;
import io.stackctl.cli.volume.ForgetVolumeCommand;
import io.stackctl.cli.volume.ImportVolumeCommand;
import io.stackctl.cli.volume.InspectVolumesCommand;
import io.stackctl.cli.volume.ListVolumesCommand;
import io.stackctl.cli.volume.MoveVolumeCommand;
import io.stackctl.cli.volume.RemoveVolumesCommand;
import java.util.List;

/** The {@code volume} subcommands. */
final class VolumeCommands {
    static final List<Branch> ALL = List.of(
            leaf(ExportVolumeCommand::new, "export"),
            leaf(ForgetVolumeCommand::new, "forget"),
            leaf(ImportVolumeCommand::new, "import"),
            leaf(InspectVolumesCommand::new, "inspect"),
            leaf(ListVolumesCommand::new, "ls", "list"),
            leaf(MoveVolumeCommand::new, "move"),
            leaf(RemoveVolumesCommand::new, "rm", "remove"));

    private VolumeCommands() {}
}
