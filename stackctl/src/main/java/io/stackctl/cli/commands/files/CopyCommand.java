package io.stackctl.cli.commands.files;

import io.stackctl.cli.client.ClusterClient;
import io.stackctl.cli.client.ContainerClient;
import io.stackctl.cli.client.RemoteCommand;
import io.stackctl.cli.client.connection.ClusterException;
import io.stackctl.cli.commands.service.RunningTask;
import io.stackctl.cli.compose.LocalProject;
import io.stackctl.cli.framework.CommandContext;
import io.stackctl.cli.framework.CommandException;
import io.stackctl.cli.framework.ExitCode;
import java.io.BufferedOutputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** {@code stackctl cp}. */
@Command(
        description = "Copy files between the local file system and a container on any node",
        footerHeading = "%nExamples:%n",
        footer = {
            "  stackctl cp demo_db:/var/lib/app/dump.sql .",
            "  stackctl cp ./site/. demo_web.2:/usr/share/nginx/html",
            "  stackctl cp demo_web:/etc/nginx - | tar t",
            "",
            "SERVICE selects its first running task. SOURCE/. copies a directory's contents. Use - for a "
                    + "tar on stdin or stdout."
        })
public final class CopyCommand implements Callable<Integer> {
    private static final String PIPE = "-";
    private static final int BUFFER_SIZE = 32 << 10;

    private final CommandContext context;

    @Parameters(
            index = "0",
            paramLabel = "SOURCE",
            description = "Path to copy from: a local PATH, or SERVICE|TASK:PATH")
    private String source = "";

    @Parameters(index = "1", paramLabel = "TARGET", description = "Path to copy to: a local PATH, or SERVICE|TASK:PATH")
    private String target = "";

    public CopyCommand(CommandContext context) {
        this.context = context;
    }

    @Override
    public Integer call() throws Exception {
        var from = ContainerPath.parse(source);
        var to = ContainerPath.parse(target);
        if (from.isPresent() == to.isPresent()) {
            throw CommandException.error(
                    "exactly one of SOURCE and TARGET must be a container path (SERVICE:PATH), such as demo_web:/tmp");
        }
        try (var client = context.connect()) {
            if (from.isPresent()) {
                download(client, from.get());
            } else {
                upload(client, to.orElseThrow());
            }
        } catch (RemoteStreams.RemoteFailure failure) {
            throw failure.reason();
        } catch (IOException failure) {
            throw CommandException.error("cannot copy " + source + ": " + failure.getMessage());
        }
        return ExitCode.SUCCESS.number();
    }

    private void download(ClusterClient client, ContainerPath from) throws Exception {
        var task = RunningTask.find(client, LocalProject.service(context, client, from.target()))
                .id()
                .value();
        try (var remote = client.containers().download(task, from.directory())) {
            var archive = RemoteStreams.output(remote);
            if (target.equals(PIPE)) {
                archive.transferTo(context.terminal().out());
                context.terminal().out().flush();
                return;
            }
            Unpacker.unpack(archive, directory -> destination(from, directory));
        }
    }

    /** Resolves the local destination by the rules of cp. */
    private Path destination(ContainerPath from, boolean directory) throws IOException {
        var path = Path.of(target);
        if (Files.isDirectory(path)) {
            return from.contentsOnly() && directory
                    ? path.toRealPath()
                    : path.toRealPath().resolve(from.name());
        }
        if (directory && Files.exists(path)) {
            throw new IOException(target + " is a file, but " + from + " is a directory");
        }
        var parent = path.toAbsolutePath().getParent();
        if (parent == null || !Files.isDirectory(parent) || (!directory && target.endsWith("/"))) {
            throw new IOException("no such directory: " + (target.endsWith("/") ? target : parent));
        }
        return parent.toRealPath().resolve(path.getFileName());
    }

    private void upload(ClusterClient client, ContainerPath to) throws Exception {
        var task = RunningTask.find(client, LocalProject.service(context, client, to.target()))
                .id()
                .value();
        var containers = client.containers();
        var targetKind = containers.fileKind(task, to.directory());
        if (source.equals(PIPE)) {
            if (targetKind != ContainerClient.FileKind.DIRECTORY) {
                throw new IOException(to + " is not a directory; a tar archive can only be extracted into a directory");
            }
            send(
                    containers.upload(task, to.directory()),
                    out -> context.terminal().in().transferTo(out));
            return;
        }
        boolean contents = source.endsWith("/.") || source.equals(".");
        var path = Path.of(source).toRealPath();
        boolean directory = Files.isDirectory(path);
        if (targetKind == ContainerClient.FileKind.FILE && directory) {
            throw new IOException(to + " is a file, but " + source + " is a directory");
        }
        if (targetKind == ContainerClient.FileKind.NOTHING && to.endsWithSlash() && !directory) {
            throw new IOException("no such directory: " + to);
        }
        boolean intoDirectory = targetKind == ContainerClient.FileKind.DIRECTORY;
        var name = intoDirectory ? (contents && directory ? "." : nameOf(path)) : to.name();
        send(
                containers.upload(task, intoDirectory ? to.directory() : to.parent()),
                out -> Packer.pack(path, name, out));
    }

    /** Returns the name that the user specified, which may differ from the name of a symbolic link's target. */
    private String nameOf(Path real) {
        var fileName = Path.of(source).normalize().getFileName();
        return fileName == null
                        || fileName.toString().isEmpty()
                        || fileName.toString().equals("..")
                ? String.valueOf(real.getFileName())
                : fileName.toString();
    }

    private interface ArchiveWriter {
        void writeTo(BufferedOutputStream out) throws IOException;
    }

    /** Sends the archive and waits for the remote result. */
    private static void send(RemoteCommand remote, ArchiveWriter writer)
            throws IOException, ClusterException, InterruptedException {
        try (remote) {
            try {
                var out = new BufferedOutputStream(RemoteStreams.input(remote), BUFFER_SIZE);
                writer.writeTo(out);
                out.flush();
                remote.endInput();
            } catch (RemoteStreams.InputClosed refused) {
                // The read below reports the reason.
            }
            while (remote.next() instanceof RemoteCommand.Output.Text) {
                // No output is expected.
            }
        }
    }
}
