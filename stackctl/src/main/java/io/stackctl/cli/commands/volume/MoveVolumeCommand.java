package io.stackctl.cli.commands.volume;

import io.stackctl.cli.client.ClusterClient;
import io.stackctl.cli.client.connection.ClusterException;
import io.stackctl.cli.framework.AcceptOption;
import io.stackctl.cli.framework.CommandContext;
import io.stackctl.cli.framework.CommandException;
import io.stackctl.cli.framework.ExitCode;
import io.stackctl.cli.transfer.TransferProgress;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code stackctl volume move}. */
@Command(
        description = "Move a volume and the tasks that mount it to another node",
        footerHeading = "%nExamples:%n",
        footer = {
            "  stackctl volume move shop_data node2",
            "  stackctl volume move --use-existing shop_data node1",
            "",
            "Copies the data while the tasks run, stops them for the last changes, and starts them on NODE.",
            "If the nodes cannot copy it while the tasks run, the command asks before it stops them for the whole copy.",
            "The old copy stays until you remove it. Interrupting the command abandons the move."
        })
public final class MoveVolumeCommand implements Callable<Integer> {
    private final CommandContext context;

    @Parameters(index = "0", paramLabel = "VOLUME", description = "Volume name")
    private String name = "";

    @Parameters(index = "1", paramLabel = "NODE", description = "Target node")
    private String target = "";

    @Option(names = "--from", paramLabel = "NODE", description = "The node to move from, if the volume is on several")
    private String from = "";

    @Option(names = "--use-existing", description = "Switch to the copy that NODE already has, without copying")
    private boolean useExisting;

    @Mixin
    private final WriteOptions options = new WriteOptions();

    @Mixin
    private final AcceptOption accept = new AcceptOption();

    public MoveVolumeCommand(CommandContext context) {
        this.context = context;
    }

    @Override
    public Integer call() throws Exception {
        // The leader would choose a node, which a script with an unset variable does not intend.
        if (target.isEmpty()) {
            throw CommandException.error("NODE must not be empty");
        }
        if (useExisting && options.replace) {
            throw CommandException.error("--use-existing and --replace cannot be used together");
        }
        try (var client = context.connect()) {
            return accept.submit(context, "no service was stopped", accepted -> move(client, accepted))
                    .number();
        }
    }

    private ExitCode move(ClusterClient client, List<String> accepted) throws Exception {
        try (var progress = new TransferProgress(context, options.quiet, 0)) {
            try {
                client.volumes()
                        .move(
                                name,
                                VolumeCopies.resolveNode(client, from),
                                VolumeCopies.resolveNode(client, target),
                                useExisting,
                                options.toRequest(),
                                accepted,
                                progress);
            } catch (ClusterException failure) {
                throw progress.withRecoveryHint(failure, name);
            }
        }
        return ExitCode.SUCCESS;
    }
}
