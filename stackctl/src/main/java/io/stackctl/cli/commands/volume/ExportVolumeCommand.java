package io.stackctl.cli.commands.volume;

import io.stackctl.cli.client.connection.ClusterException;
import io.stackctl.cli.framework.AtomicNewFile;
import io.stackctl.cli.framework.CommandContext;
import io.stackctl.cli.framework.CommandException;
import io.stackctl.cli.framework.ExitCode;
import io.stackctl.cli.framework.FileErrors;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Path;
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
    private static final String STDOUT = "-";

    private final CommandContext context;

    @Parameters(index = "0", paramLabel = "VOLUME", description = "Volume name")
    private String name = "";

    @Option(
            names = {"-o", "--output"},
            paramLabel = "FILE",
            description = "Write to a new file instead of stdout")
    private String file = STDOUT;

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
        boolean piped = file.equals(STDOUT);
        if (piped && context.terminal().outIsTerminal()) {
            throw CommandException.error("refusing to write an archive to a terminal; use --output or redirect stdout");
        }
        try {
            if (piped) {
                export(checked(context.terminal().out()));
            } else {
                try (var archive = AtomicNewFile.at(Path.of(file))) {
                    export(archive.output());
                    archive.keep();
                }
            }
        } catch (FileAlreadyExistsException _) {
            throw CommandException.error(file + " already exists; remove it or choose another name");
        } catch (IOException failure) {
            throw CommandException.error(
                    "cannot write " + (piped ? "to stdout" : file) + ": " + FileErrors.reason(failure));
        }
        return ExitCode.SUCCESS.number();
    }

    private void export(OutputStream archive)
            throws CommandException, ClusterException, IOException, InterruptedException {
        try (var client = context.connect();
                var progress = new TransferProgress(context, quiet, 0)) {
            client.volumes().export(name, Copies.node(client, node), live, archive, progress);
        }
    }

    /** A print stream hides errors, and a backup that was not written must not exit with 0. */
    private static OutputStream checked(PrintStream out) {
        return new OutputStream() {
            @Override
            public void write(int one) throws IOException {
                write(new byte[] {(byte) one}, 0, 1);
            }

            @Override
            public void write(byte[] bytes, int offset, int length) throws IOException {
                out.write(bytes, offset, length);
                if (out.checkError()) {
                    throw new IOException("the pipe is closed or the disk is full");
                }
            }
        };
    }
}
