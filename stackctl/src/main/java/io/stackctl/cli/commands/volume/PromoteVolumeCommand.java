package io.stackctl.cli.commands.volume;

import io.stackctl.cli.client.connection.ClusterException;
import io.stackctl.cli.client.state.VolumeStandby;
import io.stackctl.cli.client.state.VolumeState;
import io.stackctl.cli.framework.CommandContext;
import io.stackctl.cli.framework.CommandException;
import io.stackctl.cli.framework.Confirmation;
import io.stackctl.cli.framework.ExitCode;
import io.stackctl.cli.transfer.TransferProgress;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code stackctl volume promote}. */
@Command(
        description = "Fail over to a volume's standby, giving up the writes since its last copy",
        footerHeading = "%nExamples:%n",
        footer = {
            "  stackctl volume promote shop_data",
            "",
            "For a volume whose node or data is lost. On a terminal, shows the time of the copy and asks first.",
            "The old node's copy is kept. Interrupting the command does not cancel the promotion."
        })
public final class PromoteVolumeCommand implements Callable<Integer> {
    private final CommandContext context;

    @Parameters(index = "0", paramLabel = "VOLUME", description = "Volume name")
    private String name = "";

    @Option(
            names = "--force",
            description =
                    "Promote even if the volume's node is up, its writer may still run, or the standby is outdated")
    private boolean force;

    @Option(
            names = {"-d", "--detach"},
            description = "Do not wait for the services to run again")
    private boolean detach;

    @Option(
            names = {"-q", "--quiet"},
            description = "Suppress progress output")
    private boolean quiet;

    @Option(
            names = {"-y", "--yes"},
            description = "Do not ask for confirmation")
    private boolean yes;

    public PromoteVolumeCommand(CommandContext context) {
        this.context = context;
    }

    @Override
    public Integer call() throws Exception {
        try (var client = context.connect()) {
            var volume = VolumeCopies.findVolume(client.volumes().list(List.of(name), false), name)
                    .orElseThrow(() -> CommandException.error(VolumeCopies.notFoundMessage(name)));
            Confirmation.requireOnTerminal(context, yes, describeLoss(volume));
            try (var progress = new TransferProgress(context, quiet, 0)) {
                try {
                    client.volumes().promote(name, force, detach, progress);
                } catch (ClusterException failure) {
                    throw progress.withHint(
                            failure,
                            "Before you try again, check the result with: stackctl volume inspect --pretty " + name);
                }
            }
        }
        return ExitCode.SUCCESS.number();
    }

    private String describeLoss(VolumeState volume) throws CommandException {
        if (volume.standby().isEmpty()) {
            throw CommandException.error(
                    "volume " + name + " has no standby, because no service mounts it with x-standby");
        }
        VolumeStandby standby = volume.standby().get();
        if (standby.copy().isEmpty()) {
            throw CommandException.error("the standby of volume " + name + " has no complete copy yet"
                    + (standby.error().isEmpty() ? "" : ": " + standby.error()));
        }
        var copy = standby.copy().get();
        String loss = " on " + copy.hostname() + " has the data from " + StandbyRows.dataTime(copy)
                + ". A promotion loses all later writes.";
        if (standby.isOutdated()) {
            return "The standby of " + name + " (with any volumes copied along with it)" + loss
                    + " The copy also lacks any volumes that were added and any data that was imported or restored since then.";
        }
        return "The standby of " + String.join(", ", standby.group()) + loss;
    }
}
