package io.stackctl.cli.commands.volume;

import io.stackctl.cli.client.state.VolumeState;
import io.stackctl.cli.framework.CommandContext;
import io.stackctl.cli.framework.CommandException;
import io.stackctl.cli.framework.Confirmation;
import io.stackctl.cli.framework.ExitCode;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code stackctl volume forget}. */
@Command(
        description = "Release a volume's location, so that its tasks can start elsewhere without the data",
        footerHeading = "%nExamples:%n",
        footer = {
            "  stackctl volume forget shop_data",
            "",
            "Use this when a node is permanently lost. Deletes nothing. On a terminal, asks first."
        })
public final class ForgetVolumeCommand implements Callable<Integer> {
    private final CommandContext context;

    @Parameters(index = "0", paramLabel = "VOLUME", description = "Volume name")
    private String name = "";

    @Option(names = "--node", paramLabel = "NODE", description = "The node to forget, if the volume is on several")
    private String node = "";

    @Option(
            names = {"-y", "--yes"},
            description = "Do not ask for confirmation")
    private boolean yes;

    public ForgetVolumeCommand(CommandContext context) {
        this.context = context;
    }

    @Override
    public Integer call() throws Exception {
        try (var client = context.connect()) {
            var volume = VolumeCopies.findVolume(client.volumes().list(List.of(name), false), name)
                    .orElseThrow(() -> CommandException.error(VolumeCopies.notFoundMessage(name)));
            var copies = VolumeCopies.onNode(
                    volume.copies().stream().filter(VolumeState.Copy::isCurrent).toList(),
                    VolumeCopies.resolveNode(client, node));
            if (copies.isEmpty()) {
                throw CommandException.error(
                        "volume " + name + " has no current copy" + (node.isEmpty() ? "" : " on node " + node));
            }
            if (copies.size() > 1) {
                throw CommandException.error(VolumeCopies.ambiguousMessage(name, copies));
            }
            Confirmation.requireOnTerminal(
                    context,
                    yes,
                    "This gives up " + VolumeRows.describe(name, copies.getFirst())
                            + ". Its tasks will start without this data.");
            client.volumes().forget(name, copies.getFirst().nodeId());
            context.printLine(name);
        }
        return ExitCode.SUCCESS.number();
    }
}
