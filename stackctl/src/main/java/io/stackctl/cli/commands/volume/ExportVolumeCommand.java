package io.stackctl.cli.commands.volume;

import io.stackctl.cli.client.connection.ClusterException;
import io.stackctl.cli.framework.CommandContext;
import io.stackctl.cli.framework.CommandException;
import io.stackctl.cli.framework.ExitCode;
import io.stackctl.cli.transfer.ArchiveOutput;
import io.stackctl.cli.transfer.TransferProgress;
import java.io.IOException;
import java.io.OutputStream;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code stackctl volume export}. */
@Command(
        description = "Export a volume's data as a tar archive",
        footerHeading = "%nExamples:%n",
        footer = {
            "  stackctl volume export -o data.tar shop_data",
            "  stackctl volume export --live shop_uploads | gzip > uploads.tar.gz"
        })
public final class ExportVolumeCommand implements Callable<Integer> {
    private final CommandContext context;

    @Parameters(index = "0", paramLabel = "VOLUME", description = "Volume name")
    private String name = "";

    @Option(
            names = {"-o", "--output"},
            paramLabel = "FILE",
            description = "Write to a new file instead of stdout")
    private String file = ArchiveOutput.STDOUT;

    @Option(names = "--node", paramLabel = "NODE", description = "Export the copy on this node")
    private String node = "";

    @Option(
            names = "--live",
            description = "Export even while a container can write to the volume; the archive may be inconsistent")
    private boolean live;

    @Option(
            names = {"-q", "--quiet"},
            description = "Suppress progress output")
    private boolean quiet;

    public ExportVolumeCommand(CommandContext context) {
        this.context = context;
    }

    @Override
    public Integer call() throws Exception {
        ArchiveOutput.write(context, file, this::export);
        return ExitCode.SUCCESS.number();
    }

    private void export(OutputStream archive)
            throws CommandException, ClusterException, IOException, InterruptedException {
        try (var client = context.connect();
                var progress = new TransferProgress(context, quiet, 0)) {
            client.volumes().export(name, VolumeCopies.resolveNode(client, node), live, archive, progress);
        }
    }
}
