package io.stackctl.cli.transfer;

import io.stackctl.cli.client.connection.ClusterException;
import io.stackctl.cli.framework.AtomicNewFile;
import io.stackctl.cli.framework.CommandContext;
import io.stackctl.cli.framework.CommandException;
import io.stackctl.cli.framework.FileErrors;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Path;

/** Writes a download to stdout, or to a new file that exists only if the download is complete. */
public final class ArchiveOutput {
    public static final String STDOUT = "-";

    /** Produces the data. */
    public interface Download {
        void writeTo(OutputStream archive) throws CommandException, ClusterException, IOException, InterruptedException;
    }

    private ArchiveOutput() {}

    public static void write(CommandContext context, String file, Download download)
            throws CommandException, ClusterException, InterruptedException {
        boolean piped = file.equals(STDOUT);
        if (piped && context.terminal().outIsTerminal()) {
            throw CommandException.error("refusing to write an archive to a terminal; use --output or redirect stdout");
        }
        try {
            if (piped) {
                download.writeTo(failOnError(context.terminal().out()));
            } else {
                try (var archive = AtomicNewFile.create(Path.of(file))) {
                    download.writeTo(archive.output());
                    archive.commit();
                }
            }
        } catch (FileAlreadyExistsException _) {
            throw CommandException.error(file + " already exists; remove it or choose another name");
        } catch (IOException failure) {
            throw CommandException.error(
                    "cannot write " + (piped ? "to stdout" : file) + ": " + FileErrors.reason(failure));
        }
    }

    /**
     * Wraps a {@code PrintStream}, which swallows errors, so that a failed write throws and the command does not exit
     * with code 0.
     */
    private static OutputStream failOnError(PrintStream out) {
        return new OutputStream() {
            @Override
            public void write(int value) throws IOException {
                write(new byte[] {(byte) value}, 0, 1);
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
