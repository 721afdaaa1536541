package io.stackctl.cli.commands.volume;

import io.stackctl.cli.client.connection.ClusterException;
import io.stackctl.cli.framework.CommandContext;
import io.stackctl.cli.framework.CommandException;
import io.stackctl.cli.framework.ExitCode;
import io.stackctl.cli.framework.FileErrors;
import io.stackctl.cli.transfer.TransferProgress;
import java.io.IOException;
import java.io.InputStream;
import java.io.PushbackInputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.concurrent.Callable;
import java.util.zip.GZIPInputStream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code stackctl volume import}. */
@Command(
        description = "Create a volume from a tar archive, or replace its data",
        footerHeading = "%nExamples:%n",
        footer = {
            "  stackctl volume import --node node2 shop_data data.tar",
            "  zstd -dc data.tar.zst | stackctl volume import --replace shop_data",
            "",
            "Stops the tasks that mount the volume, and starts them again afterwards.",
            "If the import fails, the volume keeps its previous data."
        })
public final class ImportVolumeCommand implements Callable<Integer> {
    private static final String STDIN = "-";
    private static final int BUFFER_SIZE = 64 << 10;

    private final CommandContext context;

    @Parameters(index = "0", paramLabel = "VOLUME", description = "Volume name")
    private String name = "";

    @Parameters(
            index = "1",
            arity = "0..1",
            paramLabel = "FILE",
            description = "Tar archive, optionally compressed with gzip (default: stdin)")
    private String file = STDIN;

    @Option(
            names = "--node",
            paramLabel = "NODE",
            description = "The node to write to, if the volume is new or is on several nodes")
    private String node = "";

    @Mixin
    private final WriteOptions options = new WriteOptions();

    public ImportVolumeCommand(CommandContext context) {
        this.context = context;
    }

    @Override
    public Integer call() throws Exception {
        boolean piped = file.equals(STDIN);
        if (piped && context.terminal().inIsTerminal()) {
            throw CommandException.error("specify the archive as FILE, or pipe it to stdin");
        }
        try (var raw = piped ? context.terminal().in() : Files.newInputStream(Path.of(file))) {
            var input = new PushbackInputStream(raw, 2);
            var magic = input.readNBytes(2);
            input.unread(magic);
            if (magic.length == 0) {
                throw CommandException.error("the archive is empty");
            }
            if (Arrays.equals(magic, new byte[] {0x1f, (byte) 0x8b})) {
                send(new GZIPInputStream(input, BUFFER_SIZE), 0);
            } else {
                send(input, piped ? 0 : Files.size(Path.of(file)));
            }
        } catch (IOException failure) {
            throw CommandException.error("cannot read " + (piped ? "stdin" : file) + ": " + FileErrors.reason(failure));
        }
        return ExitCode.SUCCESS.number();
    }

    private void send(InputStream archive, long size)
            throws CommandException, ClusterException, IOException, InterruptedException {
        try (var client = context.connect();
                var progress = new TransferProgress(context, options.quiet, size)) {
            try {
                client.volumes()
                        .importArchive(
                                name, VolumeCopies.resolveNode(client, node), options.toRequest(), archive, progress);
            } catch (ClusterException failure) {
                throw progress.withRecoveryHint(failure, name);
            }
        }
    }
}
